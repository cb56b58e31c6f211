/** The work of the replicas: to answer clients, and to spread each update. */

import { finalValue, type Replication, replicationWork, replicaWait } from '../../common/replication.ts';
import { storeClients } from '../../common/store-clients.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { harmMeasure, livingStates, operationJobs, operationWork, statesIn } from '../../toolkit.ts';
import type { Update } from '../algorithm/data.ts';
import { payloadAt, requestText, stepsIn, updateText } from '../algorithm/messages.ts';
import { hasApplied, type Replica, replica } from '../algorithm/replica.ts';
import { combine, compareStamps, covers, type Vector } from '../algorithm/types/ids.ts';
import { contentOf } from '../algorithm/words.ts';
import { haveSameState } from '../claims/claims.ts';

export const { tellClient, clientWait } = storeClients({ name: (operation) => `“${requestText(operation)}”` });

export function work(world: World, run: RunSoFar): readonly Work[] {
  // "There is nothing to remove" is a proper answer.
  const jobs = operationJobs(run).map((job) => (job.status === 'refused' ? { ...job, status: 'done' as const } : job));
  return [...operationWork(run, jobs), ...replicationWork(world, replicationOf(run), survivorsAgree(world))];
}

export function measures(world: World, { trace }: RunSoFar): readonly RunResult[] {
  const updates = stepsIn('update', trace).map(({ detail }) => detail.update);
  const lost = new Set(statesIn(replica, world).flatMap((state) => lostWrites(updates, state)));
  const values = livingStates(replica, world).map(({ data }) => contentOf(data));
  return [...finalValue(values), harmMeasure('lost-writes', 'The number of discarded concurrent writes', lost.size)];
}

export function survivorsAgree(world: World): boolean {
  return livingStates(replica, world).every((state, _, [first]) => haveSameState(state, first));
}

/** The writes that a replica has discarded for a concurrent one, and that no later write of the key had seen. */
export function lostWrites(updates: readonly Update[], state: Replica): readonly Update[] {
  const writes = updates.filter((update) => update.op === 'write').filter((write) => hasApplied(state, write));
  const seen = new Map<string, Vector>();
  for (const { key, needs } of writes) seen.set(key, combine(needs, seen.get(key) ?? {}, Math.max));
  const values = new Map(state.data.registers.map(({ key, value }) => [key, value]));
  const isAfterWinner = ({ key, needs }: (typeof writes)[number]) => {
    const held = state.data.registers.find((one) => one.key === key);
    return held && writes.some((one) => compareStamps(one, held) === 0 && covers(needs, one));
  };
  return writes.filter(
    (write) =>
      !covers(seen.get(write.key) ?? {}, write) && values.get(write.key) !== write.value && !isAfterWinner(write),
  );
}

export function waitsFor(process: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  return clientWait(process, world, run.trace) ?? replicaWait(process, world, replicationOf(run));
}

export function replicationOf({ trace, scenario }: RunSoFar): Replication {
  const read = (step: 'update' | 'apply') =>
    stepsIn(step, trace).map(({ process, at, detail: { update } }) => ({
      process,
      at,
      stream: update.origin,
      rank: update.number,
      name: `update ${updateText(update)}`,
    }));
  const merged = stepsIn('merge', trace).flatMap(({ id, process, at }) =>
    Object.entries(payloadAt('State', trace, trace.cause(id))?.seen ?? {}).map(([stream, rank]) => ({
      process,
      at,
      stream,
      rank,
    })),
  );
  return { scenario, updates: read('update'), arrivals: [...read('apply'), ...merged] };
}
