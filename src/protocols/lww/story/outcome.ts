/** Whether the replicas agree at the end, and which accepted writes were lost. */

import { count, listOf } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type Measure,
  type OutcomeTelling,
  operationWork,
  type RunSoFar,
  stateIn,
  statesIn,
  type Trace,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { finalValue, replicationWork, survivors, survivorsDo } from '../../common/replication.ts';
import { damageCount } from '../../common/request-words.ts';
import { stepsIn, type Version } from '../algorithm/messages.ts';
import { type Replica, replica } from '../algorithm/replica.ts';
import { happenedBefore, writeText } from './losses.ts';
import { replicationOf } from './work.ts';

const MAX_NAMED = 2;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const { trace, verdicts } = run;
  if (stepsIn('accept', trace, { latest: 1 }).length === 0)
    return { text: 'No write has reached a replica.', result: 'open' };
  const lost = lostWrites(world, trace);
  const [kept, ...others] = survivingStates(world).map(contentOf);
  const agree = kept !== undefined && others.every((other) => other.join() === kept.join());
  const differ = kept ? 'The replicas still differ' : 'Every replica is down';
  const ending = agree ? `${survivorsDo(world, 'has', 'agree on')} ${named(kept, 'key') || 'an empty store'}` : differ;
  const phrases = agree ? { settled: ending } : {};
  if (lost.size === 0)
    return { text: `${ending}. No write was lost${agree ? '' : ' so far'}.`, result: agree ? 'fine' : 'open', phrases };
  const isHeld = survivingStates(world).some(({ store }) => store.entries().some(([, { write }]) => lost.has(write)));
  const fate = isHeld ? 'discarded by a replica' : lost.size === 1 ? 'is lost' : 'are lost';
  const fault = `${named([...lost.values()], 'write')} ${lost.size === 1 ? 'was' : 'were'} accepted and ${fate}`;
  const why = verdicts.some(({ claim, holds }) => claim !== 'converges' && holds === false)
    ? 'The clocks gave a later write the lower timestamp.'
    : 'Last write wins allows that for concurrent writes.';
  return {
    text: `${ending}. ${fault}. ${wipedWrites(world, trace).length > 0 ? 'A lost disk held the last copy of a write.' : why}`,
    result: 'harm',
    phrases: { ...phrases, fault },
  };
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), ...replicationWork(world, replicationOf(run))];
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const values = survivingStates(world).map((state) => named(contentOf(state), 'key') || 'empty');
  return [damageCount('lost writes', lostWrites(world, trace).size), ...finalValue(values)];
}

/** By name, the writes that went with a disk, or were discarded only for writes that did not know of them. */
function lostWrites(world: World, trace: Trace): ReadonlyMap<string, string> {
  const writes = stepsIn('accept', trace);
  const byName = new Map(writes.map((write) => [write.detail.write, write]));
  const lost = new Map(wipedWrites(world, trace).map((version) => [version.write, writeText(version)]));
  const replaced = new Set<string>();
  for (const { detail } of stepsIn('discard', trace)) {
    const [winner, loser] = [detail.winner, detail.loser].map((name) => byName.get(name));
    if (winner && loser && happenedBefore(loser, winner, trace)) replaced.add(detail.loser);
    else lost.set(detail.loser, writeText(detail));
  }
  for (const name of replaced) lost.delete(name);
  return lost;
}

/** The writes that no replica holds, and that none has discarded. */
function wipedWrites(world: World, trace: Trace): readonly Version[] {
  const held = statesIn(replica, world).flatMap(({ store }) => store.entries().map(([, { write }]) => write));
  const known = new Set([...held, ...stepsIn('discard', trace).map(({ detail }) => detail.loser)]);
  return stepsIn('accept', trace).flatMap(({ detail }) => (known.has(detail.write) ? [] : [detail]));
}

function contentOf({ store }: Replica): readonly string[] {
  return store.entries().map(([, version]) => writeText(version));
}

function survivingStates(world: World): readonly Replica[] {
  return survivors(world).flatMap((id) => stateIn(replica, world, id) ?? []);
}

function named(texts: readonly string[], noun: string): string {
  return texts.length > MAX_NAMED ? count(texts.length, noun) : listOf(texts);
}
