/** Moments that explain an edit without being new: those that no longer happen, and those that read differently. */

import type { Pieces } from '../../core/base/pieces.ts';
import type { Comparison } from '../effects/compare-runs.ts';
import { momentOfEvent, WEIGHTS } from '../moments/moment.ts';
import type { Alignment } from '../path/alignment.ts';
import { type EventMoment, type News, newsIn, withoutNumbers } from './new-moments.ts';

const MAX_COMPARED = 100;

/** The moments that only the other run has, the weightiest first. A protocol's own words come before a claim's. */
export function* missingMoments(
  { other }: Alignment,
  { now }: Comparison,
  { all }: News,
): Pieces<readonly EventMoment[]> {
  const { fresh } = yield* newsIn(other, now.ahead ?? now.later ?? now.run, []);
  const rankOf = ({ weight, result }: EventMoment) => 2 * WEIGHTS.indexOf(weight) - Number(result !== undefined);
  // One of several alike would be quoted as if none were left.
  const left = new Set(all.map(({ title }) => withoutNumbers(title)));
  return fresh
    .filter(({ weight, title }) => weight !== 'detail' && !left.has(withoutNumbers(title)))
    .sort((a, b) => rankOf(b) - rankOf(a));
}

/** A setting may only change the numbers of a run. It shows in the weightiest sentence that reads differently. */
export function rewordedMoment({ now, other }: Alignment, { all }: News): EventMoment | undefined {
  return all
    .toSorted((a, b) => WEIGHTS.indexOf(b.weight) - WEIGHTS.indexOf(a.weight))
    .slice(0, MAX_COMPARED)
    .find(({ event, text }) => {
      const peer = now.peer(event);
      return peer === undefined || !text.includes(momentOfEvent(other.run, peer)?.text ?? text);
    });
}
