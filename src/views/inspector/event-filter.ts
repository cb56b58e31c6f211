/** Filters the event list by process, kind and words. */

import * as strings from '#strings/event-details.ts';
import { countWhile } from '../../core/base/count-while.ts';
import { searchWords } from '../../core/base/search-words.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { Scan } from '../../core/model/trace/scan.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId, EventKind } from '../../core/model/trace/trace-event.ts';
import { useScan } from '../ui/use-scan.ts';

export type KindGroup = 'messages' | 'steps' | 'timers' | 'clients' | 'faults';

export interface EventFilter {
  /** undefined: every process. */
  readonly process: ProcessId | undefined;
  /** undefined: every kind. */
  readonly group: KindGroup | undefined;
  /** Searched in the events of an imported log. */
  readonly words?: string;
}

export const EVERYTHING: EventFilter = { process: undefined, group: undefined };

export const GROUPS: readonly {
  readonly id: KindGroup;
  readonly title: string;
  readonly kinds: readonly EventKind[];
}[] = [
  { id: 'messages', title: strings.messages, kinds: ['send', 'receive', 'lost', 'astray', 'queued'] },
  { id: 'steps', title: strings.steps, kinds: ['step'] },
  { id: 'timers', title: strings.timers, kinds: ['timer'] },
  { id: 'clients', title: strings.clients, kinds: ['invoke', 'respond'] },
  {
    id: 'faults',
    title: strings.faults,
    kinds: ['fault', 'moot', 'crash', 'restart', 'pause', 'resume', 'clock', 'lost'],
  },
];

/** The matching events in order. It uses accessors, so that an unfiltered list needs no array. */
export interface Shown {
  readonly length: number;
  /** Event at a row. */
  readonly id: (row: number) => EventId;
  /** How many rows come before event `id`. */
  readonly rowOf: (id: EventId) => number;
}

/** An empty filter needs no scan of the trace. */
function passesAll({ process, group, words }: EventFilter): boolean {
  return process === undefined && group === undefined && !words;
}

export function allEvents({ length }: Trace): Shown {
  return { length, id: (row) => row, rowOf: (id) => Math.min(id, length) };
}

export function scanPassing({ process, group, words }: EventFilter): Scan<Shown> {
  const kinds = GROUPS.find(({ id }) => id === group)?.kinds;
  const matches = words ? searchWords(words) : undefined;
  const ids: EventId[] = [];
  const read = (trace: Trace, id: EventId) => {
    if (process !== undefined && !concerns(trace, id, trace.lanes.indexOf(process))) return;
    if (matches?.(trace.word(id)) === false) return;
    if (kinds === undefined || kinds.includes(trace.kind(id))) ids.push(id);
  };
  return {
    read,
    result: () => ({
      length: ids.length,
      id: (row) => ids[row] ?? -1,
      rowOf: (id) => countWhile(ids, (one) => one < id),
    }),
  };
}

export function useShownEvents(trace: Trace, filter: EventFilter): Shown {
  const passing = useScan(trace, passesAll(filter) ? 0 : trace.length, scanPassing, filter);
  return passesAll(filter) ? allEvents(trace) : { ...passing, length: passing.rowOf(trace.length) };
}

/** Whether the event belongs to the lane, or is the loss of a message or acknowledgement to or from it. */
function concerns(trace: Trace, id: EventId, lane: number): boolean {
  if (trace.lane(id) === lane) return true;
  return ['lost', 'astray', 'queued'].includes(trace.kind(id)) && (trace.from(id) === lane || trace.to(id) === lane);
}
