/**
 * A server answers reads and keeps watches by itself. Updates and the ends of sessions go through the leader's log
 * (Hunt et al. 2010, §4.4). Its phases are those of the Raft chart inside it.
 */

import { isInCharge, isLeader, type Member, type MemberStorage, raftOf } from '../../raft/algorithm/embedded.ts';
import { appendRecord, committedBetween, replicate } from '../../raft/algorithm/record-log.ts';
import type { Effect, Reaction, Reducer, WithReading } from '../../toolkit.ts';
import { andThen, cancelTimer, present, rulesOver, startTimer } from '../../toolkit.ts';
import {
  accept,
  answerQuery,
  type Connection,
  close,
  connectionOf,
  inform,
  notify,
  type Server,
  stamp,
  withConnection,
} from './connections.ts';
import { type EnsembleEvent, isServing, joinEnsemble, onEnsembleEvents } from './ensemble.ts';
import { type Of, type SessionRef, send, step } from './messages.ts';
import { type Input, PAPER } from './options.ts';
import { answerSync, awaitIndex, finishSyncs, startSync } from './sync.ts';
import { apply, EMPTY_TREE, hasExpired, hasNode, nodeName, sessionOf, type Transaction, type Tree } from './tree.ts';

type Next = Reaction<Server>;
type Timeout = { readonly type: 'sessionTimeout' } & SessionRef & WithReading;
type ServerEvent =
  Of<'Connect' | 'Request' | 'Ping' | 'Forward' | 'Touch' | 'Sync' | 'SyncReply'> | Timeout | EnsembleEvent;

export const server: Reducer<Server, ServerEvent> = {
  id: 'server',
  start(input: Input<MemberStorage>) {
    const { id, options, optionsByProcess, rules } = input;
    const [member, effects] = joinEnsemble(input);
    return [{ id, options, optionsByProcess, rules, member, tree: EMPTY_TREE, connections: [] }, effects];
  },
  on: {
    Connect: connect,
    Request: onConnection(serve),
    Ping: onConnection(answerPing),
    Forward: (state, event) => propose(state, event.payload.txn, event),
    Touch: (state, { payload }) => [state, renew(state, payload)],
    Sync: answerSync,
    SyncReply: (state, { payload }) => awaitIndex(state, payload, payload.index),
    sessionTimeout: timeOut,
    ...onEnsembleEvents((state: Server, event: EnsembleEvent) => afterRaft(state, replicate(state.member, event))),
  },
};

const rule = rulesOver(({ rules }: Server) => rules, {
  zxid: ['number', 'the server’s latest update (zxid)', ({ tree }) => tree.zxid],
  seen: ['number', 'the latest zxid that the client saw'],
  session: ['number', 'the zxid that opened the session'],
});

export const isUpToDate = rule('up-to-date', {
  says: 'The new server accepts the client only if it has every update that the client has seen.',
  source: `${PAPER}, §4.4`,
  facts: ['zxid', 'seen', 'session'],
  is: 'zxid >= seen',
});

function connect(state: Server, event: Of<'Connect'>): Next {
  const { from: client, payload } = event;
  const { connection: id, session, zxid } = payload;
  if (id <= (connectionOf(state, client)?.id ?? 0)) return [state, []];
  const connection: Connection = { id, client, session, xid: id, reply: null, watched: null, syncIndex: null };
  if (!isServing(state.member)) return close(state, connection, 'no leader');
  if (session === null)
    return submit(withConnection(state, connection), { type: 'createSession', client, xid: id }, event);
  if (!isUpToDate(state, { seen: zxid, session })) return close(state, connection, 'server is behind');
  if (hasExpired(state.tree, client, session)) return close(state, connection, 'session expired');
  return andThen([state, touch(state, { client, session })], (next) => accept(next, connection, session));
}

/** Every message on an open connection keeps its session alive. */
function onConnection<Event extends Of<'Request' | 'Ping'>>(
  rule: (state: Server, connection: Connection, event: Event) => Next,
) {
  return (state: Server, event: Event): Next => {
    const { from: client, payload } = event;
    const connection = connectionOf(state, client);
    if (connection?.id !== payload.connection || connection.session === null)
      return close(state, { client, id: payload.connection }, 'connection reset');
    const [next, effects] = rule(state, connection, event);
    return [next, [...effects, ...touch(state, { client, session: connection.session })]];
  };
}

