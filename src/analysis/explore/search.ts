/** A search is a numbered list of tries. Its answer is the first try that shows a target, whoever runs it. */

import type { Scenario } from '../../core/model/scenario.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { aimedTries } from './aimed/tries.ts';
import { guidedSchedule, guidedTry } from './learning/tries.ts';
import { aimedSpace, allowanceOf, isWhole, type SeedSpace, type Space, sizeOf, tryOf } from './space.ts';
import { type Found, hitIn, isGoal, type Target } from './target.ts';

/** A shard runs the tries whose number modulo `count` equals `index` (from 0). */
interface Shard {
  readonly index: number;
  readonly count: number;
}

export interface Search {
  readonly base: Scenario;
  /** Runs to try before all others. */
  readonly first?: readonly Scenario[];
  readonly protocol: ProtocolDefinition;
  /** Any one of them will do. */
  readonly targets: readonly Target[];
  /** With seeds the search is blind, and has an end. Without, it aims its faults and walks, and has none. */
  readonly space: Space | SeedSpace;
  readonly shard: Shard;
}

/** Runs the try at this position in the shard, from 0. */
export type Tries = (position: number) => Found | undefined;

/** `isLate` ends a long try. The last hit is remembered, because it may have taken seconds. */
export function triesOf(search: Search, isLate?: () => boolean): Tries {
  const scenarioAt = scenariosOf(search, isLate);
  let last: { readonly position: number; readonly found: Found } | undefined;
  return (position) => {
    if (last?.position === position) return last.found;
    let found: Found | undefined;
    for (const scenario of (position === 0 && search.first) || []) found ??= confirmed(search, scenario);
    found ??= confirmed(search, scenarioAt(position));
    if (found !== undefined) last = { position, found };
    return found;
  };
}

/** A try puts its scenario together as it goes. Only a run from the start counts. */
export function confirmed({ protocol, targets }: Search, scenario: Scenario | undefined): Found | undefined {
  const hit = scenario && hitIn(scenario, protocol, ...targets);
  return scenario && hit && { scenario, hit };
}

function scenariosOf(search: Search, isLate?: () => boolean): (position: number) => Scenario | undefined {
  const { base, protocol, targets, space, shard } = search;
  const numberAt = (position: number) => shard.index + position * shard.count;
  if ('seeds' in space) return (position) => tryOf(base, protocol, space, numberAt(position));
  const aimed = aimedTries(search);
  // A walk cannot keep to a number of faults, and to chosen kinds only roughly. That is enough for a goal.
  const { kinds } = isGoal(targets, protocol) ? aimedSpace(base, protocol) : space;
  const movesAt = isWhole({ ...space, kinds }, base, protocol) ? guidedSchedule(base, protocol) : () => 0;
  const allowance = allowanceOf(space);
  return (position) => {
    const moves = movesAt(position);
    const number = numberAt(position);
    return moves === 0 ? aimed(number) : guidedTry({ base, protocol, targets, allowance, isLate }, number, moves);
  };
}

/** The number of tries in the shard. */
export function countOf({ space, shard }: Pick<Search, 'space' | 'shard'>): number {
  if (!('seeds' in space)) return Number.POSITIVE_INFINITY;
  return Math.max(0, Math.ceil((sizeOf(space) - shard.index) / shard.count));
}

/** The position of the first hit from `first` up to, but without, `end`. */
export function firstHitOf(tries: Tries, first: number, end: number): number | undefined {
  for (let position = first; position < end; position += 1) if (tries(position) !== undefined) return position;
  return undefined;
}

/** `firstHitOf`, perhaps on another thread. */
export type Searcher = (first: number, end: number) => Promise<number | undefined>;

export interface Sharing {
  readonly count: number;
  /** How many tries a searcher gets at a time. */
  readonly batch: number;
  readonly seconds: number;
  now(): number;
  /** Resolves after this many ms, so that a slow batch cannot hold the search beyond its time. */
  wait(ms: number): Promise<unknown>;
  onProgress(tried: number): void;
}

/**
 * Hands out the tries in order, and returns the position of the first hit. Earlier tries that still run are awaited, so
 * the answer does not depend on the number of searchers, unless the time runs out just then.
 */
export async function shareOut(searchers: readonly Searcher[], sharing: Sharing): Promise<number | undefined> {
  const { count, batch, seconds, now, wait, onProgress } = sharing;
  const deadline = now() + seconds * 1000;
  let [next, tried, best] = [0, 0, count];
  const work = async (searcher: Searcher): Promise<void> => {
    while (next < best && now() < deadline) {
      const [first, end] = [next, Math.min(next + batch, count)];
      next = end;
      const hit = await searcher(first, end);
      best = Math.min(best, hit ?? best);
      tried += (hit === undefined ? end : hit + 1) - first;
      onProgress(tried);
    }
  };
  await Promise.race([Promise.all(searchers.map(work)), ...(Number.isFinite(seconds) ? [wait(seconds * 1000)] : [])]);
  return best < count ? best : undefined;
}
