/** The client library: one session, which heartbeats keep alive and which moves between servers (§4.4). */
import type { Effect, Micros, OperationInput, ProcessId, Queue, Reaction } from '../../toolkit.ts';
import { cancelTimer, MS, nextServer, rulesOver, startTimer } from '../../toolkit.ts';
import { type Call, type Disconnection, type Of, type Stamp, send, step } from './messages.ts';
import { PAPER, type Settings } from './options.ts';

export interface Client extends Settings {
  readonly servers: readonly ProcessId[];
  readonly server: ProcessId;
  readonly connection: number | null;
  readonly session: number | null;
  /** The latest transaction that this session has seen. */
  readonly zxid: number;
  /** Counts requests. It survives a crash, so that no two connections have the same number. */
  readonly xid: number;
  readonly pending: Call | null;
  readonly backlog: Queue<OperationInput>;
  /** A `lock` is answered when the client gets the lock. */
  readonly operation: OperationInput | null;
  /** The lock recipe: null until a create is sent, until its node is known, and while no node is watched. */
  readonly guid: number | null;
  readonly node: string | null;
  readonly watched: string | null;
  /** Null until the hold time is over. Then the number of queued operations that were asked for before that. */
  readonly owed: number | null;
}

export type Next = Reaction<Client>;
export type Stamped = { readonly payload: Stamp };

export const NO_LOCK = { guid: null, node: null, watched: null, owed: null } as const;

/** Keeps a changed rule from flooding the network. */
const MIN_PING_INTERVAL = 10 * MS;

export const rule = rulesOver(({ rules }: Client) => rules, {
  timeout: ['time', 'the session timeout', ({ options }) => options.sessionTimeout],
  mine: ['text', 'the client’s own node'],
  lowest: ['text', 'the node with the lowest number'],
});

export const pingInterval = rule('ping-interval', {
  says: 'A client that has sent nothing for this long sends a heartbeat.',
  source: `${PAPER}, §4.4`,
  facts: ['timeout'],
  gives: 'time',
  is: 'timeout / 3',
});

export function thirdOfTimeout({ options }: Client): Micros {
  return Math.floor(options.sessionTimeout / 3);
}

export function connect(state: Client): Next {
  const { server, session, zxid } = state;
  const xid = state.xid + 1;
  return [{ ...state, xid, connection: xid }, [send(server, 'Connect', { connection: xid, session, zxid })]];
}

export function enterSession(state: Client, { from, payload: { session, zxid } }: Of<'Connected'>): Next {
  const steps =
    state.session === null ? [] : [step('reconnect', { server: from, lag: Math.max(0, state.zxid - zxid) })];
  return [{ ...state, session }, [...steps, pingLater(state)]];
}

export function isCurrent(state: Client, { payload }: Stamped): boolean {
  return payload.connection === state.connection;
}

/** After two thirds of the timeout without a word from its server, the client tries another. */
export function hear(state: Client, { payload }: Stamped): Next {
  return [{ ...state, zxid: Math.max(state.zxid, payload.zxid) }, [startTimer('silence', 2 * thirdOfTimeout(state))]];
}

export function request(state: Client, call: Call): Next {
  return transmit({ ...state, xid: state.xid + 1, pending: call });
}

/** Sends the unanswered request, which TCP would repeat, or else a heartbeat. */
export function transmit(state: Client): Next {
  const { server, connection, xid, pending, watched } = state;
  if (connection === null) return [state, []];
  const sent =
    pending === null
      ? send(server, 'Ping', { connection, watched })
      : send(server, 'Request', { connection, xid, call: pending });
  return [state, [sent, pingLater(state)]];
}

function pingLater(state: Client): Effect {
  return startTimer('ping', Math.max(MIN_PING_INTERVAL, pingInterval(state)));
}

/** A client learns only from a server that its session has expired. */
export function disconnect(state: Client, reason: Disconnection['reason']): Next {
  const { server, servers } = state;
  const effects = [
    step('disconnect', { server, reason, wasHolder: isHolder(state) }),
    cancelTimer('ping'),
    cancelTimer('silence'),
  ];
  const left = { ...state, connection: null, watched: null };
  if (reason !== 'session expired') return [{ ...left, server: nextServer(servers, server) }, effects];
  const closed = { ...left, ...NO_LOCK, session: null, zxid: 0, pending: null };
  if (!isHolder(state) || state.operation === null) return [closed, effects];
  // In a new session, the holder's operation would run without the lock.
  return [{ ...closed, operation: null }, [...effects, step('give-up', { op: state.operation.op })]];
}

export function isLock(operation: { readonly op: string } | null): boolean {
  return operation?.op === 'lock';
}

/** It was given the lock, and has neither released it nor heard of an expiry. */
export function isHolder({ node, operation, pending }: Client): boolean {
  return node !== null && !isLock(operation) && pending?.type !== 'delete';
}
