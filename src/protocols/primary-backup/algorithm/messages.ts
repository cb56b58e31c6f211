/** What clients, servers and the monitor say to each other. Log indexes count from 1. */
import { count, type EventsOf, listOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

type Epoch = { readonly epoch: number };
export type Pair = { readonly key: string; readonly value: string };
type Request = { readonly client: ProcessId; readonly request: number };
export type Write = Request & Pair;
/** A write in the log, with the epoch of the primary that took it. */
export type Entry = Write & Epoch;
/** `after`: the answer must include the log up to this index. */
export type Read = Request & { readonly key: string; readonly after: number };
/** `index`: where the write stands in the log, or how much of the log the read saw. */
export type Answer = {
  readonly request: number;
  readonly op: 'read' | 'write';
  readonly key: string;
  readonly value: string | null;
  readonly index: number;
};
/** `entries` follow the index `after`, and reach to the end of the primary's log. */
type Append = Epoch & {
  readonly after: number;
  readonly afterEpoch: number;
  readonly entries: readonly Entry[];
  readonly commit: number;
};
/** `logEpoch`: the epoch of the last primary whose log this server has copied. */
export type Position = Epoch & { readonly logEpoch: number; readonly length: number; readonly promotable: boolean };

type Members = { readonly members: readonly ProcessId[] };
/** The servers that count for an ok and in a failover. `version` counts the changes within the epoch. */
type Membership = Epoch & Members & { readonly version: number };

export function pairText({ key, value }: Pick<Answer, 'key' | 'value'>): string {
  return `${key}=${value ?? 'nothing'}`;
}

/** Whether the answer to a read is from before a write. */
export function misses(read: Answer, write: Answer): boolean {
  return read.key === write.key && read.index < write.index && read.value !== write.value;
}

function appendText({ entries: [first, ...more] }: Append): string {
  if (first === undefined) return 'heartbeat';
  return more.length === 0 ? `copy ${pairText(first)}` : `copy ${more.length + 1} writes`;
}

export const messages = {
  Write: message<Write>({ caption: (write) => `write ${pairText(write)}` }),
  Read: message<Read>({ caption: ({ key }) => `read ${key}` }),
  Reply: message<Answer>({ reply: true, caption: (answer) => (answer.op === 'write' ? 'ok' : pairText(answer)) }),
  Redirect: message<{ readonly request: number; readonly primary: ProcessId }>({
    reply: true,
    caption: () => 'not primary',
  }),
  /** Too few backups are in contact. The client tries again. */
  Refused: message<{ readonly request: number }>({ reply: true, caption: () => 'refused' }),
  Append: message<Append>({ tone: 'leading', caption: appendText, routine: ({ entries }) => entries.length === 0 }),
  /** The backup has the primary's log up to `length`. `received` counts the entries of the Append. */
  Ack: message<Epoch & { readonly length: number; readonly received: number }>({
    reply: true,
    tone: 'following',
    caption: () => 'stored',
    routine: ({ received }) => received === 0,
  }),
  /** The Append does not fit. The logs agree at most up to `length`, where the backup has an entry of `lastEpoch`. */
  Mismatch: message<Epoch & { readonly length: number; readonly lastEpoch: number }>({
    reply: true,
    tone: 'following',
    caption: () => 'logs differ',
  }),
  /** The Append came from the primary of an epoch before this one. */
  Rejected: message<Epoch>({ reply: true, tone: 'seeking', caption: ({ epoch }) => `no: epoch ${epoch}` }),
  Heartbeat: message<Epoch>({ tone: 'leading', routine: () => true }),
  Fence: message<Epoch>({ tone: 'seeking', caption: ({ epoch }) => `epoch ${epoch}` }),
  Position: message<Position>({
    reply: true,
    tone: 'seeking',
    caption: ({ length }) => `has ${count(length, 'write')}`,
  }),
  /** It names the members only with `dropDead`. */
  Promote: message<Epoch | (Epoch & Members)>({ tone: 'leading', caption: () => 'promote' }),
  /** A backup asks how far the primary has committed. The reply is the same read, with that index as `after`. */
  Sync: message<Read>({ tone: 'following', caption: () => 'sync' }),
  SyncReply: message<Read>({ reply: true, tone: 'leading', caption: ({ after }) => `wait for #${after}` }),
  ProposeMembers: message<Membership>({
    tone: 'seeking',
    caption: ({ members }) => `${count(members.length, 'member')}?`,
  }),
  Members: message<Membership>({
    reply: true,
    tone: 'seeking',
    caption: ({ members }) => count(members.length, 'member'),
  }),
};

type Servers = { readonly servers: readonly ProcessId[] };
export type Indexed = { readonly index: number };
/** The entries from `index` on. */
export type Tail = Indexed & { readonly writes: number };

export type Succession = Epoch & { readonly process: ProcessId };

export const steps = {
  append: (who: ProcessId, write: Pair & Indexed) => `${who} appends ${pairText(write)} at index ${write.index}`,
  copy: (who: ProcessId, { index, writes }: Tail) => `${who} copies ${count(writes, 'write')} from index ${index} on`,
  commit: (who: ProcessId, { index }: Indexed) => `${who} commits its log up to index ${index}`,
  refuse: (who: ProcessId, write: Pair) => `${who} refuses ${pairText(write)}`,
  suspect: (who: ProcessId, { process, epoch }: Succession) => `${who} suspects ${process} and begins epoch ${epoch}`,
  promote: (who: ProcessId, { process, epoch }: Succession) => `${who} promotes ${process} in epoch ${epoch}`,
  rollback: (who: ProcessId, { index, writes }: Tail) =>
    `${who} rolls back ${count(writes, 'write')} from index ${index} on`,
  diverge: (who: ProcessId, { writes }: Tail) =>
    `${who} stops replicating: it has ${count(writes, 'write')} that the primary lacks`,
  hold: (who: ProcessId, { client, after }: Read) =>
    `${who} holds the read of ${client}, which must see index ${after}`,
  seen: (who: ProcessId, answer: Answer) =>
    answer.op === 'write' ? `${who} gets the ok for ${pairText(answer)}` : `${who} reads ${pairText(answer)}`,
  drop: (who: ProcessId, { servers }: Servers) => `${who} drops ${listOf(servers)} from the members`,
  readmit: (who: ProcessId, { servers }: Servers) => `${who} adds ${listOf(servers)} to the members again`,
};

export type Message = EventsOf<typeof messages>;
export type Of<Type extends Message['type']> = Extract<Message, { type: Type }>;
export const { send, step, stepOf, stepsIn, lastStep, lastSent, payloadAt } = vocabularyOf(messages, steps);
