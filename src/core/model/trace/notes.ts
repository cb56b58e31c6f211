/** Console output of user code. It is stored beside the events, outside the trace and its hash. */
import type { ProcessId, TrueTime } from '../scenario.ts';
import type { EventId } from './trace-event.ts';

export interface Note {
  /** The event that the process was handling, or −1 at its first start. */
  readonly event: EventId;
  readonly process: ProcessId;
  readonly at: TrueTime;
  readonly text: string;
  /** Line in the code, from 1. */
  readonly line: number;
}

/** Later output is dropped, to bound memory. */
const MAX_NOTES = 10_000;

/** Append-only. Each note is stored with the trace length at the time it was written. */
export class Notes {
  private readonly all: { readonly note: Note; readonly length: number }[] = [];

  add(note: Note, length: number): void {
    if (this.all.length < MAX_NOTES) this.all.push({ note, length });
  }

  /** The notes that belong to the first `length` events. */
  below(length: number): readonly Note[] {
    return this.all.filter((one) => one.length <= length).map(({ note }) => note);
  }

  copy(length: number): Notes {
    const copy = new Notes();
    for (const one of this.all) if (one.length <= length) copy.all.push(one);
    return copy;
  }
}
