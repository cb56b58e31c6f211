/** A client runs one operation at a time. After each change of server it goes on from `idle`. */
import { andThen, chart, invoke, type OperationInput, present, Queue, respond } from '../../toolkit.ts';
import { acquire, createNode, isLowest, learnNode, listNodes, looksAgain, release, watchNode } from './lock.ts';
import { type Of, step } from './messages.ts';
import type { Input } from './options.ts';
import {
  type Client,
  connect,
  disconnect,
  enterSession,
  hear,
  isCurrent,
  isLock,
  type Next,
  NO_LOCK,
  request,
  thirdOfTimeout,
  transmit,
} from './session.ts';

type Ask = { readonly type: 'ask'; readonly operation: OperationInput };
type ClientEvent =
  | Of<'Connected' | 'Close' | 'Reply' | 'Notify' | 'Pong'>
  | Ask
  | { readonly type: 'ping' }
  | { readonly type: 'silence' };

function create({ id, options, rules, processes: servers }: Input): Client {
  const server = present(servers[Math.min(options.server, servers.length) - 1], 'server');
  const unconnected = { connection: null, session: null, zxid: 0, xid: 0, pending: null };
  return { id, options, rules, servers, server, ...unconnected, backlog: Queue.empty(), operation: null, ...NO_LOCK };
}

function begin(state: Client): Next {
  const operation = state.backlog.first;
  if (operation === undefined || state.operation !== null) return [state, []];
  return [{ ...state, operation, backlog: state.backlog.rest() }, [invoke(operation)]];
}

function sendOperation(state: Client): Next {
  const { op, key, value = '' } = present(state.operation, 'operation');
  if (op === 'read') return request(state, { type: 'getData', key });
  return request(state, op === 'write' ? { type: 'setData', key, value } : { type: 'sync', asksLeader: true });
}

/** A holder goes on with its operations, up to its next `lock`. */
function hasWorkUnderLock({ operation, backlog: { first }, owed }: Client): boolean {
  return operation !== null || (first !== undefined && !isLock(first) && owed !== 0);
}

function workUnderLock(state: Client): Next {
  if (state.pending !== null || !hasWorkUnderLock(state)) return [state, []];
  return andThen(begin({ ...state, owed: state.owed === null ? null : state.owed - 1 }), sendOperation);
}

function finish(state: Client, { from: server, payload: { answer } }: Of<'Reply'>): Next {
  const next = { ...state, operation: null };
  if (!('key' in answer)) return [next, [step('synced', { server }), respond(null)]];
  const { type, ...entry } = answer;
  return [
    next,
    [step(type, { ...entry, server, session: state.session }), respond(type === 'read' ? entry.value : null)],
  ];
}

function isAnswer(state: Client, reply: Of<'Reply'>): boolean {
  return isCurrent(state, reply) && state.pending !== null && reply.payload.xid === state.xid;
}

function isWatched(state: Client, event: Of<'Notify'>): boolean {
  return isCurrent(state, event) && event.payload.node === state.watched;
}

