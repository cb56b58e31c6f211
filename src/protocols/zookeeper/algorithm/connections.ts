/** A server's side of its connections: replies, watches and notifications. None of this is replicated (§4.4). */

import type { Member } from '../../raft/algorithm/embedded.ts';
import { andThen, type Effect, type ProcessId, type Reaction } from '../../toolkit.ts';
import { type Answer, type CloseReason, type Query, type Reply, type Stamp, send } from './messages.ts';
import type { Input, Settings } from './options.ts';
import { dataOf, hasExpired, hasNode, nodeName, type Transaction, type Tree, type Update } from './tree.ts';

export interface Server extends Settings {
  readonly optionsByProcess: Input['optionsByProcess'];
  readonly member: Member;
  readonly tree: Tree;
  /** At most one for each client. */
  readonly connections: readonly Connection[];
}

export interface Connection {
  readonly id: number;
  readonly client: ProcessId;
  /** null while it is being opened. */
  readonly session: number | null;
  /** The latest request, and the latest reply in case it is lost. */
  readonly xid: number;
  readonly reply: Reply | null;
  readonly watched: string | null;
  /** A sync waits until the server has applied the log up to this index. */
  readonly syncIndex: number | null;
}

type Next = Reaction<Server>;

/** Reads come from the local copy, however old it is. */
export function answerQuery(state: Server, connection: Connection, query: Query): Next {
  const { tree } = state;
  if (query.type === 'getChildren') return reply(state, connection, { type: 'children', nodes: tree.queue });
  if (query.type === 'getData')
    return reply(state, connection, { type: 'read', key: query.key, ...dataOf(tree, query.key) });
  const { node } = query;
  if (!hasNode(tree, node)) return reply(state, connection, { type: 'missing', node });
  return reply(state, { ...connection, watched: node }, { type: 'watching', node });
}

/** Tells a client what concerns it of a transaction that has just been applied. */
export function inform(state: Server, connection: Connection, txn: Transaction): Next {
  const { tree } = state;
  const { client, session, watched, xid } = connection;
  // The client hears of an expiry only when it reconnects.
  if (hasExpired(tree, client, session)) return [withoutConnection(state, connection), []];
  if (watched !== null && !hasNode(tree, watched)) {
    // A watch fires once (§2.1).
    const cleared = { ...connection, watched: null };
    const notified: Next = [withConnection(state, cleared), [notify(state, connection, watched)]];
    return andThen(notified, (next) => inform(next, cleared, txn));
  }
  if (txn.type === 'closeSession' || txn.client !== client || txn.xid !== xid) return [state, []];
  if (txn.type !== 'createSession') return reply(state, connection, resultOf(tree, txn));
  return session === null ? accept(state, connection, tree.zxid) : [state, []];
}

function resultOf(tree: Tree, update: Update): Answer {
  if (update.type === 'create') return { type: 'created', node: nodeName(tree.sequence) };
  if (update.type === 'delete') return { type: 'deleted', node: update.node };
  if (update.type === 'setData') return { type: 'written', key: update.key, ...dataOf(tree, update.key) };
  return { type: 'synced' };
}

export function reply(state: Server, connection: Connection, answer: Answer): Next {
  const payload = { ...stamp(state, connection), xid: connection.xid, answer };
  return [withConnection(state, { ...connection, reply: payload }), [send(connection.client, 'Reply', payload)]];
}

export function notify(state: Server, connection: Connection, node: string): Effect {
  return send(connection.client, 'Notify', { ...stamp(state, connection), node });
}

export function accept(state: Server, connection: Connection, session: number): Next {
  const connected = send(connection.client, 'Connected', { ...stamp(state, connection), session });
  return [withConnection(state, { ...connection, session }), [connected]];
}

export function close(state: Server, connection: Pick<Connection, 'client' | 'id'>, reason: CloseReason): Next {
  return [
    withoutConnection(state, connection),
    [send(connection.client, 'Close', { ...stamp(state, connection), reason })],
  ];
}

function withoutConnection(state: Server, { client, id }: Pick<Connection, 'client' | 'id'>): Server {
  return { ...state, connections: state.connections.filter((one) => one.client !== client || one.id !== id) };
}

export function stamp({ tree }: Server, { id }: Pick<Connection, 'id'>): Stamp {
  return { connection: id, zxid: tree.zxid };
}

export function connectionOf({ connections }: Server, client: ProcessId): Connection | undefined {
  return connections.find((one) => one.client === client);
}

export function withConnection(state: Server, connection: Connection): Server {
  const others = state.connections.filter(({ client }) => client !== connection.client);
  return { ...state, connections: [...others, connection] };
}
