/** The client library: it caches the chunk's locations, pushes data, asks the primary, and retries (§3.1). */
import type { OperationInput, ProcessId, Reaction } from '../../toolkit.ts';
import { step as anyStep, chart, invoke, present, Queue, respond, startTimer } from '../../toolkit.ts';
import { type FileRecord, sift } from './chunk.ts';
import { type GfsEvent, type Locations, type Of, send, step } from './messages.ts';
import { type GfsInput, masterOf, type Settings } from './options.ts';

/** After so many attempts at steps 3 to 7, a client starts again at step 1. The paper gives no number. */
const ATTEMPTS_PER_LOOKUP = 3;

export interface Client extends Settings {
  readonly master: ProcessId;
  readonly queue: Queue<OperationInput>;
  readonly current: OperationInput | null;
  /** The record to append; null for a read. */
  readonly record: FileRecord | null;
  /** On disk, so that no record id is used twice. */
  readonly request: number;
  readonly attempt: number;
  /** The master's last answer. An attempt that is under way goes on with it after it has expired. */
  readonly cache: (Locations & { readonly request: number }) | null;
  readonly isCacheValid: boolean;
  readonly awaited: readonly ProcessId[];
}

type Next = Reaction<Client>;
type Ask = { readonly type: 'ask'; readonly operation: OperationInput };

function create({ id, processes, options, rules }: GfsInput): Client {
  return {
    id,
    options,
    rules,
    master: masterOf(processes),
    queue: Queue.empty(),
    current: null,
    record: null,
    request: 0,
    attempt: 0,
    cache: null,
    isCacheValid: false,
    awaited: [],
  };
}

function begin(state: Client): Next {
  const current = present(state.queue.first, 'operation');
  const request = state.request + 1;
  const record =
    String(current.op) === 'record-append' ? { client: state.id, request, text: String(current.args?.text) } : null;
  return [
    { ...state, queue: state.queue.rest(), current, record, request, attempt: 1 },
    [invoke(current), step('begin', { request, record })],
  ];
}

/** Step 1. */
function locate(state: Client): Next {
  const { master, request, attempt, record } = state;
  return [{ ...state, awaited: [master] }, [send(master, 'Locate', { request, attempt, toAppend: record !== null })]];
}

/** As in figure 2, data goes to a secondary first, and then to the primary, which heads the list. */
export function chainOf({ replicas }: Locations): readonly ProcessId[] {
  return [...replicas.slice(0, 2).reverse(), ...replicas.slice(2)];
}

/** Step 3. */
function push(state: Client): Next {
  const cache = present(state.cache, 'locations');
  const chain = chainOf(cache);
  return [
    { ...state, awaited: cache.replicas },
    [send(present(chain[0], 'replica'), 'Push', { record: present(state.record, 'record'), chain })],
  ];
}

/** Step 4. */
function append(state: Client): Next {
  const { primary, version } = present(state.cache, 'locations');
  const to = present(primary, 'primary');
  return [
    { ...state, awaited: [to] },
    [send(to, 'Append', { record: present(state.record, 'record'), attempt: state.attempt, version })],
  ];
}

/** The first attempt goes to the nearest replica, and each further one to the next. */
function read(state: Client): Next {
  const { request, attempt, current } = state;
  const { replicas, version } = present(state.cache, 'locations');
  const nearest = Math.max(0, replicas.indexOf(String(current?.args?.nearest)));
  const to = present(replicas[(nearest + attempt - 1) % replicas.length], 'replica');
  return [{ ...state, awaited: [to] }, [send(to, 'Read', { request, attempt, version })]];
}

function retry(state: Client, isCacheValid: boolean, silent: readonly ProcessId[]): Next {
  const { request } = state;
  if (state.attempt >= state.options.maxTries)
    return [{ ...state, isCacheValid, current: null }, [anyStep('give-up', { request })]];
  const attempt = state.attempt + 1;
  return [{ ...state, isCacheValid, attempt }, [step('retry', { request, attempt, silent })]];
}

