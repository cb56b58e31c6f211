/** The client needs a connection for each request: an idle one from its pool, or a new one on a free socket. */

import { cancelTimer, type Effect, present, type Reaction, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type PoolEvent, SERVER, type SocketState, send, step, type Use } from './messages.ts';
import type { PoolInput } from './options.ts';

interface Socket extends Use {
  readonly state: SocketState;
  readonly connection: string;
  /** The last response that was read from this connection. TCP delivers none twice. */
  readonly read: number;
}

interface Client extends Pick<PoolInput, 'options' | 'rules' | 'incarnation'> {
  /** The number of the last request. */
  readonly request: number;
  readonly sockets: readonly Socket[];
}

type Timer<Type> = { readonly type: Type; readonly port: number };
type Next = Reaction<Client>;

/** Longer than any run, µs. */
const MAX_WAIT = 1e12;

export const client = reducer<Client, PoolEvent | { readonly type: 'due' } | Timer<'timeout'> | Timer<'timeWait'>>({
  id: 'client',
  create: ({ options, rules, incarnation }: PoolInput) => {
    const unused = { state: 'free', connection: '', request: 0, read: 0 } as const;
    const sockets = Array.from({ length: options.sockets }, (_, index) => ({ ...unused, port: index + 1 }));
    return { options, rules, incarnation, request: 0, sockets };
  },
  start: (state) => [state, [startTimer('due', state.options.interval)]],
  on: {
    due: (state) => {
      const [next, effects] = connect({ ...state, request: state.request + 1 });
      return [next, [...effects, startTimer('due', state.options.interval)]];
    },
    SynAck: whileIn('opening', (state, socket) => enter(state, socket, 'busy')),
    Response: whileIn('busy', readResponse),
    FinAck: whileIn('closing', beginTimeWait),
    timeout: (state, { port }) => giveUp(state, socketAt(state, port)),
    timeWait: (state, { port }) => {
      const socket = socketAt(state, port);
      return enter(state, socket, 'free', step('free', { port, request: socket.request }));
    },
  },
});

export function portsIn({ sockets }: Client, ...states: readonly SocketState[]): readonly number[] {
  return sockets.filter(({ state }) => states.includes(state)).map(({ port }) => port);
}

const rule = rulesOver(({ rules }: Client) => rules, {
  answered: ['condition', 'whether the response has arrived'],
  idle: ['number', 'the idle connections in the pool', (state) => portsIn(state, 'idle').length],
  pool: ['number', 'the size of the pool', ({ options }) => options.pool],
  msl: ['time', 'the maximum segment lifetime', ({ options }) => options.msl],
});

export const reuses = rule('reuses', {
  says: 'If the pool has an idle connection, the client uses it.',
  source: 'RFC 9112 §9.3',
  is: 'true',
});

function connect(state: Client): Next {
  const { request, sockets } = state;
  const idle = sockets.find((socket) => socket.state === 'idle');
  if (idle && reuses(state))
    return enter(state, { ...idle, request }, 'busy', step('reuse', { port: idle.port, request }));
  const [port] = portsIn(state, 'free');
  if (port === undefined)
    return [
      state,
      [step('no-socket', { request, waiting: portsIn(state, 'time-wait').length, sockets: sockets.length })],
    ];
  const socket = { port, request, connection: `${state.incarnation}/${request}`, read: 0 };
  return enter(state, socket, 'opening', step('open', { port, request }));
}

export const keepsOpen = rule('keeps-open', {
  says: 'The response has arrived, and the pool has room.',
  source: 'RFC 9112 §9.3',
  facts: ['answered', 'idle', 'pool'],
  is: 'answered and idle < pool',
});

/** As in HTTP/1.1, the application takes the next response on the connection for its answer. */
function readResponse(state: Client, socket: Socket, response: number): Next {
  const { port, request, read } = socket;
  if (response <= read) return [state, []];
  const isKept = keepsOpen(state, { answered: true });
  return enter(
    state,
    { ...socket, read: response },
    isKept ? 'idle' : 'closing',
    step('answer', { port, request, response, isKept }),
  );
}

function giveUp(state: Client, socket: Socket): Next {
  if (socket.state === 'closing') return beginTimeWait(state, socket);
  const told = step('time-out', { port: socket.port, request: socket.request });
  if (socket.state === 'opening') return enter(state, socket, 'free', told);
  return enter(state, socket, keepsOpen(state, { answered: false }) ? 'idle' : 'closing', told);
}

export const timeWaitLength = rule('time-wait', {
  says: 'The socket stays in TIME-WAIT for two segment lifetimes.',
  source: 'RFC 9293 §3.6.1',
  facts: ['msl'],
  gives: 'time',
  is: '2 * msl',
});

function beginTimeWait(state: Client, socket: Socket): Next {
  const { port, request } = socket;
  const timer = startTimer('timeWait', Math.min(Math.max(timeWaitLength(state), 0), MAX_WAIT), { port }, String(port));
  return enter(state, socket, 'time-wait', step('time-wait', { port, request }), timer);
}

/** In these states a socket sends a segment, and waits for the answer. */
const SENDS: Partial<Record<SocketState, PoolEvent['type']>> = { opening: 'Syn', busy: 'Request', closing: 'Fin' };

function enter(state: Client, socket: Omit<Socket, 'state'>, next: SocketState, ...effects: readonly Effect[]): Next {
  const { port, connection, request } = socket;
  const sockets = state.sockets.with(port - 1, { ...socket, state: next });
  const type = SENDS[next];
  const exchange = type
    ? [
        send(SERVER, type, { port, connection, request }),
        startTimer('timeout', state.options.timeout, { port }, String(port)),
      ]
    : [cancelTimer('timeout', String(port))];
  return [
    { ...state, sockets },
    [step('sockets', { states: sockets.map((one) => one.state) }), ...effects, ...exchange],
  ];
}

/** Discards a segment of another connection, or one that the socket does not wait for. */
function whileIn(expected: SocketState, handle: (state: Client, socket: Socket, request: number) => Next) {
  return (state: Client, { payload: { port, connection, request } }: PoolEvent): Next => {
    const socket = state.sockets[port - 1];
    return socket?.state === expected && socket.connection === connection
      ? handle(state, socket, request)
      : [state, []];
  };
}

function socketAt({ sockets }: Client, port: number): Socket {
  return present(sockets[port - 1], 'socket');
}
