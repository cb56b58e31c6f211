/**
 * The browser: it asks for the document, and once that is complete for the resources it names; with HTTP/1.1 one at a
 * time on each connection unless it pipelines, otherwise all at once.
 * The page is loaded when every resource is complete.
 */
import type { Effect, OperationInput, ProcessId, Reaction } from '../../toolkit.ts';
import { cancelTimer, chart, invoke, present, Queue, respond, startTimer } from '../../toolkit.ts';
import { type Data, type Get, type HttpEvent, type Of, send, step, type Version } from './messages.ts';
import type { HttpInput } from './options.ts';
import { EMPTY_BUFFER, type ReceiveBuffer, receive } from './receive-buffer.ts';

/** In timeouts: after so long without any packet the browser gives up the page. */
export const PAGE_TIMEOUT = 8;

export interface Browser extends Pick<HttpInput, 'rules'> {
  readonly server: ProcessId;
  readonly version: Version;
  readonly connections: number;
  readonly pipelines: boolean;
  readonly resources: number;
  readonly timeout: number;
  /** Pages asked for while another one loads. */
  readonly queue: Queue<OperationInput>;
  /** Survives a crash: packets of an earlier page are not taken for this one's. */
  readonly load: number;
  /** Of the server that answered first; null: none yet. Packets of another incarnation belong to no connection of this page. */
  readonly incarnation: number | null;
  /** Resources that are known and not asked for: with HTTP/1.1 they wait for a connection. */
  readonly waiting: readonly number[];
  /** By connection: the resource that it carries. */
  readonly busy: Readonly<Record<number, number>>;
  readonly buffers: Readonly<Record<number, ReceiveBuffer>>;
  /** By resource: pieces delivered. */
  readonly pieces: Readonly<Record<number, number>>;
  readonly complete: readonly number[];
}

type Ask = { readonly type: 'ask'; readonly operation: OperationInput };
type RequestTimeout = { readonly type: 'requestTimeout'; readonly get: Get };

const NEW_PAGE = { incarnation: null, waiting: [0], busy: {}, buffers: {}, pieces: {}, complete: [] };

function create({ id, processes, clients, options, rules }: HttpInput): Browser {
  return {
    server: present(processes[clients.indexOf(id) % processes.length], 'server'),
    version: options.version,
    connections: options.connections,
    pipelines: options.pipelining && options.version === 'http1',
    resources: options.resources,
    timeout: options.timeout,
    rules,
    queue: Queue.empty(),
    load: 0,
    ...NEW_PAGE,
  };
}

function begin(state: Browser): Reaction<Browser> {
  const operation = state.queue.first;
  if (operation === undefined) return [state, []];
  const load = state.load + 1;
  const [next, effects] = request({ ...state, ...NEW_PAGE, queue: state.queue.rest(), load });
  return [next, [invoke(operation), step('discover', { load, resources: [0] }), ...effects]];
}

/** Asks for whatever may be asked for now. */
function request(state: Browser): Reaction<Browser> {
  const { version, waiting, load, connections, busy } = state;
  const [resource, ...others] = waiting;
  if (resource === undefined) return [state, []];
  if (version !== 'http1')
    return [{ ...state, waiting: [] }, sendGet(state, { load, version, connection: 1, resources: waiting })];
  const all = Array.from({ length: connections }, (_, index) => index + 1);
  if (state.pipelines && resource > 0) {
    const gets = all
      .map((connection) => ({ load, version, connection, resources: pipelineOf(state, connection) }))
      .filter(({ resources }) => resources.length > 0);
    return [{ ...state, waiting: [] }, gets.flatMap((get) => sendGet(state, get))];
  }
  const connection = all.find((one) => busy[one] === undefined);
  if (connection === undefined) return [state, []];
  const [next, effects] = request({ ...state, waiting: others, busy: { ...busy, [connection]: resource } });
  return [next, [...sendGet(state, { load, version, connection, resources: [resource] }), ...effects]];
}

/** The resources go to the connections in turn. */
function connectionOf({ connections }: Browser, resource: number): number {
  return ((resource - 1) % connections) + 1;
}

function pipelineOf(state: Browser, connection: number): readonly number[] {
  return namedResources(state).filter((resource) => connectionOf(state, resource) === connection);
}

function namedResources({ resources }: Browser): readonly number[] {
  return Array.from({ length: resources }, (_, index) => index + 1);
}

/** An HTTP/1.1 response does not name its request: it counts as the answer to the oldest open one (RFC 9112 §9.2). */
function mixUps(state: Browser, { load, resource }: Data): readonly Effect[] {
  if (!state.pipelines || resource === 0 || state.pieces[resource] !== undefined) return [];
  const awaited = pipelineOf(state, connectionOf(state, resource)).find((one) => !state.complete.includes(one));
  return awaited === undefined || awaited === resource ? [] : [step('mix-up', { load, resource, awaited })];
}

