/** Whether the replicas agree at the end, and whether the result is the one that their clients asked for. */

import { abridged, count } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type Measure,
  type OutcomeTelling,
  operationJobs,
  operationWork,
  type RunSoFar,
  stateIn,
  statesIn,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { finalValue, replicationWork, survivors, survivorsDo, wipeHarm } from '../../common/replication.ts';
import { damageCount } from '../../common/request-words.ts';
import type { Update } from '../algorithm/data.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { hasApplied, type Replica, replica } from '../algorithm/replica.ts';
import { combine, covers, type Vector } from '../algorithm/types/ids.ts';
import { changeText, contentOf, valuesOf } from '../algorithm/words.ts';
import { haveSameState } from '../claims/claims.ts';
import { replicationOf } from './work.ts';

const HARMS = [
  ['counted-once', 'An update was counted twice'],
  ['removed-stays-removed', 'A removed item came back'],
  ['causal-order', 'An operation was applied before one that it depends on'],
] as const;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { trace, verdicts } = run;
  const damage = wipeHarm(world, replicationOf(run));
  if (damage !== undefined) return damage;
  const updates = stepsIn('update', trace).map(({ detail }) => detail.update);
  const [first, ...others] = survivingStates(world);
  if (first === undefined) return { text: 'Every replica is down.', result: 'open' };
  if (updates.length === 0) return { text: 'No update has been made.', result: 'open' };
  const agree = others.every((other) => haveSameState(first, other));
  const ending = agree
    ? `${survivorsDo(world, 'has', 'have')} ${first.data.time === 0 ? 'nothing' : contentOf(first.data)}`
    : 'The replicas still differ';
  const made = count(updates.length, 'update');
  for (const [id, fault] of HARMS)
    if (verdicts.some(({ claim, holds }) => claim === id && holds === false))
      return { text: `${fault}. ${ending} after ${made}.`, result: 'harm', phrases: { fault } };
  if (!agree) return { text: `${ending}.`, result: 'open' };
  const lost = lostWrites(updates, first).at(-1);
  if (lost === undefined)
    return {
      text: `${ending} after ${made}. No client had to wait for another replica.`,
      result: 'fine',
      phrases: { settled: ending },
    };
  const fault = `${changeText(lost)} is lost`;
  return {
    text: `${ending}, but ${fault}. A register keeps only one of two concurrent writes.`,
    result: 'harm',
    phrases: { settled: ending, fault },
  };
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  // "There is nothing to remove" is a proper answer.
  const jobs = operationJobs(run).map((job) => (job.status === 'refused' ? { ...job, status: 'done' as const } : job));
  return [...operationWork(run, jobs), ...replicationWork(world, replicationOf(run))];
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const states = survivingStates(world);
  const updates = stepsIn('update', trace).map(({ detail }) => detail.update);
  const lost = new Set(statesIn(replica, world).flatMap((state) => lostWrites(updates, state)));
  const values = states.map(
    ({ data }) =>
      abridged(
        valuesOf(data)
          .map(({ value }) => value)
          .join(', '),
        60,
      ) || 'empty',
  );
  return [...finalValue(values), damageCount('discarded concurrent writes', lost.size)];
}

function survivingStates(world: World): readonly Replica[] {
  return survivors(world).flatMap((id) => stateIn(replica, world, id) ?? []);
}

/** The writes that a replica got and whose values are gone, although no later write of the key had seen them. */
function lostWrites(updates: readonly Update[], state: Replica): readonly Update[] {
  const writes = updates.filter((update) => update.op === 'write').filter((write) => hasApplied(state, write));
  const seen = new Map<string, Vector>();
  for (const { key, needs } of writes) seen.set(key, combine(needs, seen.get(key) ?? {}, Math.max));
  const values = new Map(state.data.registers.map(({ key, value }) => [key, value]));
  return writes.filter((write) => !covers(seen.get(write.key) ?? {}, write) && values.get(write.key) !== write.value);
}
