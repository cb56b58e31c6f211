/** What the replicas are for, and what their processes wait for. */

import { waitsForAnswer } from '#strings/common-cluster.ts';
import { outageJobs } from '../../common/outages.ts';
import { currentOperation } from '../../common/retries.ts';
import { appliedWork } from '../../common/unapplied.ts';
import type { Job, Measure, ProcessId, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { harmMeasure, inReach, livingStates, operationText, stateIn, statesIn } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { replica } from '../algorithm/replica.ts';
import * as strings from '../strings.ts';

/** Besides the clients' commands, each entry must reach each replica that is not down. */
export function work(world: World, run: RunSoFar): readonly Work[] {
  const appliedAt = new Map(
    stepsIn('apply', run.trace)
      .toReversed()
      .map(({ process, detail, at }) => [`${process} ${detail.index}`, at]),
  );
  const replicas = statesIn(replica, world);
  const owed = livingStates(replica, world);
  const entries = stepsIn('append', run.trace).filter(({ detail }) => detail.index <= (replicas[0]?.log.length ?? 0));
  const jobs = entries.flatMap(({ at: from, detail: { index } }) =>
    replicas.flatMap((one): Job[] => {
      const job = { id: `${one.id} ${index}`, process: one.id, from };
      if (one.applied >= index) return [{ ...job, status: 'done', until: appliedAt.get(job.id) }];
      return owed.includes(one) ? [{ ...job, status: 'waiting' }] : [];
    }),
  );
  const applied = stepsIn('apply', run.trace).flatMap(({ detail }) => (detail.effective ? detail.command : []));
  const behind = behindIn(world);
  const tell: Work['tell'] = ({ waiting }) =>
    waiting > 0 ? strings.lackEntries(behind, behind.length) : strings.entriesSpread;
  return [
    ...appliedWork(run, applied),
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

export function behindIn(world: World): readonly ProcessId[] {
  const length = statesIn(replica, world)[0]?.log.length ?? 0;
  return livingStates(replica, world).flatMap(({ id, applied }) => (applied < length ? id : []));
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const [sequencer] = statesIn(replica, world);
  return [
    harmMeasure(
      'lost-commands',
      strings.lostCount,
      Math.max(0, trace.steps('append').length - (sequencer?.log.length ?? 0)),
    ),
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
