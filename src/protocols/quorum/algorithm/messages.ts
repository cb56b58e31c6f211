/** What clients, replicas and stand-ins say to each other, and the steps that they record. */
import { type EventsOf, listOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';
import { type Entry, entryText } from './entry.ts';
import { ROOT, type TreeHash } from './merkle.ts';

/** `request` counts the client's operations. `hint` names the replica that a stand-in is asked in place of. */
export type Request = { readonly request: number; readonly hint?: ProcessId };
export type Answer = { readonly from: ProcessId; readonly entry: Entry | null };
export type Hint = { readonly hint: ProcessId; readonly entry: Entry };
/** How an entry reached a replica. */
export type Route = 'write' | 'repair' | 'handoff' | 'anti-entropy';
type Carried = { readonly entry: Entry };

const short = ({ key, value }: Entry) => `${key}=${value}`;

export const messages = {
  Read: message<Request & { readonly key: string }>({ tone: 'seeking', caption: ({ key }) => `read ${key}` }),
  Value: message<Request & { readonly entry: Entry | null }>({
    reply: true,
    tone: 'seeking',
    caption: ({ entry }) => (entry === null ? 'nothing' : `${entry.value} v${entry.version}`),
  }),
  Write: message<Request & Carried>({ tone: 'leading', caption: ({ entry }) => `write ${short(entry)}` }),
  Ack: message<Request>({ reply: true, tone: 'leading', caption: () => 'ok' }),
  Repair: message<Carried>({ tone: 'following', caption: ({ entry }) => `repair ${short(entry)}` }),
  Handoff: message<Carried>({ tone: 'following', caption: ({ entry }) => `hand ${short(entry)}` }),
  HandoffAck: message<Carried>({ reply: true, tone: 'following', caption: () => 'ok' }),
  /** Nodes of one level of the sender's Merkle tree. */
  Hashes: message<{ readonly hashes: readonly TreeHash[] }>({
    tone: 'following',
    caption: ({ hashes }) => (hashes[0]?.node === ROOT ? 'root hash' : `${hashes.length} hashes`),
    routine: ({ hashes }) => hashes[0]?.node === ROOT,
  }),
  /** The receiver answers with what it has newer under `leaves`. */
  Entries: message<{ readonly leaves: readonly number[]; readonly entries: readonly Entry[] }>({
    tone: 'following',
    caption: ({ entries: [first, ...more] }) =>
      first === undefined ? 'no keys' : more.length === 0 ? short(first) : `${more.length + 1} keys`,
  }),
};

export const steps = {
  begin: (who: ProcessId, { op, key }: { readonly op: string; readonly key: string }) =>
    `${who} begins to ${op} ${key}`,
  version: (who: ProcessId, { entry }: Carried) => `${who} gives ${short(entry)} version ${entry.version}`,
  'write-back': (who: ProcessId, { entry }: Carried) => `${who} writes ${entryText(entry)} back`,
  write: (who: ProcessId, { entry, quorum }: Carried & { readonly quorum: readonly ProcessId[] }) =>
    `${who} finishes writing ${entryText(entry)}, with acks from ${listOf(quorum)}`,
  read: (
    who: ProcessId,
    { entry, answers }: { readonly key: string; readonly entry: Entry | null; readonly answers: readonly Answer[] },
  ) => `${who} reads ${entryText(entry)} from ${listOf(answers.map(({ from }) => from))}`,
  store: (who: ProcessId, { entry }: Carried & { readonly by: Route }) => `${who} stores ${entryText(entry)}`,
  hint: (who: ProcessId, { entry, hint }: Hint) => `${who} keeps ${entryText(entry)} for ${hint}`,
  'handed-off': (who: ProcessId, { entry, hint }: Hint) =>
    `${who} deletes ${entryText(entry)}: ${hint} has acknowledged it`,
  differ: (who: ProcessId, { peer, nodes }: { readonly peer: ProcessId; readonly nodes: readonly number[] }) =>
    `${who} and ${peer} differ in ${nodes.length === 1 ? 'one node' : `${nodes.length} nodes`} of their Merkle trees`,
};

export type QuorumEvent = EventsOf<typeof messages>;
export type Of<Type extends QuorumEvent['type']> = Extract<QuorumEvent, { type: Type }>;
export type Detail<Name extends keyof typeof steps> = Parameters<(typeof steps)[Name]>[1];
export const { send, step, lastStep, messageOf, payloadAt, stepAt, stepOf, stepsIn } = vocabularyOf(messages, steps);
