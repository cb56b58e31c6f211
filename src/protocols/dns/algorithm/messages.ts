/** What clients ask resolvers, and resolvers the name servers. */
import { type ClockReading, type EventsOf, message, msText, type ProcessId, vocabularyOf } from '../../toolkit.ts';

/** A client's question; `request` counts those of one client from 1. */
export type Lookup = { readonly request: number; readonly name: string };
/** `none`: there is no such name; `failed`: no name server could be reached. `ttl`: what is left of it, µs. */
export type Result = Lookup & {
  readonly value: string | null;
  readonly status: 'found' | 'none' | 'failed';
  readonly ttl: number;
};
/** `id` tells late replies from the one that is awaited (RFC 1035 §4.1.1). */
export type Query = { readonly id: number; readonly name: string };
/** Ask `server`: it knows more of `zone` (RFC 1034 §4.2.1). */
export type Referral = Query & { readonly zone: string; readonly server: ProcessId; readonly ttl: number };
/** From the authority; `value` null: no such name (RFC 2308). `version` counts the changes of the record. */
export type Answer = Query & { readonly value: string | null; readonly version: number; readonly ttl: number };
/** An operator changes the zone; an empty value deletes the name. */
export type Update = { readonly request: number; readonly name: string; readonly value: string };

export const messages = {
  Lookup: message<Lookup>({ tone: 'seeking', caption: ({ name }) => `${name}?` }),
  Result: message<Result>({
    reply: true,
    tone: 'leading',
    caption: ({ value, status }) => (status === 'failed' ? 'failed' : (value ?? 'no such name')),
  }),
  Query: message<Query>({ tone: 'seeking', caption: ({ name }) => `${name}?` }),
  Referral: message<Referral>({ reply: true, caption: ({ server }) => `ask ${server}` }),
  Answer: message<Answer>({ reply: true, tone: 'leading', caption: ({ value }) => value ?? 'no such name' }),
  Update: message<Update>({ caption: ({ name, value }) => (value === '' ? `delete ${name}` : `${name}=${value}`) }),
  Updated: message<{ readonly request: number }>({ reply: true, caption: () => 'done' }),
};

export type RecordDetail = { readonly name: string; readonly value: string | null; readonly version: number };

export const steps = {
  answer: (
    who: ProcessId,
    { client, name, value, cached }: RecordDetail & { readonly client: ProcessId; readonly cached: boolean },
  ) => `${who} answers ${client}: ${name} ${isValue(value)}${cached ? ', from its cache' : ''}`,
  store: (who: ProcessId, { name, value, ttl }: RecordDetail & { readonly ttl: number }) =>
    `${who} caches for ${msText(ttl)}: ${name} ${isValue(value)}`,
  change: (who: ProcessId, { name, value, version }: RecordDetail) =>
    `${who} ${value === null ? `deletes ${name}` : `sets ${name} to ${value}`}, version ${version}`,
  fail: (who: ProcessId, { name, server }: { readonly name: string; readonly server: ProcessId }) =>
    `${who} gives up on ${name}: it has accepted no answer from ${server}`,
};

function isValue(value: string | null): string {
  return value === null ? 'does not exist' : `is ${value}`;
}

/** Resolvers count times to live on their own clocks. */
export type DnsEvent = EventsOf<typeof messages> & { readonly reading: ClockReading };
export type Of<Type extends DnsEvent['type']> = Extract<DnsEvent, { type: Type }>;
export const { send, step, payloadAt, stepOf, stepsIn, lastStep, lastReceived, lastSent } = vocabularyOf(
  messages,
  steps,
);
