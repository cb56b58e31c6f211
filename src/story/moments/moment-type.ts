import { asSaid, type Said, type Words } from '#say';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Result, Telling, Weight } from '../../core/sim/protocol/telling.ts';
import type { PlacedMark } from '../marks/placed-marks.ts';

export interface Worded {
  readonly text: string;
  /** What `text` was built from. It has the data of the sentences that had no room too, so their length changes no picture. */
  readonly said: Said;
}

export function worded(words: Words): Worded {
  return { text: String(words), said: asSaid(words) };
}

/** Its texts name processes by id (see `withNames`). `focusOf` gives its messages. */
export interface Moment extends Omit<Telling, 'text'>, Worded {
  readonly at: TrueTime;
  /** An outcome and a status have none. */
  readonly event: EventId | undefined;
  readonly process: ProcessId | undefined;
  readonly title: string;
  readonly weight: Weight;
  /** It says how things stand, while nothing new happens. */
  readonly isStatus?: true;
  /** The author's marks that hold here. */
  readonly marks?: readonly PlacedMark[];
  /** The author's sentence, which is shown as it was typed. `said` still decides what is drawn. */
  readonly ownText?: string | undefined;
  /** The later times at which its like happens again, until the next fault or single request. */
  readonly repeats?: readonly TrueTime[];
  /** The indices of the faults whose beginning it tells. */
  readonly faults?: readonly number[];
  /** Set on the outcome, where a claim breaks, and where the goal is reached. */
  readonly result?: Result;
}
