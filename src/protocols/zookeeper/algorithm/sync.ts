/**
 * A sync waits for all that the leader has proposed (`Leader.processSync`). It asks no majority, so a leader that has
 * been replaced can answer it (ZooKeeper Internals, Consistency Guarantees). The client repeats an unanswered one.
 */

import { isInCharge, raftOf } from '../../raft/algorithm/embedded.ts';
import { uncommitted } from '../../raft/algorithm/record-log.ts';
import { andThen, type Reaction } from '../../toolkit.ts';
import { connectionOf, reply, type Server, withConnection } from './connections.ts';
import { type Of, type SyncRef, send } from './messages.ts';

export function startSync(state: Server, sync: SyncRef): Reaction<Server> {
  const { leader } = raftOf(state.member);
  if (isInCharge(state.member)) return awaitIndex(state, sync, lastProposed(state));
  return [state, leader === null || leader === state.id ? [] : [send(leader, 'Sync', sync)]];
}

export function answerSync(state: Server, { from, payload }: Of<'Sync'>): Reaction<Server> {
  const index = lastProposed(state);
  return [state, isInCharge(state.member) ? [send(from, 'SyncReply', { ...payload, index })] : []];
}

function lastProposed({ member }: Server): number {
  return uncommitted(member).at(-1)?.index ?? raftOf(member).lastApplied;
}

/** Any answer to this sync will do, so the lowest index counts. */
export function awaitIndex(state: Server, sync: SyncRef, index: number): Reaction<Server> {
  const connection = connectionOf(state, sync.client);
  if (connection?.id !== sync.connection || connection.xid !== sync.xid || connection.reply?.xid === sync.xid)
    return [state, []];
  const syncIndex = Math.min(index, connection.syncIndex ?? index);
  return finishSyncs(withConnection(state, { ...connection, syncIndex }));
}

export function finishSyncs(state: Server): Reaction<Server> {
  const { lastApplied } = raftOf(state.member);
  const due = state.connections.filter(({ syncIndex }) => syncIndex !== null && syncIndex <= lastApplied);
  return andThen(
    [state, []],
    due.map((one) => (next: Server) => reply(next, { ...one, syncIndex: null }, { type: 'synced' })),
  );
}
