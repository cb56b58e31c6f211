/** What the replicas are for, how a run ends, and what its processes wait for. */

import { waitsForAnswer } from '#strings/cluster.ts';
import { joined } from '../../../core/base/words.ts';
import {
  type EndedRun,
  inReach,
  type Job,
  type Measure,
  type OutcomeTelling,
  operationText,
  operationWork,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  type Trace,
  tellObstacles,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { outageJobs } from '../../common/outages.ts';
import { currentOperation } from '../../common/retries.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { replica } from '../algorithm/replica.ts';
import { digestOf } from '../algorithm/state-machine.ts';
import * as strings from '../strings.ts';
import { running } from './tell.ts';

/** Besides the clients' commands, each entry must reach each replica that is not down. */
export function work(world: World, run: RunSoFar): readonly Work[] {
  const appliedAt = new Map(
    stepsIn('apply', run.trace)
      .toReversed()
      .map(({ process, detail, at }) => [`${process} ${detail.index}`, at]),
  );
  const replicas = statesIn(replica, world);
  const owed = running(world);
  const entries = stepsIn('append', run.trace).filter(({ detail }) => detail.index <= (replicas[0]?.log.length ?? 0));
  const jobs = entries.flatMap(({ at: from, detail: { index } }) =>
    replicas.flatMap((one): Job[] => {
      const job = { id: `${one.id} ${index}`, process: one.id, from };
      if (one.applied >= index) return [{ ...job, status: 'done', until: appliedAt.get(job.id) }];
      return owed.includes(one) ? [{ ...job, status: 'waiting' }] : [];
    }),
  );
  const behind = behindIn(world);
  const tell: Work['tell'] = ({ waiting }) =>
    waiting > 0 ? strings.lackEntries(behind, behind.length) : strings.entriesSpread;
  return [
    ...operationWork(run),
    sequencerWork(run),
    { id: 'replication', isOngoing: true, jobs, tell, wait: strings.longestLag },
  ];
}

function sequencerWork(run: RunSoFar): Work {
  const [sequencer = ''] = run.scenario.processes;
  return {
    id: 'sequencer',
    isOngoing: true,
    jobs: outageJobs(run, ['role'], sequencer, (now) => now.running.includes(sequencer)),
    tell: ({ waiting }) => (waiting > 0 ? strings.nothingIsOrdered : strings.sequencerRan),
    wait: strings.longestStop,
  };
}

function behindIn(world: World): readonly ProcessId[] {
  const length = statesIn(replica, world)[0]?.log.length ?? 0;
  return running(world).flatMap(({ id, applied }) => (applied < length ? id : []));
}

function lostEntries(world: World, trace: Trace): number {
  return Math.max(0, trace.steps('append').length - (statesIn(replica, world)[0]?.log.length ?? 0));
}

export function outcome(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling {
  const longest = Math.max(...statesIn(replica, world).map(({ log }) => log.length));
  const isWiped = hasWipe(scenario.faults);
  if (isWiped && stepsIn('append', trace).length > longest) return { result: 'harm', text: strings.entriesLost };
  const behind = behindIn(world);
  if (behind.length > 0) return { result: 'open', text: strings.lackEntries(behind, behind.length) };
  const replicas = running(world);
  if (new Set(replicas.map(({ state }) => digestOf(state))).size > 1 && verdicts.every(({ holds }) => holds !== false))
    return { result: 'harm', text: strings.endsDifferently };
  const stopped = tellObstacles(world, undefined, scenario.processes);
  if (stopped === '') return { result: 'fine', text: strings.allInSameState() };
  return {
    result: 'fine',
    text: joined([
      stopped,
      strings.haveWholeLog(
        replicas.map(({ id }) => id),
        replicas.length,
      ),
    ]),
  };
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const harm = (name: string, value: number): Measure => ({ name, text: String(value), cost: { value, kind: 'harm' } });
  const [sequencer] = statesIn(replica, world);
  const steps = stepsIn('apply', trace);
  const first = new Map(steps.toReversed().map(({ detail }) => [detail.index, detail]));
  const astray = steps.filter(({ detail }) => first.get(detail.index)?.state !== detail.state);
  const commands = [...first.values()].flatMap(({ effective, command }) => (effective ? command : []));
  return [
    harm(strings.lostCount, lostEntries(world, trace)),
    harm(strings.astrayCount, new Set(astray.map(({ process }) => process)).size),
    harm(strings.repeatCount, commands.length - new Set(commands).size),
    { name: strings.logLength, text: String(sequencer?.log.length) },
  ];
}

export function waitsFor(process: ProcessId, world: World, { scenario }: RunSoFar): Wait | undefined {
  const { processes } = scenario;
  const [sequencer = ''] = processes;
  const ofReplica = (via: ProcessId): Wait => ({
    text: strings.needsSequencer(via, sequencer),
    needs: [sequencer],
    via,
  });
  const waitingAt = (id: ProcessId) => stateIn(replica, world, id)?.waiting ?? [];
  const operation = currentOperation(world, process);
  if (operation === undefined)
    return behindIn(world).includes(process) || waitingAt(process).length > 0 ? ofReplica(process) : undefined;
  const holder = inReach(world, process, processes).find((id) =>
    waitingAt(id).some(({ client }) => client === process),
  );
  return holder ? ofReplica(holder) : { text: waitsForAnswer(process, operationText(operation)), needs: processes };
}