function sendGet(state: Browser, get: Get): readonly Effect[] {
  const { load, connection, resources } = get;
  return [step('request', { load, connection, resources }), ...transmitGet(state, get)];
}

/** No resource is asked for in two requests: the first one names the timer. */
function transmitGet({ server, timeout }: Browser, get: Get): readonly Effect[] {
  return [send(server, 'Get', get), startTimer('requestTimeout', timeout, { get }, String(get.resources[0]))];
}

function handleGetAck(state: Browser, { payload }: Of<'GetAck'>): Reaction<Browser> {
  const { load, incarnation, resources } = payload;
  if (load !== state.load || !isOfPage(state, incarnation)) return [state, []];
  return [{ ...state, incarnation }, [cancelTimer('requestTimeout', String(resources[0]))]];
}

function isOfPage(state: Browser, incarnation: number): boolean {
  return state.incarnation === null || state.incarnation === incarnation;
}

function ackOf({ from, payload: { load, incarnation, stream, seq } }: Of<'Data'>): Effect {
  return send(from, 'Ack', { load, incarnation, stream, seq });
}

function handleData(state: Browser, event: Of<'Data'>): Reaction<Browser> {
  const { load, incarnation, stream, resource, index } = event.payload;
  if (load !== state.load) return [state, [ackOf(event)]];
  if (!isOfPage(state, incarnation)) return [state, []];
  const before = state.buffers[stream] ?? EMPTY_BUFFER;
  const { buffer, delivered, outcome } = receive(before, event.payload, state.rules);
  const told = {
    held: [step('hold', { load, resource, index, missing: { stream, seq: before.next } })],
    duplicate: [step('duplicate', { load, resource, index })],
    delivered: [],
  }[outcome];
  const [next, effects] = deliver(
    { ...state, incarnation, buffers: { ...state.buffers, [stream]: buffer } },
    delivered,
  );
  return [next, [ackOf(event), ...told, ...effects]];
}

function deliver(state: Browser, [data, ...others]: readonly Data[]): Reaction<Browser> {
  if (data === undefined) return [state, []];
  const { load, resource, index, of } = data;
  const expected = state.pieces[resource] ?? 0;
  const pieces = expected + 1;
  const counted = { ...state, pieces: { ...state.pieces, [resource]: pieces } };
  const isComplete = pieces >= of && !state.complete.includes(resource);
  const [after, effects] = isComplete ? complete(counted, resource, of) : [counted, []];
  const [next, more] = deliver(after, others);
  return [next, [step('deliver', { load, resource, index, expected }), ...mixUps(state, data), ...effects, ...more]];
}

/** The document names the others; any other resource frees its connection. */
function complete(state: Browser, resource: number, of: number): Reaction<Browser> {
  const { load } = state;
  const named = resource === 0 ? namedResources(state) : [];
  const found = named.length > 0 ? [step('discover', { load, resources: named })] : [];
  const busy = Object.fromEntries(Object.entries(state.busy).filter(([, other]) => other !== resource));
  const waiting = [...state.waiting, ...named];
  const [next, effects] = request({ ...state, busy, waiting, complete: [...state.complete, resource] });
  return [next, [step('complete', { load, resource, of }), ...found, ...effects]];
}

export const browser = chart<Browser, HttpEvent | Ask | RequestTimeout>(create)({
  id: 'browser',
  delays: { pageTimeout: (state) => PAGE_TIMEOUT * state.timeout },
  guards: {
    hasNext: (state) => state.queue.length > 0,
    isLoaded: (state) => state.complete.length > state.resources,
  },
  actions: {
    enqueue: (state, { operation }: Ask) => [{ ...state, queue: state.queue.push(operation) }, []],
    begin,
    requestAgain: (state, { get }: RequestTimeout) => [state, get.load === state.load ? transmitGet(state, get) : []],
    handleGetAck,
    handleData,
    acknowledge: (state, event: Of<'Data'>) => [state, [ackOf(event)]],
    finish: (state) => [state, [respond(`${state.complete.length} resources`)]],
    giveUp: (state) => {
      const told = step('give-up', { load: state.load, complete: state.complete.length });
      return [state, [told, respond(null, 'fail')]];
    },
  },
  initial: 'idle',
  on: { ask: { actions: 'enqueue' } },
  states: {
    idle: {
      always: { guard: 'hasNext', target: 'loading', actions: 'begin' },
      on: { Data: { actions: 'acknowledge' } },
    },
    loading: {
      always: { guard: 'isLoaded', target: 'idle', actions: 'finish' },
      after: { pageTimeout: { target: 'idle', actions: 'giveUp' } },
      on: {
        Data: { target: 'loading', reenter: true, actions: 'handleData' },
        GetAck: { actions: 'handleGetAck' },
        requestTimeout: { actions: 'requestAgain' },
      },
    },
  },
});
