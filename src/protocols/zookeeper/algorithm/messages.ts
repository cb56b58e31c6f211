/** What clients and servers say to each other, and the steps that they record. */
import { abridged, type EventsOf, message, type ProcessId, vocabularyOf, type WithReading } from '../../toolkit.ts';
import { ensembleMessages, ensembleSteps } from './ensemble.ts';
import type { Data, LockNode, Transaction, Update } from './tree.ts';

/** A connection is known by the number of the request that opened it. */
type OnConnection = { readonly connection: number };
/** A server sends its latest zxid with every answer (§4.4). */
export type Stamp = OnConnection & { readonly zxid: number };
export type Node = { readonly node: string };
type Entry = Data & { readonly key: string };
export type SessionRef = { readonly client: ProcessId; readonly session: number };

export type Query =
  | { readonly type: 'getChildren' }
  | ({ readonly type: 'exists' } & Node)
  | { readonly type: 'getData'; readonly key: string };
/** A client's own sync. The lock's sync is an `Update`, and goes through the log. */
type LeaderSync = { readonly type: 'sync'; readonly asksLeader: true };
export type Call = Query | Update | LeaderSync;

export type Answer =
  | ({ readonly type: 'created' | 'deleted' | 'watching' | 'missing' } & Node)
  | { readonly type: 'children'; readonly nodes: readonly LockNode[] }
  | ({ readonly type: 'read' | 'written' } & Entry)
  | { readonly type: 'synced' };

/** `xid` counts a client's requests. */
export type Request = OnConnection & { readonly xid: number; readonly call: Call };
export type Reply = Stamp & { readonly xid: number; readonly answer: Answer };
export type SyncRef = OnConnection & { readonly client: ProcessId; readonly xid: number };
export type CloseReason = 'session expired' | 'server is behind' | 'no leader' | 'connection reset';

const routine = () => true;
export const LONGEST_ENTRY = 24;

export function entryText({ key, value }: Pick<Entry, 'key' | 'value'>): string {
  return abridged(`${key}=${value ?? 'nothing'}`, LONGEST_ENTRY);
}

export function callText(call: Call): string {
  if (call.type === 'setData') return `write ${entryText(call)}`;
  if (call.type === 'getData') return `read ${abridged(call.key, LONGEST_ENTRY)}`;
  if ('node' in call) return `${call.type === 'exists' ? 'watch' : 'delete'} ${call.node}`;
  return { create: 'create node', getChildren: 'list nodes', sync: 'sync' }[call.type];
}

function answerText(answer: Answer): string {
  if (answer.type === 'children') return answer.nodes[0] ? `lowest: ${answer.nodes[0].name}` : 'no nodes';
  if ('node' in answer) return `${answer.type} ${answer.node}`;
  return answer.type === 'read' ? entryText(answer) : answer.type;
}

export const messages = {
  Connect: message<Stamp & { readonly session: number | null }>({
    caption: ({ session }) => (session === null ? 'open session' : 'reconnect'),
  }),
  Connected: message<Stamp & { readonly session: number }>({ reply: true, caption: () => 'connected' }),
  Close: message<Stamp & { readonly reason: CloseReason }>({ reply: true, caption: ({ reason }) => reason }),
  Request: message<Request>({ tone: 'seeking', caption: ({ call }) => callText(call) }),
  Reply: message<Reply>({ reply: true, tone: 'seeking', caption: ({ answer }) => answerText(answer) }),
  Notify: message<Stamp & Node>({ tone: 'leading', caption: ({ node }) => `${node} is gone` }),
  Ping: message<OnConnection & { readonly watched: string | null }>({ routine, caption: () => 'heartbeat' }),
  Pong: message<Stamp>({ reply: true, routine, caption: () => 'heartbeat reply' }),
  /** From a follower to the leader. */
  Forward: message<{ readonly txn: Transaction }>({ caption: () => 'client’s update' }),
  Sync: message<SyncRef>({ caption: () => 'client’s sync' }),
  /** `index`: the end of the leader's log. */
  SyncReply: message<SyncRef & { readonly index: number }>({ reply: true, caption: () => 'end of the log' }),
  Touch: message<SessionRef>({ routine, caption: () => 'client is alive' }),
  ...ensembleMessages,
};

export type Committed = SessionRef & { readonly zxid: number };
export type Expiry = Committed & { readonly nodes: readonly string[] };
export type Grant = Node & { readonly session: number | null; readonly isAgain: boolean };
/** `orphan`: an earlier node of the same session, which the client does not know to be its own. */
export type Watch = Node & { readonly own: string | null; readonly owner: ProcessId; readonly orphan: string | null };
export type Access = Entry & { readonly session: number | null; readonly server: ProcessId };
/** `lag`: how many updates the client has seen that the server lacks. */
export type Reconnection = { readonly server: ProcessId; readonly lag: number };
export type Disconnection = {
  readonly server: ProcessId;
  readonly reason: CloseReason | 'silence' | 'no answer';
  /** It had the lock, and had not finished its work. */
  readonly wasHolder: boolean;
};

export const steps = {
  create: (who: ProcessId, { node, client }: Committed & Node) => `${who} creates ${node} for ${client}`,
  delete: (who: ProcessId, { node }: Committed & Node) => `${who} deletes ${node}`,
  'time-out': (who: ProcessId, { client }: SessionRef) => `${who} proposes to end the session of ${client}`,
  expire: (who: ProcessId, { client }: Expiry) => `${who} ends the session of ${client}`,
  reconnect: (who: ProcessId, { server, lag }: Reconnection) =>
    `${who} continues its session at ${server}${lag > 0 ? ', which is behind' : ''}`,
  disconnect: (who: ProcessId, { server, reason }: Disconnection) => `${who} leaves ${server}: ${reason}`,
  recover: (who: ProcessId, { node }: Node) => `${who} recognizes ${node} by its GUID`,
  watch: (who: ProcessId, { node }: Watch) => `${who} watches ${node}`,
  wake: (who: ProcessId, { node }: Node) => `${who} is notified that ${node} is gone`,
  acquire: (who: ProcessId, { node }: Grant) => `${who} takes the lock with ${node}`,
  release: (who: ProcessId, { node }: Node) => `${who} stops using the lock, and asks to delete ${node}`,
  read: (who: ProcessId, access: Access) => `${who} reads ${entryText(access)}`,
  written: (who: ProcessId, access: Access) => `${who} has written ${entryText(access)}`,
  synced: (who: ProcessId, { server }: { readonly server: ProcessId }) => `${who} has synced ${server}`,
  ...ensembleSteps,
};

export type Message = EventsOf<typeof messages>;
export type Of<Type extends Message['type']> = Extract<Message, { type: Type }> & WithReading;
export const { send, step, stepAt, stepsIn, lastStep, payloadAt } = vocabularyOf(messages, steps);