export const client = chart<Client, ClientEvent>(create)({
  id: 'client',
  delays: {
    connectTimeout: thirdOfTimeout,
    backoff: (state) => Math.floor(state.options.sessionTimeout / 20),
    holdTime: (state) => state.options.holdTime,
  },
  guards: {
    isCurrent,
    isAnswer,
    isWatched,
    hasWork: (state) => state.operation !== null || state.backlog.length > 0,
    isDone: (state) => state.owed !== null && state.operation === null,
    hasNode: (state) => state.node !== null,
    wasReleasing: (state) => state.pending?.type === 'delete',
    wantsLock: (state) => isLock(state.operation ?? state.backlog.first ?? null),
    isLowest: (state, reply: Of<'Reply'>) => isAnswer(state, reply) && isLowest(state, reply) === true,
    isQueued: (state, reply: Of<'Reply'>) => isAnswer(state, reply) && isLowest(state, reply) === false,
    createFailed: (state, reply: Of<'Reply'>) => isAnswer(state, reply) && state.node === null,
    isGone: (state, reply: Of<'Reply'>) => isAnswer(state, reply) && reply.payload.answer.type === 'missing',
    skipsCheck: (state, event: Of<'Notify'>) => isWatched(state, event) && !looksAgain(state),
    hasExpired: (state, event: Of<'Close'>) => isCurrent(state, event) && event.payload.reason === 'session expired',
  },
  actions: {
    begin,
    connect,
    enterSession,
    hear,
    transmit,
    sendOperation,
    finish,
    createNode,
    listNodes,
    watchNode,
    acquire,
    release,
    workUnderLock,
    endHoldTime: (state) => [{ ...state, owed: state.backlog.length }, []],
    enqueue: (state, { operation }: Ask) => [{ ...state, backlog: state.backlog.push(operation) }, []],
    takeReply: (state, reply: Of<'Reply'>) =>
      andThen(hear({ ...state, pending: null }, reply), (next) => learnNode(next, reply)),
    wake: (state, { payload: { node } }: Of<'Notify'>) => [state, [step('wake', { node })]],
    forgetNode: (state) => [{ ...state, ...NO_LOCK }, []],
    leave: (state, { payload }: Of<'Close'>) => disconnect(state, payload.reason),
    leaveSilent: (state) => disconnect(state, 'silence'),
    tryNext: (state) => disconnect(state, 'no answer'),
  },
  initial: 'closed',
  on: {
    ask: { actions: 'enqueue' },
    ping: { actions: 'transmit' },
    Pong: { guard: 'isCurrent', actions: 'hear' },
    silence: { target: '.connecting', actions: 'leaveSilent' },
    Close: [
      { guard: 'hasExpired', target: '.closed', actions: 'leave' },
      { guard: 'isCurrent', target: '.disconnected', actions: 'leave' },
    ],
  },
  states: {
    closed: { always: { guard: 'hasWork', target: 'connecting', actions: 'begin' } },
    connecting: {
      entry: 'connect',
      after: { connectTimeout: { target: 'connecting', reenter: true, actions: 'tryNext' } },
      on: { Connected: { guard: 'isCurrent', target: 'idle', actions: ['enterSession', 'hear'] } },
    },
    disconnected: { after: { backoff: 'connecting' } },
    idle: {
      always: [
        { guard: 'wasReleasing', target: 'releasing' },
        { guard: 'hasNode', target: 'listing' },
        { guard: 'wantsLock', target: 'creating', actions: 'begin' },
        { guard: 'hasWork', target: 'asking', actions: 'begin' },
      ],
    },
    asking: {
      entry: 'sendOperation',
      on: { Reply: { guard: 'isAnswer', target: 'idle', actions: ['takeReply', 'finish'] } },
    },
    creating: { entry: 'createNode', on: { Reply: { guard: 'isAnswer', target: 'listing', actions: 'takeReply' } } },
    listing: {
      entry: 'listNodes',
      on: {
        Reply: [
          { guard: 'isLowest', target: 'holding', actions: 'takeReply' },
          { guard: 'isQueued', target: 'waiting', actions: ['takeReply', 'watchNode'] },
          { guard: 'createFailed', target: 'creating', actions: ['takeReply', 'forgetNode'] },
        ],
      },
    },
    waiting: {
      on: {
        Reply: [
          { guard: 'isGone', target: 'listing', actions: 'takeReply' },
          { guard: 'isAnswer', actions: 'takeReply' },
        ],
        Notify: [
          { guard: 'skipsCheck', target: 'holding', actions: ['hear', 'wake'] },
          { guard: 'isWatched', target: 'listing', actions: ['hear', 'wake'] },
        ],
      },
    },
    holding: {
      entry: ['acquire', 'workUnderLock'],
      always: { guard: 'isDone', target: 'releasing' },
      after: { holdTime: { actions: 'endHoldTime' } },
      on: {
        ask: { actions: ['enqueue', 'workUnderLock'] },
        Reply: { guard: 'isAnswer', actions: ['takeReply', 'finish', 'workUnderLock'] },
      },
    },
    releasing: {
      entry: 'release',
      on: { Reply: { guard: 'isAnswer', target: 'idle', actions: ['takeReply', 'forgetNode'] } },
    },
  },
});
