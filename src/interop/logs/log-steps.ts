/** Converts the events of a log with vector clocks to the steps of a sheet. */
import type { Message } from '../sequences/sequence.ts';
import type { Step } from '../sequences/sheet/step.ts';
import { eventWords, type ImportedExecution, type ImportedLog } from './imported-log.ts';
import { ownWords } from './lists/list-lines.ts';

export interface LoggedEvent {
  /** Its index in the execution. */
  readonly id: number;
  /** The id of the event whose message it receives, or −1. */
  readonly cause: number;
  /** The index of its host in `placesOf`. */
  readonly process: number;
  /** In the order of `placesOf`. */
  readonly clock: readonly number[];
  readonly words: string;
  readonly line: number;
}

/** The hosts in the order of a clock's entries. undefined: an entry that belongs to no host of the log. */
export function placesOf({ places, hosts }: ImportedExecution): readonly (string | undefined)[] {
  return places ?? hosts;
}

/** In the order of the lines, unless that puts an effect before its cause. */
export function loggedEvents(log: ImportedLog, execution: ImportedExecution): readonly LoggedEvent[] {
  const { hosts, length, lane, cause, line, vectors, fields, places } = execution;
  const events = Array.from({ length }, (_, id): LoggedEvent => {
    const host = hosts[lane[id] ?? 0] ?? '';
    const words = eventWords(log, execution, id);
    // Prefer the list as it was logged. `vectors` has different numbers if the process counts from 0.
    const list = places && fields[id]?.clock?.match(/\d+/g)?.map(Number);
    return {
      id,
      cause: cause[id] ?? -1,
      process: placesOf(execution).indexOf(host),
      clock: list ?? [...vectors.subarray(id * hosts.length, (id + 1) * hosts.length)],
      words: list ? ownWords(words, host, list) : words,
      line: line[id] ?? 0,
    };
  });
  const isEarly = (event: LoggedEvent) =>
    events.some(
      ({ id, process, line }) =>
        line > event.line && (id === event.cause || (process === event.process && id < event.id)),
    );
  return events.some(isEarly) ? events : events.toSorted((one, other) => one.line - other.line);
}

/**
 * No event may be both a receive and a send. A send's text goes on its first arrow, and a receive's text is left out.
 */
export function stepsOf(events: readonly LoggedEvent[]): readonly Step[] {
  const arriving = new Map<number, Message>();
  return events.flatMap(({ id, process, words }): readonly Step[] => {
    const received = arriving.get(id);
    if (received !== undefined) return [{ kind: 'receive', process, message: received, frames: [] }];
    const plain = { kind: 'message', from: process, words, isDashed: false, isLost: false, isTwoWay: false } as const;
    const receipts = events.filter(({ cause }) => cause === id);
    if (receipts.length === 0) return [{ kind: 'local', process, message: { ...plain, to: process }, frames: [] }];
    const departure = String(id);
    const sends = receipts.map((receipt, index): Step => {
      const message = { ...plain, to: receipt.process, departure, words: index === 0 ? words : '' };
      arriving.set(receipt.id, message);
      return { kind: 'send', process, message, frames: [] };
    });
    return [{ kind: 'departure', id: departure, frames: [] }, ...sends];
  });
}
