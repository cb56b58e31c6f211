/**
 * A client is the paper's web server (Nishtala et al. 2013, figure 1).
 * It reads with a get, and after a miss with a query and a set. It writes with an update and then a delete.
 */
import type { OperationInput, Reaction } from '../../toolkit.ts';
import { chart, invoke, step as kernelStep, present, Queue, respond, rulesOver } from '../../toolkit.ts';
import { CACHE, DATABASE } from './cast.ts';
import { type CacheEvent, type Of, send, step, type Value } from './messages.ts';
import { type CacheInput, PAPER, type Settings } from './options.ts';

export interface Client extends Settings {
  readonly queue: Queue<OperationInput>;
  /** Numbers the operations. It is durable, so that an answer from before a crash is ignored. */
  readonly request: number;
  readonly key: string;
  /** The value to write. */
  readonly value: Value;
  readonly gets: number;
  readonly databaseTries: number;
  /** Whether the cache has answered this read with a miss. */
  readonly hasMissed: boolean;
  readonly token: string | null;
}

type Ask = { readonly type: 'ask'; readonly operation: OperationInput };
type Answer = { readonly payload: { readonly request: number } };

const NEW_OPERATION = { gets: 0, databaseTries: 0, hasMissed: false, token: null };

function create({ options, rules }: CacheInput): Client {
  return { options, rules, queue: Queue.empty(), request: 0, key: '', value: null, ...NEW_OPERATION };
}

function begin(state: Client): Reaction<Client> {
  const operation = present(state.queue.first, 'operation');
  const { key, value = null } = operation;
  return [
    { ...state, ...NEW_OPERATION, queue: state.queue.rest(), request: state.request + 1, key, value },
    [invoke(operation)],
  ];
}

function get(state: Client): Reaction<Client> {
  const { key, request } = state;
  return [{ ...state, gets: state.gets + 1 }, [send(CACHE, 'Get', { key, request })]];
}

function handleHit(state: Client, { payload: { key, value } }: Of<'Hit'>): Reaction<Client> {
  return [state, [step('hit', { key, value }), respond(value)]];
}

function handleMiss(state: Client, { payload: { key, token } }: Of<'Miss'>): Reaction<Client> {
  return [{ ...state, hasMissed: true, token }, [step('miss', { key, token })]];
}

function query(state: Client): Reaction<Client> {
  const { key, request } = state;
  return [{ ...state, databaseTries: state.databaseTries + 1 }, [send(DATABASE, 'Query', { key, request })]];
}

/** §3.1: a reader whose get has failed does not fill the cache. */
function handleRow(state: Client, { payload: { key, value } }: Of<'Row'>): Reaction<Client> {
  const { hasMissed: fills, token } = state;
  const set = fills ? [send(CACHE, 'Set', { key, value, token })] : [];
  return [state, [step('fetch', { key, value, fills }), ...set, respond(value)]];
}

function update(state: Client): Reaction<Client> {
  const { key, value, request } = state;
  return [{ ...state, databaseTries: state.databaseTries + 1 }, [send(DATABASE, 'Update', { key, value, request })]];
}

const rule = rulesOver(({ rules }: Client) => rules, {});

export const commitsFirst = rule('commits-first', {
  says: 'It writes to the database first, and tells the cache afterwards.',
  source: `${PAPER}, §2, figure 1`,
  is: 'true',
});

export const writerDeletes = rule('writer-deletes', {
  says: 'After the write it deletes the cached value, instead of setting the new one.',
  source: `${PAPER}, §2`,
  is: 'true',
});

function invalidate(state: Client): Reaction<Client> {
  const { key, value, request } = state;
  const sets = commitsFirst(state) && !writerDeletes(state);
  return [state, [sets ? send(CACHE, 'Overwrite', { key, value, request }) : send(CACHE, 'Delete', { key, request })]];
}

function deletesFirst(state: Client): boolean {
  return !commitsFirst(state);
}

