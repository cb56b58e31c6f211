/** The messages and steps of the four algorithms. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

/**
 * `timestamp` is that of the request, also in the messages that answer or end it: a late copy then does no harm.
 * Of these, only Lamport's have `number`, which counts the messages on a link from 1. Its replies and releases
 * also have `clock`, the sender's Lamport clock. For a request, that is `timestamp`.
 */
export type Stamped = { readonly timestamp: number; readonly number?: number; readonly clock?: number };
type Empty = Record<string, never>;

function withClock(word: string): (payload: Stamped) => string {
  return ({ clock }) => (clock === undefined ? word : `${word} t=${clock}`);
}

export const messages = {
  /** To the coordinator, which orders requests by their arrival. */
  Acquire: message<Stamped>({ tone: 'seeking', caption: () => 'request' }),
  Grant: message<Stamped>({ reply: true, tone: 'leading', caption: () => 'grant' }),
  Token: message<{ readonly number: number }>({ tone: 'leading', caption: () => 'token' }),
  Request: message<Stamped>({ tone: 'seeking', caption: ({ timestamp }) => `request t=${timestamp}` }),
  Reply: message<Stamped>({ reply: true, tone: 'leading', caption: withClock('reply') }),
  Release: message<Stamped>({ tone: 'following', caption: withClock('release') }),
};

export const steps = {
  enter: (who: ProcessId, _: Empty) => `${who} enters the critical section`,
  exit: (who: ProcessId, _: Empty) => `${who} leaves the critical section`,
  defer: (who: ProcessId, { to }: { readonly to: ProcessId }) => `${who} defers its reply to ${to}`,
  ignore: (who: ProcessId, _: Empty) => `${who} ignores an old token`,
  /** A waiting process gets a request with the timestamp of its own. */
  tie: (who: ProcessId, { other, timestamp }: { readonly other: ProcessId; readonly timestamp: number }) =>
    `${who} and ${other} both ask with timestamp ${timestamp}`,
};

export type Message = EventsOf<typeof messages>;
export type StampedMessage = Exclude<Message, { type: 'Token' }>;
export const { send, step, stepOf, stepsIn, lastStep, lastSent, lastReceived, messageAt } = vocabularyOf(
  messages,
  steps,
);
