/** NTP is there to correct the clients’ clocks, again and again. */

import { say, uncoloured } from '#say';
import { retriedJobs, runningWork } from '../../common/upkeep.ts';
import type { EndedRun, Measure, ProcessId, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { amount, count, countMeasure, listOf, stateIn, timeMeasure } from '../../toolkit.ts';
import { ntpProcess } from '../algorithm/machine.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { delayOf, isMajority, offsetOf } from '../algorithm/state.ts';
import { correctionsIn, NOTICEABLE, serversIn, whyUndecided } from './corrections.ts';
import { worstClient } from './outcome.ts';

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const clients = scenario.processes.slice(serversIn(world).length);
  const corrections: Work = {
    id: 'corrections',
    isOngoing: true,
    jobs: clients.flatMap((id) => retriedJobs(world, trace, id, trace.steps('poll'), trace.steps('adjust'))),
    wait: 'The longest wait for a correction',
    tell({ waiting, done }) {
      if (waiting === 0) return say`${count(done, 'round')} ended with a correction.`;
      const who = clients.length === 1 ? clients[0] : say`${waiting} of ${clients.length} clients`;
      return say`${who} still ${waiting === 1 ? 'waits' : 'wait'} for ${done > 0 && clients.length === 1 ? 'its next' : 'a'} correction.`;
    },
  };
  return [corrections, runningWork(world, clients, 'No client asks for the time any more.')];
}

export function measures(world: World, { trace }: EndedRun): readonly Measure[] {
  const all = correctionsIn(trace);
  const largest = (side: 'before' | 'after') => all.reduce((most, one) => Math.max(most, Math.abs(one[side])), 0);
  const error = (id: string, name: string, value: number): Measure => ({
    ...timeMeasure(id, name, value, { tolerance: NOTICEABLE, kind: 'harm' }),
    text: amount(value),
  });
  const ofCorrections = [
    { ...error('error-before', 'The largest clock error before a correction', largest('before')), cost: undefined },
    error('estimate-error', 'The largest error of an estimate', largest('after')),
  ];
  return [
    countMeasure('outvoted', 'The number of outvoted replies', all.flatMap(({ left }) => left).length),
    ...(all.length > 0 ? ofCorrections : []),
    error('clock-error', 'The largest error of a client’s clock at the end', Math.abs(worstClient(world)?.error ?? 0)),
    countMeasure('corrections', 'The number of corrections', all.length),
  ];
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const servers = serversIn(world);
  const [failed] = stepsIn('undecided', trace, { process, latest: 1 });
  const [adjusted] = stepsIn('adjust', trace, { process, latest: 1 });
  if (failed !== undefined && failed.id > (adjusted?.id ?? -1))
    return {
      text: say`${uncoloured(whyUndecided(failed.detail, servers))}.`,
      assumes: [offsetOf, delayOf, isMajority],
      plain: say`The last round of ${process} ended without a correction.`,
      needs: servers,
    };
  if (world.processes.find(({ id }) => id === process)?.snapshot.value !== 'waiting') return undefined;
  const needs = servers.filter(
    (id) => !stateIn(ntpProcess, world, process)?.exchanges.some(({ server }) => server === id),
  );
  return { text: say`${process} waits for a reply from ${listOf(needs)}.`, needs };
}
