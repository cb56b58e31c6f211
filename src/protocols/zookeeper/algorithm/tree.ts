/** The replicated state: sessions, the lock's nodes, and nodes with data (Hunt et al. 2010, §2.1). */
import { PersistentMap, type ProcessId, unreachable } from '../../toolkit.ts';

/** Ephemeral and sequential. The session and `guid` together identify one request for the lock. */
export type LockNode = {
  readonly name: string;
  readonly client: ProcessId;
  readonly session: number;
  readonly guid: number;
};

/** `id` is the zxid that opened it, and `xid` the number of its latest update. */
export type Session = { readonly id: number; readonly client: ProcessId; readonly xid: number };
/** `version` counts the writes to the node. */
export type Data = { readonly value: string | null; readonly version: number };

export interface Tree {
  /** The id of the latest transaction. */
  readonly zxid: number;
  readonly sessions: readonly Session[];
  /** The lock's children, the lowest first. */
  readonly queue: readonly LockNode[];
  readonly sequence: number;
  readonly data: PersistentMap<Data>;
}

export type Update =
  | { readonly type: 'create'; readonly guid: number }
  | { readonly type: 'delete'; readonly node: string }
  | { readonly type: 'setData'; readonly key: string; readonly value: string }
  | { readonly type: 'sync' };

export type Transaction = { readonly client: ProcessId } & (
  | { readonly type: 'createSession'; readonly xid: number }
  | { readonly type: 'closeSession'; readonly session: number }
  | (Update & { readonly session: number; readonly xid: number })
);

export const EMPTY_TREE: Tree = { zxid: 0, sessions: [], queue: [], sequence: 0, data: PersistentMap.empty() };

/** Returns the same tree if it rejects the transaction. */
export function apply(before: Tree, txn: Transaction): Tree {
  const tree = { ...before, zxid: before.zxid + 1 };
  const { zxid, sessions, queue } = tree;
  if (txn.type === 'createSession')
    return { ...tree, sessions: [...sessions, { id: zxid, client: txn.client, xid: txn.xid }] };
  const session = sessionOf(tree, txn.client, txn.session);
  if (session === undefined) return before;
  const others = sessions.filter((one) => one !== session);
  // Ephemeral nodes end with their session (§2.1).
  if (txn.type === 'closeSession')
    return { ...tree, sessions: others, queue: queue.filter((node) => node.session !== session.id) };
  // FIFO client order (§2.3): an update that was duplicated or overtaken has no effect.
  if (txn.xid <= session.xid) return before;
  return update({ ...tree, sessions: [...others, { ...session, xid: txn.xid }] }, session, txn);
}

function update(tree: Tree, { id: session, client }: Session, call: Update): Tree {
  switch (call.type) {
    case 'create': {
      const sequence = tree.sequence + 1;
      const node = { name: nodeName(sequence), client, session, guid: call.guid };
      return { ...tree, sequence, queue: [...tree.queue, node] };
    }
    case 'delete':
      return { ...tree, queue: tree.queue.filter(({ name }) => name !== call.node) };
    case 'setData': {
      const data = { value: call.value, version: dataOf(tree, call.key).version + 1 };
      return { ...tree, data: tree.data.set(call.key, data) };
    }
    // The null transaction of §4.4.
    case 'sync':
      return tree;
    default:
      return unreachable(call);
  }
}

export function sessionOf({ sessions }: Tree, client: ProcessId, id: number | null): Session | undefined {
  return sessions.find((one) => one.id === id && one.client === client);
}

export function hasExpired(tree: Tree, client: ProcessId, session: number | null): boolean {
  return session !== null && session <= tree.zxid && sessionOf(tree, client, session) === undefined;
}

export function hasNode({ queue }: Tree, node: string): boolean {
  return queue.some(({ name }) => name === node);
}

export function dataOf({ data }: Tree, key: string): Data {
  return data.get(key) ?? { value: null, version: 0 };
}

export function nodeName(sequence: number): string {
  return `lock-${sequence}`;
}
