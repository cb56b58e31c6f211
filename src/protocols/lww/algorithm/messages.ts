/** What clients ask of replicas and replicas tell each other. Every message carries the highest time its sender has seen. */

import type { EventsOf, OperationKind, ProcessId } from '../../toolkit.ts';
import { compareNames, message, operationText, vocabularyOf } from '../../toolkit.ts';

/** When a write was made, as its replica says; equal times are put in order by the HLC's `count`, then by name. */
export type Stamp = { readonly time: number; readonly count?: number; readonly process: ProcessId };

/** A value as replicas keep it. `write` names it for good: `C1/3` is the third request of C1. */
export type Version = { readonly key: string; readonly value: string; readonly stamp: Stamp; readonly write: string };

/** `winner` and `loser` name writes; `value` is the one that is lost. */
export type Discard = {
  readonly key: string;
  readonly value: string;
  readonly winner: string;
  readonly loser: string;
};

/** Only the HLC has a `count`. */
export type Seen = { readonly seen: number; readonly count?: number };
type Request = Seen & {
  readonly request: number;
  readonly op: OperationKind;
  readonly key: string;
  readonly value: string | null;
};

export const messages = {
  Request: message<Request>({
    tone: 'seeking',
    caption: ({ op, key, value }) => operationText({ op, key, value: value ?? '' }),
  }),
  Reply: message<Seen & { readonly request: number; readonly result: string | null }>({
    reply: true,
    tone: 'following',
    caption: ({ result }) => (result === null ? 'done' : `is ${result}`),
  }),
  /** New versions, or all there are, to one other replica. */
  Spread: message<Seen & { readonly versions: readonly Version[] }>({
    title: 'Replicate',
    tone: 'leading',
    caption: ({ versions }) => versions.map(({ key, value }) => `${key}=${value}`).join(' ') || 'nothing',
    routine: ({ versions }) => versions.length === 0,
  }),
};

export const steps = {
  accept: (who: ProcessId, { key, value, stamp }: Version) =>
    `${who} accepts ${key}=${value} with timestamp ${stampText(stamp)}`,
  discard: (who: ProcessId, { key, value }: Discard) => `${who} discards ${key}=${value} for another write`,
};

export type ReplicaEvent = EventsOf<typeof messages>;
export type Of<Type extends ReplicaEvent['type']> = Extract<ReplicaEvent, { type: Type }>;
export const { send, step, lastStep, messageAt, messageOf, stepsIn, payloadAt } = vocabularyOf(messages, steps);

/** Without the names that break a tie. */
export function compareTimes(a: Stamp, b: Stamp): number {
  return a.time - b.time || (a.count ?? 0) - (b.count ?? 0);
}

export function seenOf({ seen, count }: Seen): Seen {
  return count === undefined ? { seen } : { seen, count };
}

export function higherSeen(mine: Seen, theirs: Seen): Seen {
  return (theirs.seen - mine.seen || (theirs.count ?? 0) - (mine.count ?? 0)) > 0 ? seenOf(theirs) : mine;
}

export function isLater(a: Stamp, b: Stamp): boolean {
  return (compareTimes(a, b) || compareNames(a.process, b.process)) > 0;
}

/** `7.S1`, or with a counter `(7, 2).S1`. */
export function stampText({ time, count, process }: Stamp): string {
  return `${withCount(time, count)}.${process}`;
}

export function withCount(time: number | string, count: number | undefined): string {
  return count === undefined ? String(time) : `(${time}, ${count})`;
}