function isAnswer(state: Client, { payload }: Answer): boolean {
  return payload.request === state.request;
}

export const client = chart<Client, CacheEvent | Ask>(create)({
  id: 'client',
  delays: { requestTimeout: (state) => state.options.requestTimeout, retryDelay: (state) => state.options.retryDelay },
  guards: {
    isAnswer,
    deletesFirst,
    hasRead: (state) => state.queue.first?.op === 'read',
    hasWrite: (state) => state.queue.first?.op === 'write',
    hasWriteAndDeletesFirst: (state) => state.queue.first?.op === 'write' && deletesFirst(state),
    isAnswerAndDeletesFirst: (state, event: Answer) => isAnswer(state, event) && deletesFirst(state),
    mayGetAgain: (state) => state.gets < state.options.maxTries,
    mayRetry: (state) => state.databaseTries < state.options.maxTries,
  },
  actions: {
    begin,
    get,
    handleHit,
    handleMiss,
    query,
    handleRow,
    update,
    invalidate,
    enqueue: (state, { operation }: Ask) => [{ ...state, queue: state.queue.push(operation) }, []],
    finishWrite: (state) => [state, [respond(null)]],
    skipGet: (state) => [state, [step('bypass', { key: state.key, after: 'get' })]],
    skipWait: (state) => [state, [step('bypass', { key: state.key, after: 'wait' })]],
    skipAck: (state) => [state, [step('bypass', { key: state.key, after: 'write' })]],
    retry: (state) => [state, [step('retry', { key: state.key })]],
    giveUp: (state) => [state, [kernelStep('give-up', { request: state.request })]],
  },
  initial: 'idle',
  on: { ask: { actions: 'enqueue' } },
  states: {
    idle: {
      always: [
        { guard: 'hasRead', target: 'getting', actions: 'begin' },
        { guard: 'hasWriteAndDeletesFirst', target: 'invalidating', actions: 'begin' },
        { guard: 'hasWrite', target: 'updating', actions: 'begin' },
      ],
    },
    getting: {
      entry: 'get',
      after: { requestTimeout: { target: 'querying', actions: 'skipGet' } },
      on: {
        Hit: { guard: 'isAnswer', target: 'idle', actions: 'handleHit' },
        Miss: { guard: 'isAnswer', target: 'querying', actions: 'handleMiss' },
        Wait: { guard: 'isAnswer', target: 'waiting' },
      },
    },
    waiting: {
      after: {
        retryDelay: [
          { guard: 'mayGetAgain', target: 'getting' },
          { target: 'querying', actions: 'skipWait' },
        ],
      },
    },
    querying: {
      entry: 'query',
      after: {
        requestTimeout: [
          { guard: 'mayRetry', target: 'querying', reenter: true, actions: 'retry' },
          { target: 'idle', actions: 'giveUp' },
        ],
      },
      on: { Row: { guard: 'isAnswer', target: 'idle', actions: 'handleRow' } },
    },
    updating: {
      entry: 'update',
      after: {
        requestTimeout: [
          { guard: 'mayRetry', target: 'updating', reenter: true, actions: 'retry' },
          { target: 'idle', actions: 'giveUp' },
        ],
      },
      on: {
        Committed: [
          { guard: 'isAnswerAndDeletesFirst', target: 'idle', actions: 'finishWrite' },
          { guard: 'isAnswer', target: 'invalidating' },
        ],
      },
    },
    invalidating: {
      entry: 'invalidate',
      after: {
        requestTimeout: [
          { guard: 'deletesFirst', target: 'updating', actions: 'skipAck' },
          { target: 'idle', actions: ['skipAck', 'finishWrite'] },
        ],
      },
      on: {
        Ack: [
          { guard: 'isAnswerAndDeletesFirst', target: 'updating' },
          { guard: 'isAnswer', target: 'idle', actions: 'finishWrite' },
        ],
      },
    },
  },
});