function retryAfterError(state: Client, { payload: { reason } }: Of<'Failed'>): Next {
  const isPrimaryRight = reason === 'error' || reason === 'no data';
  return retry(state, state.isCacheValid && isPrimaryRight && state.attempt % ATTEMPTS_PER_LOOKUP !== 0, []);
}

function finishAppend(state: Client, { payload: { offset } }: Of<'Appended'>): Next {
  return [
    { ...state, current: null },
    [step('appended', { record: present(state.record, 'record'), offset }), respond(offset)],
  ];
}

function finishRead(state: Client, { from, payload }: Of<'Records'>): Next {
  const isCached = state.cache?.request !== state.request || !state.cache.replicas.includes(from);
  return [
    { ...state, current: null },
    [
      step('read', { ...payload, server: from, isCached }),
      respond(sift(payload.slots).records.map(({ text }) => text)),
    ],
  ];
}

const after = { requestTimeout: { target: 'idle', actions: 'retryAfterTimeout' } } as const;
/** A success counts even if it answers an earlier attempt. */
const answers = {
  Appended: { guard: 'isCurrent', target: 'idle', actions: 'finishAppend' },
  Records: { guard: 'isCurrent', target: 'idle', actions: 'finishRead' },
  Failed: { guard: 'isThisAttempt', target: 'idle', actions: 'retryAfterError' },
} as const;

export const client = chart<Client, GfsEvent | Ask | { readonly type: 'cacheTimeout' }>(create)({
  id: 'client',
  delays: { requestTimeout: (state) => state.options.requestTimeout },
  guards: {
    isUnfinished: (state) => state.current !== null,
    hasQueue: (state) => state.queue.length > 0,
    canRead: (state) => state.isCacheValid && state.record === null,
    knowsPrimary: (state) => state.isCacheValid && state.cache?.primary != null,
    allHaveData: (state) => state.awaited.length === 0,
    isCurrent: (state, { payload }: Of<'Locations' | 'Pushed' | 'Appended' | 'Records'>) =>
      payload.request === state.request,
    isThisAttempt: (state, { payload }: Of<'Failed'>) =>
      payload.request === state.request && payload.attempt === state.attempt,
  },
  actions: {
    begin,
    locate,
    push,
    append,
    read,
    retryAfterError,
    finishAppend,
    finishRead,
    retryAfterTimeout: (state) => retry(state, false, state.awaited),
    enqueue: (state, { operation }: Ask) => [{ ...state, queue: state.queue.push(operation) }, []],
    fillCache: (state, { payload }: Of<'Locations'>) => [
      { ...state, cache: payload, isCacheValid: true },
      [startTimer('cacheTimeout', state.options.cacheTimeout)],
    ],
    expireCache: (state) => [{ ...state, isCacheValid: false }, []],
    countPushed: (state, { from }: Of<'Pushed'>) => [
      { ...state, awaited: state.awaited.filter((id) => id !== from) },
      [],
    ],
  },
  initial: 'idle',
  on: { ask: { actions: 'enqueue' }, cacheTimeout: { actions: 'expireCache' } },
  states: {
    idle: {
      always: [
        { guard: 'isUnfinished', target: 'starting' },
        { guard: 'hasQueue', target: 'starting', actions: 'begin' },
      ],
    },
    starting: {
      always: [
        { guard: 'canRead', target: 'reading', actions: 'read' },
        { guard: 'knowsPrimary', target: 'pushing', actions: 'push' },
        { target: 'locating', actions: 'locate' },
      ],
    },
    locating: {
      after,
      on: { ...answers, Locations: { guard: 'isCurrent', target: 'starting', actions: 'fillCache' } },
    },
    pushing: {
      after,
      always: { guard: 'allHaveData', target: 'appending', actions: 'append' },
      on: { ...answers, Pushed: { guard: 'isCurrent', actions: 'countPushed' } },
    },
    appending: { after, on: answers },
    reading: { after, on: answers },
  },
});
