/** The correction that most servers agree on (RFC 5905 §11.2.1). */

import { type Interval, mostShared } from '../../common/marzullo.ts';
import type { ProcessId } from '../../toolkit.ts';
import type { Exchange } from './messages.ts';

export interface Agreement {
  /** The correction: the middle of the interval, µs, rounded down. */
  readonly by: number;
  /** Half of its width, rounded up. */
  readonly half: number;
  readonly agreeing: readonly ProcessId[];
  /** Those whose interval does not hold it: they are out-voted. */
  readonly left: readonly ProcessId[];
}

/** The largest group of servers that agree; undefined if no reply is usable. */
export function agreementOf(exchanges: readonly Exchange[]): Agreement | undefined {
  // A server whose clock was moved between T2 and T3 can make the delay negative: that says nothing.
  const sources = exchanges.filter(({ delay }) => delay >= 0).map(intervalOf);
  const lowestFirst = sources.toSorted((a, b) => a.low - b.low);
  const shared = mostShared(lowestFirst);
  if (shared === undefined) return undefined;
  const agreeing = sources.filter((one) => shared.sharing.includes(one)).map(({ server }) => server);
  const left = exchanges.map(({ server }) => server).filter((server) => !agreeing.includes(server));
  return { by: shared.middle, half: Math.ceil(shared.width / 2), agreeing, left };
}

/** The true offset is in it, whatever part of the delay either way took. */
export function intervalOf({ server, offset, delay }: Exchange): Interval {
  const half = Math.ceil(delay / 2);
  return { server, low: offset - half, high: offset + half };
}
