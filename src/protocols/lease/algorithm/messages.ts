/** What holders say to the store that grants the lease and to the resource that the lease protects. */

import { peerMessages, peerSteps } from '../../raft/algorithm/embedded.ts';
import { type EventsOf, message, type ProcessId, vocabularyOf, type WithReading } from '../../toolkit.ts';

/** With `expiry=clients`, every change of the lease names the version of the record that it replaces. */
export type Conditional = { readonly expected?: number };
export type LeaseRecord = { readonly request: number; readonly holder: string | null; readonly version: number };

/** Compare-and-swap: “the lease is mine if nobody has it”. Sent again with the same number until it is answered. */
export type Acquire = Conditional & { readonly request: number };
/** “Mine for longer”, only while the store still has it under this token. */
export type Renew = Conditional & { readonly request: number; readonly token: number };
/** Given back early; nobody answers, for a release that is lost is made good by expiry. */
export type Release = Conditional & { readonly token: number };
/**
 * The lease is the asker's for `ttl` µs. `until` is the store's own time of day at which it ends: no other clock
 * can be held against it, and only the flaw `trust-local-clock` does.
 */
export type Grant = {
  readonly request: number;
  readonly token: number;
  readonly ttl: number;
  readonly until: number;
  /** With `expiry=clients`: the new version of the record. */
  readonly version?: number;
};
/** `store`: where the lease is granted, as far as the one who was asked knows; null: ask any. */
export type Deny = { readonly request: number; readonly store: string | null };

/** Where the store is a group: the one that was asked does not lead it, and knows who does. */
export type Redirect = { readonly request: number; readonly store: string };

/** A read-modify-write begins: what is there now? It shows the token, so that the resource knows the newest. */
export type Fetch = { readonly token: number; readonly number: number };
/** `number` begins again with each lease, so an answer names the token too. */
export type Value = Fetch & { readonly accepted: boolean; readonly version: number; readonly value: number };
/** `seen`: the version that the new value was made from. */
export type Write = Fetch & { readonly seen: number; readonly value: number };
export type Written = { readonly token: number; readonly number: number; readonly accepted: boolean };

function captionOf(verb: string) {
  return ({ expected }: Conditional) => (expected === undefined ? `${verb} lease` : `${verb} if version ${expected}`);
}

export const messages = {
  Acquire: message<Acquire>({ tone: 'seeking', caption: captionOf('acquire') }),
  Grant: message<Grant>({ reply: true, tone: 'leading', caption: ({ token }) => `lease, token ${token}` }),
  Deny: message<Deny>({ reply: true, tone: 'following', caption: () => 'lease denied' }),
  Renew: message<Renew>({ tone: 'leading', caption: captionOf('renew') }),
  Renewed: message<Grant>({ reply: true, tone: 'leading', caption: () => 'lease renewed' }),
  Release: message<Release>({ tone: 'following', caption: captionOf('release') }),
  Redirect: message<Redirect>({ reply: true, caption: ({ store }) => `ask ${store}` }),
  Fetch: message<Fetch>({ title: 'Read', caption: ({ token }) => `read, token ${token}` }),
  Value: message<Value>({
    reply: true,
    caption: ({ accepted, value }) => (accepted ? `value is ${value}` : 'read refused'),
  }),
  Write: message<Write>({ caption: ({ token }) => `write, token ${token}` }),
  Written: message<Written>({ reply: true, caption: ({ accepted }) => (accepted ? 'write done' : 'write refused') }),
  ...peerMessages,
  Lookup: message<{ readonly request: number }>({ tone: 'seeking', caption: () => 'read record' }),
  Record: message<LeaseRecord>({
    reply: true,
    caption: ({ holder, version }) => `${holder ?? 'free'}, version ${version}`,
  }),
};

/** `ttl`: µs that the lease lasts from now on. */
export type LeaseStep = { readonly client: ProcessId | null; readonly token: number; readonly ttl: number };
export type Served = {
  readonly client: ProcessId;
  readonly token: number;
  readonly version: number;
  readonly accepted: boolean;
};

export type WriteStep = Served & {
  readonly seen: number;
  readonly value: number;
  /** An idempotent update has found its value already there. */
  readonly unchanged?: true;
};
export type Forgery = { readonly token: number; readonly forged: number };

/** Whether a write has replaced a value that its writer had not read. */
export function losesUpdate({ accepted, seen, version, unchanged }: WriteStep): boolean {
  return accepted && seen < version && !unchanged;
}

export const steps = {
  ...peerSteps,
  role: (
    who: ProcessId,
    { role, token, term }: { readonly role: string; readonly token?: number; readonly term?: number },
  ) =>
    role === 'holder'
      ? `${who} believes that it holds the lease, token ${token}`
      : `${who} is ${role}${term === undefined ? '' : ` in term ${term}`}`,
  grant: (who: ProcessId, { client, token }: LeaseStep) => `${who} grants the lease to ${client} with token ${token}`,
  renew: (who: ProcessId, { client, token }: LeaseStep) => `${who} renews the lease of ${client}, token ${token}`,
  deny: (who: ProcessId, { client }: LeaseStep) => `${who} denies ${client} the lease`,
  release: (_: ProcessId, { client, token }: LeaseStep) => `${client} has released the lease, token ${token}`,
  expire: (who: ProcessId, { client, token }: LeaseStep) =>
    `${who} ends the lease of ${client}, token ${token}: it has expired`,
  check: (who: ProcessId, { token, valid }: { readonly token: number; readonly valid: boolean }) =>
    `${who} looks at its clock, and finds its lease, token ${token}, ${valid ? 'valid' : 'over'}`,
  read: (who: ProcessId, { client, token, version, accepted }: Served) =>
    accepted
      ? `${client} reads version ${version} at ${who} with token ${token}`
      : `${who} refuses ${client} a read with token ${token}`,
  write: (who: ProcessId, { client, token, value, accepted }: WriteStep) =>
    `${who} ${accepted ? 'accepts' : 'refuses'} ${value} from ${client} with token ${token}`,
  forge: (who: ProcessId, { token, forged }: Forgery) => `${who} forges token ${forged} in place of its token ${token}`,
};

type LeaseEvent = EventsOf<typeof messages> & WithReading;
export type Of<Type extends LeaseEvent['type']> = Extract<LeaseEvent, { type: Type }>;
export type StoreEvent = Of<'Acquire' | 'Renew' | 'Release'>;
export type ResourceEvent = Of<'Fetch' | 'Write'>;
export type HolderEvent = Of<'Grant' | 'Renewed' | 'Deny' | 'Redirect' | 'Record' | 'Value' | 'Written'>;
export const { send, step, detailOf, lastReceived, lastStep, messageOf, payloadAt, stepAt, stepsIn } = vocabularyOf(
  messages,
  steps,
);
