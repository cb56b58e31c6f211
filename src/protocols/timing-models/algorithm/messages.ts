/** A request with its number, and the reply to it. */

import { count, type EventsOf, inMs, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

type Numbered = { readonly request: number };
type About = Numbered & { readonly process: ProcessId };
/** `timeout`: µs of its own clock. */
export type Suspicion = About & { readonly timeout: number };
/** `garbage`: in jobs. `length`: µs of its own clock. */
export type Pause = { readonly garbage: number; readonly length: number };

export const messages = {
  Request: message<Numbered>({ tone: 'seeking', caption: ({ request }) => `request ${request}` }),
  Reply: message<Numbered>({ reply: true, tone: 'following', caption: ({ request }) => `reply ${request}` }),
};

export const steps = {
  ask: (who: ProcessId, { process, request }: About) => `${who} sends request ${request} to ${process}`,
  suspect: (who: ProcessId, { process, timeout }: Suspicion) =>
    `${who} suspects ${process}: no reply within ${inMs(timeout, 0)}`,
  trust: (who: ProcessId, { process }: About) => `${who} trusts ${process} again`,
  'finish-job': (who: ProcessId, _: Record<string, never>) => `${who} finishes a background job`,
  collect: (who: ProcessId, { garbage }: Pause) => `${who} pauses to collect the garbage of ${count(garbage, 'job')}`,
  defer: (who: ProcessId, { request }: Numbered) => `${who} leaves request ${request} waiting during its pause`,
  collected: (who: ProcessId, { waiting }: { readonly waiting: number }) =>
    `${who} ends its pause with ${count(waiting, 'request')} waiting`,
};

export type TimingEvent = EventsOf<typeof messages>;
export const { send, step, payloadAt, stepOf, stepAt, lastStep, lastSent, messageOf } = vocabularyOf(messages, steps);
