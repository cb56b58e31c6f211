/** Each snapshot that is asked for should be finished by every account. */

import { say } from '#say';
import { runningWork } from '../../common/upkeep.ts';
import type { EndedRun, Job, ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { eventsOfKind, harmMeasure, listOf, stateIn, withStatus } from '../../toolkit.ts';
import { account, markerDelay } from '../algorithm/account.ts';
import { dollars, stepsIn } from '../algorithm/messages.ts';
import { damageIn } from './damage.ts';
import { allTotals, totalsIn } from './totals.ts';

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const starts = new Map(
    stepsIn('record', trace)
      .reverse()
      .map(({ detail, at }) => [detail.snapshot, at]),
  );
  const finishes = stepsIn('finish', trace);
  const lateFor = (snapshot: number) =>
    scenario.processes.filter(
      (id) => !finishes.some(({ process, detail }) => process === id && detail.snapshot === snapshot),
    );
  const begun = [...starts]
    .sort(([a], [b]) => a - b)
    .map(([snapshot, from]): Job => {
      const ends = finishes.filter(({ detail }) => detail.snapshot === snapshot);
      const late = lateFor(snapshot);
      const waiting = withStatus(world, 'up', late);
      const process = waiting.find((id) => stateIn(account, world, id)?.recording.length) ?? late[0];
      const job = { id: String(snapshot), process, from };
      return late.length > 0
        ? { ...job, status: 'waiting', partsLeft: late.length }
        : { ...job, status: 'done', until: ends.at(-1)?.at };
    });
  const missed = scenario.faults.flatMap((fault): Job[] => {
    if (fault.kind !== 'trigger' || fault.timer !== 'snapshot' || fault.at >= world.at) return [];
    const isServed = begun.some(({ until = Infinity }) => until >= fault.at);
    const partsLeft = scenario.processes.length;
    return isServed
      ? []
      : [{ process: fault.process, from: fault.at, until: fault.at, status: 'abandoned', partsLeft }];
  });
  const snapshots: Work = {
    id: 'snapshots',
    jobs: [...begun, ...missed],
    wait: 'The time for a snapshot',
    tell({ planned, done, abandoned }) {
      if (abandoned === planned) return 'No snapshot was started.';
      const late = [...new Set([...starts.keys()].flatMap(lateFor))];
      const names = late.length > 3 ? say`${late.length} accounts` : listOf(late);
      if (planned === 1) return say`The snapshot is ${done === 1 ? 'finished' : say`not finished at ${names}`}.`;
      return say`The accounts finished ${done} of ${planned} snapshots${late.length > 0 ? say`, and wait for ${names}` : ''}.`;
    },
  };
  return [snapshots, runningWork(world, scenario.processes, 'No account is running.')];
}

export function measures(world: World, { trace }: EndedRun): readonly RunResult[] {
  const { lost, doubled } = damageIn(trace);
  const money = (id: string, name: string, value: number) => ({
    ...harmMeasure(id, name, value),
    text: dollars(value),
  });
  const all = allTotals(world);
  const sums = all.flatMap(({ snapshot, inAccounts, inChannels, money: opening, isFinished }) => {
    const name = all.length === 1 ? 'The snapshot' : `Snapshot ${snapshot}`;
    const text = `${dollars(inAccounts)} + ${dollars(inChannels)} in transit`;
    return isFinished ? [{ name, text, harm: Math.abs(inAccounts + inChannels - opening) }] : [];
  });
  return [
    ...sums,
    money('lost-money', 'The money lost on the way', lost),
    money('doubled-money', 'The money credited twice', doubled),
  ];
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const state = stateIn(account, world, process);
  if (state === undefined) return undefined;
  const { snapshot, awaited } = state.recording[0] ?? {
    snapshot: totalsIn(world).snapshot,
    awaited: state.setup.incoming,
  };
  if (awaited.length === 0 || (state.recording.length === 0 && state.latest >= snapshot)) return undefined;
  const markers = say`marker${awaited.length === 1 ? '' : 's'} of ${listOf(awaited)}`;
  const plain = say`${process} still waits for the ${markers}.`;
  const isLost = eventsOfKind(trace, 'lost').some(
    (id) =>
      trace.word(trace.cause(id)) === 'Marker' &&
      awaited.includes(trace.lanes[trace.from(id)] ?? '') &&
      trace.lanes[trace.to(id)] === process,
  );
  return {
    text: isLost && !trace.streams ? say`${plain} No account repeats a marker.` : plain,
    plain,
    assumes: [markerDelay],
    needs: awaited,
  };
}
