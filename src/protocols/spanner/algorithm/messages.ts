/** The messages and steps of transfers (Spanner §4.2.1) and audits (§4.2.2). */

import { peerMessages, peerSteps } from '../../raft/algorithm/embedded.ts';
import { type EventsOf, message, type ProcessId, vocabularyOf, type WithReading } from '../../toolkit.ts';
import { type Account, dollars, otherThan } from './accounts.ts';

/** One attempt at a transfer. A retry keeps `began`, its age for wound-wait. The payer's group coordinates. */
export type Transfer = {
  readonly client: ProcessId;
  readonly attempt: number;
  readonly began: number;
  readonly payer: Account;
  readonly amount: number;
};
export type Version = { readonly balance: number; readonly timestamp: number };
type About = { readonly transfer: Transfer };
/** A null timestamp means no, or abort. */
export type Verdict = About & { readonly timestamp: number | null };
export type Write = About & Version;
export type Audit = { readonly client: ProcessId; readonly attempt: number; readonly timestamp: number };
export type AuditResult = Audit & Readonly<Record<Account, Version>> & { readonly total: number };
type Decided = Verdict & {
  readonly outcome: 'commit' | 'abort';
  readonly reason: 'prepared' | 'timeout' | 'lock lost';
};
type Finished = About & { readonly version: Version | null; readonly before: Version; readonly term: number };
type TakeOver = { readonly term: number; readonly version: Version; readonly resumes: Write | null };

export function idOf({ client, attempt }: Transfer | Audit): string {
  return `${client}/${attempt}`;
}

export function transferText({ amount, payer }: Transfer): string {
  return `${dollars(amount)} from ${payer} to ${otherThan(payer)}`;
}

const ownMessages = {
  Lock: message<About>({ caption: () => 'lock and read' }),
  Locked: message<About & Version>({ reply: true, caption: ({ balance }) => dollars(balance) }),
  Wounded: message<About>({ reply: true, caption: () => 'start again' }),
  /** `read` is the timestamp of the version that the client read, and `peer` the other group's leader. */
  Commit: message<About & { readonly balance: number; readonly read: number; readonly peer: ProcessId }>({
    tone: 'seeking',
    caption: ({ balance }) => `write ${dollars(balance)}`,
  }),
  Vote: message<Verdict>({
    tone: 'seeking',
    caption: ({ timestamp }) => (timestamp === null ? 'lock lost' : 'prepared'),
  }),
  Decision: message<Verdict>({
    tone: 'leading',
    caption: ({ timestamp }) => (timestamp === null ? 'abort' : 'commit'),
  }),
  Read: message<Audit>({ tone: 'following', caption: ({ timestamp }) => `read at ${timestamp}` }),
  Balance: message<Version & { readonly attempt: number }>({
    reply: true,
    tone: 'following',
    caption: ({ balance }) => dollars(balance),
  }),
};

export type Append = Parameters<typeof peerMessages.AppendEntries.caption>[0];

/** The type of the last record about a transfer that a Raft message carries. */
export function recordIn({ entries }: Append): string | undefined {
  return entries.findLast(({ command }) => command !== null && command.key !== 'lease')?.command?.key;
}

export const messages = {
  ...ownMessages,
  ...peerMessages,
  AppendEntries: message<Append>({
    ...peerMessages.AppendEntries,
    caption: (payload) =>
      recordIn(payload) ? `copy of ${recordIn(payload) === 'prepare' ? 'prepare' : 'decision'}` : 'heartbeat',
    routine: (payload) => recordIn(payload) === undefined,
  }),
  AppendEntriesReply: { ...peerMessages.AppendEntriesReply, routine: () => true },
};

export const steps = {
  ...peerSteps,
  'take-over': (who: ProcessId, { term }: TakeOver) => `${who} has read its group’s log, and serves in term ${term}`,
  'begin-transfer': (who: ProcessId, { transfer }: About & { readonly isRetry: boolean }) =>
    `${who} tries to transfer ${transferText(transfer)}`,
  lock: (who: ProcessId, { transfer }: About) => `${who} locks its account for ${transfer.client}`,
  'lock-wait': (who: ProcessId, { transfer, holder }: About & { readonly holder: ProcessId }) =>
    `${who} lets ${transfer.client} wait for the lock of ${holder}`,
  wound: (who: ProcessId, { transfer, by }: About & { readonly by: ProcessId }) =>
    `${who} takes the lock from ${transfer.client} for ${by}`,
  expire: (who: ProcessId, { transfer }: About) => `${who} takes the lock from ${transfer.client}, which is silent`,
  prepare: (who: ProcessId, { timestamp }: Write) => `${who} logs a prepare record with timestamp ${timestamp}`,
  prepared: (who: ProcessId, _: About) => `${who} knows that a majority has stored its prepare record`,
  decide: (who: ProcessId, { timestamp }: Decided) =>
    timestamp === null ? `${who} logs an abort` : `${who} logs a commit with timestamp ${timestamp}`,
  waited: (who: ProcessId, _: About) => `${who} ends its commit wait`,
  finish: (who: ProcessId, { version }: Finished) =>
    `${who} unlocks its account, ${version === null ? 'unchanged' : `which now has ${dollars(version.balance)}`}`,
  transferred: (who: ProcessId, { timestamp }: About & { readonly timestamp: number }) =>
    `${who} hears that its transfer committed with timestamp ${timestamp}`,
  'ask-again': (who: ProcessId, { silent }: { readonly silent: readonly Account[] }) =>
    `${who} asks all servers of ${silent.join(' and ')}`,
  'begin-audit': (who: ProcessId, { timestamp }: Audit) => `${who} begins an audit at timestamp ${timestamp}`,
  'read-wait': (who: ProcessId, { timestamp }: Audit & { readonly behind: number | null }) =>
    `${who} cannot answer a read at timestamp ${timestamp} yet`,
  read: (who: ProcessId, { version, client }: Audit & { readonly version: Version; readonly newest: Version }) =>
    `${who} reads ${dollars(version.balance)} for ${client}`,
  audit: (who: ProcessId, { total }: AuditResult) => `${who} counts ${dollars(total)}`,
};

export type SpannerEvent = EventsOf<typeof ownMessages> & WithReading;
export type Of<Type extends SpannerEvent['type']> = Extract<SpannerEvent, { type: Type }>;
export const { send, step, lastStep, stepsIn } = vocabularyOf(messages, steps);
