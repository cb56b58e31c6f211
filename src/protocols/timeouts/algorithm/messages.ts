/** A request and its reply: all that client and server ever see of each other. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import * as strings from '../strings.ts';

/** `request` counts the operations of one client from 1. */
export type Request = {
  readonly request: number;
  readonly op: 'read' | 'write';
  readonly key: string;
  readonly value: string | null;
};

export const messages = {
  Request: message<Request>({
    tone: 'seeking',
    caption: ({ op, key, value }) => (op === 'write' ? strings.write(key, String(value)) : strings.read(key)),
  }),
  Reply: message<{ readonly request: number; readonly result: string | null }>({
    reply: true,
    tone: 'leading',
    caption: ({ result }) => (result === null ? strings.replyEmpty : strings.reply(result)),
  }),
};

type About = { readonly process: ProcessId };
export type Report = { readonly request: number; readonly outcome: 'failed' | 'unknown' };
export type Applied = {
  readonly client: ProcessId;
  readonly request: number;
  readonly op: string;
  readonly key: string;
};

export const steps = {
  suspect: (who: ProcessId, { process }: About) => strings.suspects(who, process),
  trust: (who: ProcessId, { process }: About) => strings.trustsAgain(who, process),
  apply: (who: ProcessId, { client, request, op, key }: Applied) => strings.executes(who, request, client, op, key),
  report: (who: ProcessId, { request, outcome }: Report) =>
    outcome === 'failed' ? strings.reportsFailure(who, request) : strings.givesUp(who, request),
};

export type TimeoutEvent = EventsOf<typeof messages>;
export type Of<Type extends TimeoutEvent['type']> = Extract<TimeoutEvent, { type: Type }>;
export const { send, step, messageOf, payloadAt, stepsIn, lastSent } = vocabularyOf(messages, steps);
