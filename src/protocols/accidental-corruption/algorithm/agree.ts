/** What most servers agree on: the stretch of time that most answers allow (Marzullo 1984). */
import { type Interval, mostShared } from '../../common/marzullo.ts';

/** What one answer allows: how far the server's time of day is ahead of the asker's monotonic clock, µs. */
export type Offer = Interval;

export interface Agreement {
  readonly offset: number;
  /** How wide the widest of the answers agreed on is: the truth is no further away, µs. */
  readonly bound: number;
  readonly agreeing: readonly string[];
}

/** The largest group of answers that agree; undefined if there is no answer. */
export function agree(offers: readonly Offer[]): Agreement | undefined {
  const shared = mostShared(offers);
  if (shared === undefined) return undefined;
  const bound = Math.max(...shared.sharing.map(({ low, high }) => high - low));
  return { offset: shared.middle, bound, agreeing: shared.sharing.map(({ server }) => server) };
}
