/** Requests, each tried more than once, and replies. A reply names its try, for it is of use only while that is waited for. */
import { type EventsOf, inMs, type Micros, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

export type Request = { readonly request: number; readonly attempt: number };

function caption({ request, attempt }: Request): string {
  return attempt === 1 ? String(request) : `${request}, try ${attempt}`;
}

export const messages = {
  Request: message<Request>({ tone: 'seeking', caption }),
  Reply: message<Request>({ reply: true, tone: 'leading', caption: (reply) => `reply ${caption(reply)}` }),
};

type Queued = Request & { readonly from: ProcessId; readonly length: number };

export const steps = {
  enqueue: (_: ProcessId, { from, request, length }: Queued) =>
    `request ${request} of ${from} waits in the queue, which now holds ${length}`,
  drop: (_: ProcessId, { from, request, length }: Queued) =>
    `request ${request} of ${from} is dropped, with ${length} in the queue`,
  serve: (who: ProcessId, { from, request, length }: Queued & { readonly served: number }) =>
    `${who} replies to request ${request} of ${from}, ${length} wait`,
  arrive: (who: ProcessId, { held }: { readonly held: number }) => `${who} has a new request, ${held} wait to be sent`,
  begin: (who: ProcessId, { request }: { readonly request: number }) => `${who} sends request ${request}`,
  wait: (who: ProcessId, { request, wait }: { readonly request: number; readonly wait: Micros }) =>
    `${who} waits ${inMs(wait, 0)} before it retries request ${request}`,
  retry: (who: ProcessId, { request, attempt }: Request) => `${who} retries request ${request}, try ${attempt}`,
  'give-up': (who: ProcessId, { request }: { readonly request: number }) => `${who} gives up request ${request}`,
  done: (who: ProcessId, { request }: Request) => `${who} gets the reply to request ${request} in time`,
  late: (who: ProcessId, { request }: Request) => `${who} gets a reply to request ${request} too late`,
};

export type StormEvent = EventsOf<typeof messages>;
export type Of<Type extends StormEvent['type']> = Extract<StormEvent, { type: Type }>;
export const { send, step, stepAt, stepsIn, lastStep } = vocabularyOf(messages, steps);
