/** The rows of the history. Their texts name processes by id. */

import type { Words } from '#say';
import { firstSentences, withoutStop } from '../../core/base/words.ts';
import type { FaultKind, ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';

/** `requests` recur. `lead`: who leads, holds the lease or forms the chain. `broken`: a claim. `harm` breaks none. */
export type RowKind = 'fault' | 'end' | 'request' | 'requests' | 'lead' | 'broken' | 'harm' | 'news';

export interface Fate {
  readonly text: string;
  readonly tone: 'done' | 'open' | 'failed';
}

/** What a row has come to by some time. */
export interface Growth {
  readonly fate?: Fate | undefined;
  /** A second line about the row itself. */
  readonly note?: string | undefined;
}

/** A row that needs no narrator, because the trace has it. */
export interface Fact {
  readonly at: TrueTime;
  /** It orders the rows of one instant. */
  readonly event: EventId;
  readonly kind: RowKind;
  /** What its icon shows. */
  readonly about?: FaultKind | 'write' | 'read' | undefined;
  /** A short sentence with a subject, and without its full stop. */
  readonly text: string;
  readonly processes: readonly ProcessId[];
  /** Where Next stops for it. */
  readonly stop: TrueTime;
  readonly growth: (at: TrueTime) => Growth;
  /** Whether the narrator's sentence for this event says the same. */
  readonly tells: (event: EventId) => boolean;
}

export function firstLine(words: Words): string {
  return String(withoutStop(firstSentences(words, 1)));
}

/** undefined: there is only one sentence. */
export function otherLines(words: Words): string | undefined {
  return (
    String(words)
      .slice(String(firstSentences(words, 1)).length)
      .trim() || undefined
  );
}
