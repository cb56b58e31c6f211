/** A request keeps its number from the client to the server and back. */
import { type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import type { Options } from './options.ts';

export type Phase = 'closed' | 'open' | 'half-open';
export type Result = 'ok' | 'error' | 'timeout';

export type Request = { readonly request: number };
type Reply = Request & { readonly ok: boolean };

export type Rejection = Request & { readonly leader?: ProcessId };
export type AtServer = { readonly server: ProcessId };
export type Drain = AtServer & { readonly unanswered: number };
export type Queued = { readonly waiting: number };
export type Collection = Queued & { readonly isPlanned: boolean };

export type Forward = Request & {
  readonly server: ProcessId;
  readonly policy: Options['policy'];
  readonly probe: boolean;
  /** The server's unanswered requests before this one. */
  readonly ahead: number;
  /** A server without unanswered requests that the balancer could have chosen. */
  readonly idle: ProcessId | null;
};

export type Finish = Request & {
  readonly server: ProcessId;
  readonly result: Result;
  /** The server's previous request had another result. */
  readonly isChange: boolean;
};

export type PhaseChange = {
  readonly server: ProcessId;
  readonly was: Phase;
  readonly phase: Phase;
  /** The phases of all breakers afterwards, in the order of the servers. */
  readonly phases: readonly Phase[];
  /** How many results decided it, how many of them are failures, and how many come from probes. */
  readonly results: number;
  readonly failures: number;
  readonly probes: number;
};

export const messages = {
  Request: message<Request>({ tone: 'seeking', caption: ({ request }) => `request ${request}` }),
  Reply: message<Reply>({
    reply: true,
    tone: 'leading',
    caption: ({ request, ok }) => `${ok ? 'reply' : 'error for'} ${request}`,
  }),
  GcWarning: message<null>({ tone: 'following', caption: () => 'GC soon' }),
  Collect: message<null>({ tone: 'following', caption: () => 'collect now' }),
  Collected: message<null>({ tone: 'following', caption: () => 'GC done' }),
};

const RESULTS = { ok: 'a reply', error: 'an error', timeout: 'no reply in time' } as const;

export const steps = {
  ask: (who: ProcessId, { request }: Request) => `${who} sends request ${request}`,
  answered: (who: ProcessId, { request, ok }: Reply) =>
    `${who} learns that request ${request} ${ok ? 'succeeded' : 'failed'}`,
  forward: (who: ProcessId, { request, server, probe }: Forward) =>
    `${who} forwards request ${request} to ${server}${probe ? ' as a probe' : ''}`,
  reject: (who: ProcessId, { request, leader }: Rejection) =>
    `${who} rejects request ${request}: ${leader === undefined ? 'no breaker lets it through' : `its leader ${leader} is ejected`}`,
  finish: (who: ProcessId, { request, server, result }: Finish) =>
    `${who} gets ${RESULTS[result]} from ${server} for request ${request}`,
  breaker: (_: ProcessId, { server, phase }: PhaseChange) => `the breaker for ${server} is now ${phase}`,
  drain: (who: ProcessId, { server }: Drain) => `${who} begins to drain ${server}`,
  undrain: (who: ProcessId, { server }: AtServer & { readonly isReported: boolean }) =>
    `${who} stops draining ${server}`,
  collect: (who: ProcessId, _: Collection) => `${who} begins a GC pause`,
  collected: (who: ProcessId, _: Queued) => `${who} ends its GC pause`,
};

export type Of<Type extends keyof typeof messages> = Extract<EventsOf<typeof messages>, { type: Type }>;
export const { send, step, stepOf, stepAt, stepsIn, lastStep, messageOf, payloadAt } = vocabularyOf(messages, steps);
