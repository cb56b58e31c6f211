/** What clients ask of replicas and replicas tell each other. Every message carries the highest time its sender has seen. */

import { compareNames } from '../../../core/base/rank.ts';
import {
  type EventsOf,
  message,
  type OperationKind,
  operationText,
  type ProcessId,
  vocabularyOf,
} from '../../../core/sim/define.ts';

/** When a write was made, as its replica says; equal times are put in order by name. */
export type Stamp = { readonly time: number; readonly process: ProcessId };

/** A value as replicas keep it. `write` names it for good: `C1/3` is the third request of C1. */
export type Version = { readonly key: string; readonly value: string; readonly stamp: Stamp; readonly write: string };

/** `winner` and `loser` name writes; `value` is the one that is lost. */
export type Discard = {
  readonly key: string;
  readonly value: string;
  readonly winner: string;
  readonly loser: string;
};

type Seen = { readonly seen: number };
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

export function isLater(a: Stamp, b: Stamp): boolean {
  return a.time > b.time || (a.time === b.time && compareNames(a.process, b.process) > 0);
}

/** `7.S1`. */
export function stampText({ time, process }: Stamp): string {
  return `${time}.${process}`;
}