function serve(state: Server, before: Connection, event: Of<'Request'>): Next {
  const { xid, call } = event.payload;
  const { client, session, reply } = before;
  if (xid < before.xid) return [state, []];
  if (xid === reply?.xid) return [state, [send(client, 'Reply', reply)]];
  const connection = { ...before, xid };
  if (call.type === 'getChildren' || call.type === 'exists' || call.type === 'getData')
    return answerQuery(state, connection, call);
  if ('asksLeader' in call) return startSync(withConnection(state, connection), { client, connection: before.id, xid });
  const txn = { ...call, client, session: present(session, 'session'), xid };
  return submit(withConnection(state, connection), txn, event);
}

/** It repeats a notification that has not arrived, as TCP would. */
function answerPing(state: Server, connection: Connection, { from, payload: { watched } }: Of<'Ping'>): Next {
  if (watched !== null && !hasNode(state.tree, watched)) return [state, [notify(state, connection, watched)]];
  return [state, [send(from, 'Pong', stamp(state, connection))]];
}

function touch(state: Server, session: SessionRef): readonly Effect[] {
  const { leader } = raftOf(state.member);
  return leader === null || leader === state.id ? renew(state, session) : [send(leader, 'Touch', session)];
}

/** Only the leader times sessions (§4.4), each with the timeout that its client asks for. */
function renew(
  { member, tree, options, optionsByProcess }: Server,
  { client, session }: SessionRef,
): readonly Effect[] {
  if (!isInCharge(member) || sessionOf(tree, client, session) === undefined) return [];
  const timeout = optionsByProcess?.[client]?.sessionTimeout ?? options.sessionTimeout;
  return [startTimer('sessionTimeout', timeout, { client, session }, String(session))];
}

function timeOut(state: Server, { client, session, reading }: Timeout): Next {
  const [next, effects] = propose(state, { type: 'closeSession', client, session }, { reading });
  return [next, [step('time-out', { client, session }), ...effects]];
}

function submit(state: Server, txn: Transaction, now: WithReading): Next {
  const { leader } = raftOf(state.member);
  return leader === null || leader === state.id
    ? propose(state, txn, now)
    : [state, [send(leader, 'Forward', { txn })]];
}

function propose(state: Server, txn: Transaction, now: WithReading): Next {
  return isInCharge(state.member) ? afterRaft(state, appendRecord(state.member, txn, now)) : [state, []];
}

function afterRaft(before: Server, [member, effects]: Reaction<Member>): Next {
  const committed = committedBetween<Transaction>(before.member, member);
  const commits = committed.map((entry) => (state: Server) => commit(state, entry.record));
  return andThen<Server>(
    [{ ...before, member }, effects],
    [
      ...commits,
      finishSyncs,
      (state) => [state, isInCharge(member) === isInCharge(before.member) ? [] : resetTimers(state)],
      (state) => (isServing(member) ? [state, []] : closeAll(state)),
    ],
  );
}

/** A new leader gives every session a full timeout. A former leader stops timing them. */
function resetTimers(state: Server): readonly Effect[] {
  return state.tree.sessions.flatMap(({ id, client }) =>
    isInCharge(state.member) ? renew(state, { client, session: id }) : [cancelTimer('sessionTimeout', String(id))],
  );
}

function closeAll(state: Server): Next {
  return andThen(
    [state, []],
    state.connections.map((one) => (next: Server) => close(next, one, 'no leader')),
  );
}

function commit(before: Server, txn: Transaction): Next {
  const state = { ...before, tree: apply(before.tree, txn) };
  if (state.tree === before.tree) return [before, []];
  return andThen(
    [state, isLeader(state.member) ? leaderEffects(state, before.tree, txn) : []],
    state.connections.map((one) => (next: Server) => inform(next, one, txn)),
  );
}

function leaderEffects(state: Server, before: Tree, txn: Transaction): readonly Effect[] {
  const { zxid, sequence } = state.tree;
  if (txn.type === 'createSession') return renew(state, { client: txn.client, session: zxid });
  const detail = { client: txn.client, session: txn.session, zxid };
  if (txn.type === 'create') return [step('create', { ...detail, node: nodeName(sequence) })];
  const nodes = before.queue.map(({ name }) => name).filter((name) => !hasNode(state.tree, name));
  if (txn.type !== 'closeSession') return nodes.map((node) => step('delete', { ...detail, node }));
  return [step('expire', { ...detail, nodes }), cancelTimer('sessionTimeout', String(txn.session))];
}
