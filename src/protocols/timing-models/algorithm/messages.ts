/** A request with its number, and the reply to it. */

import { inMs } from '../../../core/base/words.ts';
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../../core/sim/define.ts';

type Numbered = { readonly request: number };
type About = Numbered & { readonly process: ProcessId };
/** `timeout`: µs of its own clock. */
export type Suspicion = About & { readonly timeout: number };

export const messages = {
  Request: message<Numbered>({ tone: 'seeking', caption: ({ request }) => `request ${request}` }),
  Reply: message<Numbered>({ reply: true, tone: 'following', caption: ({ request }) => `reply ${request}` }),
};

export const steps = {
  ask: (who: ProcessId, { process, request }: About) => `${who} sends request ${request} to ${process}`,
  suspect: (who: ProcessId, { process, timeout }: Suspicion) =>
    `${who} suspects ${process}: no reply within ${inMs(timeout, 0)}`,
  trust: (who: ProcessId, { process }: About) => `${who} trusts ${process} again`,
};

export type TimingEvent = EventsOf<typeof messages>;
export const { send, step, payloadAt, stepOf, stepAt, lastStep, lastSent } = vocabularyOf(messages, steps);
