/** The rows of the history. Their texts name processes by id. */

import type { Words } from '#say';
import { firstSentences, withoutStop } from '../../core/base/words.ts';
import type { FaultKind, ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';

/**
 * `request` is a single request, and `requests` are recurring ones. `lead` is a change of leader, lease holder or
 * chain. `broken` is a broken claim, and `harm` is damage that breaks no claim.
 */
export type RowKind = 'fault' | 'end' | 'request' | 'requests' | 'lead' | 'broken' | 'harm' | 'news';

export interface Fate {
  readonly text: string;
  readonly tone: 'done' | 'open' | 'failed';
}

/** The parts of a row that change as the playhead advances. */
export interface RowProgress {
  readonly fate?: Fate | undefined;
  /** A second line about the row itself. */
  readonly note?: string | undefined;
}

/** A row that is derived directly from the trace, without the narrator. */
export interface Fact {
  readonly at: TrueTime;
  /** Orders the rows within one instant. */
  readonly event: EventId;
  readonly kind: RowKind;
  /** What its icon shows. */
  readonly about?: FaultKind | 'write' | 'read' | undefined;
  /** A short sentence with a subject, and without its full stop. */
  readonly text: string;
  readonly processes: readonly ProcessId[];
  /** The time at which the Next button stops for this row. */
  readonly stop: TrueTime;
  readonly growth: (at: TrueTime) => RowProgress;
  /** Whether the narrator's sentence for this event describes the same thing as this row. */
  readonly tells: (event: EventId) => boolean;
}

export function firstLine(words: Words): string {
  return String(withoutStop(firstSentences(words, 1)));
}

/** The text after the first sentence, or undefined if there is none. */
export function otherLines(words: Words): string | undefined {
  return (
    String(words)
      .slice(String(firstSentences(words, 1)).length)
      .trim() || undefined
  );
}
