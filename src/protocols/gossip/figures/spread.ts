/** How far the rumor has come after each round, read from a trace. A round is one interval of true time. */
import type { Micros, Scan } from '../../toolkit.ts';
import { stepAt } from '../algorithm/messages.ts';

/** Totals at the end of a round. */
export interface Tally {
  readonly informed: number;
  readonly sent: number;
}

/** By round, from round 0 to the one in which the last node learns, or to the last one in the trace. */
export type Spread = readonly Tally[];

export function scanSpread(interval: Micros, nodes: number): Scan<Spread> {
  const rounds: Tally[] = [{ informed: 1, sent: 0 }];
  const learners = new Set<number>();
  return {
    read(trace, id) {
      const round = Math.floor(trace.at(id) / interval) + 1;
      const last = rounds.at(-1) ?? { informed: 1, sent: 0 };
      if (last.informed === nodes && round >= rounds.length) return;
      while (rounds.length <= round) rounds.push(last);
      if (trace.kind(id) === 'send') rounds[round] = { ...last, sent: last.sent + 1 };
      else if (stepAt(trace, id) !== undefined)
        rounds[round] = { ...last, informed: 1 + learners.add(trace.lane(id)).size };
      else if (trace.word(id) === 'wiped' && learners.delete(trace.lane(id)))
        rounds[round] = { ...last, informed: 1 + learners.size };
    },
    result: () => [...rounds],
  };
}
