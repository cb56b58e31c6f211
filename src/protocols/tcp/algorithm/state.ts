/** What one end of a connection knows, and how it begins. Offsets count from the initial number: 0 is SYN, 1 the first byte. */
import { andThen, drawWithin, type Micros, type ProcessId, type ProcessInput, type Reaction } from '../../toolkit.ts';
import type { Settings } from './options.ts';

/** By the names of the chart; RFC 9293 writes them in capitals. */
export const STATES = {
  closed: 'CLOSED',
  listen: 'LISTEN',
  synSent: 'SYN-SENT',
  synReceived: 'SYN-RECEIVED',
  established: 'ESTABLISHED',
  finWait1: 'FIN-WAIT-1',
  finWait2: 'FIN-WAIT-2',
  closeWait: 'CLOSE-WAIT',
  closing: 'CLOSING',
  lastAck: 'LAST-ACK',
  timeWait: 'TIME-WAIT',
} as const;
export type StateName = keyof typeof STATES;

/** The queue before the narrow link. */
export interface Bottleneck {
  /** How long the queue needs to empty, from `at` on. */
  readonly queued: Micros;
  readonly at: Micros;
}

const EMPTY_QUEUE: Bottleneck = { queued: 0, at: 0 };

/** The half that sends. */
export interface Sending {
  readonly iss: number;
  /** The oldest offset that is not acknowledged. */
  readonly una: number;
  /** The next to send; after a timeout it goes back to `una`. */
  readonly next: number;
  /** One beyond the highest ever sent. */
  readonly max: number;
  /** One beyond the highest that the other end has room for. */
  readonly edge: number;
  /** FIN may follow the last byte: the application has closed. */
  readonly finished: boolean;
  /** Whether the other end had closed before. */
  readonly closedLast: boolean;
}

/** Data that came before what it follows. */
export interface Held {
  readonly offset: number;
  readonly data: string;
}

/** The half that receives. */
export interface Receiving {
  readonly irs: number;
  /** The next offset expected: all before it is here. */
  readonly next: number;
  /** One beyond the highest offset promised room for; never goes back. */
  readonly edge: number;
  /** In order of offset, without overlap. */
  readonly held: readonly Held[];
  /** Here, in order, and not read by the application. */
  readonly unread: string;
  /** Bytes the application has. */
  readonly read: number;
  /** The offset of the other end's FIN. */
  readonly fin: number | undefined;
}

export interface Congestion {
  readonly cwnd: number;
  readonly ssthresh: number;
  /** Bytes acknowledged since the window last grew in congestion avoidance. */
  readonly credit: number;
  readonly duplicates: number;
  readonly recovering: boolean;
  /** One beyond what was sent when the last loss was seen. */
  readonly recover: number;
}

/** RFC 6298, in whole µs. */
export interface Timing {
  readonly srtt: Micros | undefined;
  readonly rttvar: Micros;
  readonly rto: Micros;
  /** The segment under measurement: acknowledged when `una` passes `offset`. */
  readonly sample: { readonly offset: number; readonly at: Micros } | undefined;
  /** Timeouts in a row of the same segment. */
  readonly tries: number;
  /** Probes of a closed window in a row. */
  readonly probes: number;
  /** Probes since the last acknowledgement. */
  readonly unanswered: number;
}

export interface TcpContext extends Pick<TcpInput, 'id' | 'seed' | 'rules'> {
  /** undefined: it has nobody to talk to. */
  readonly peer: ProcessId | undefined;
  readonly opens: boolean;
  /** Whether it closes without waiting for the other end to. */
  readonly closesFirst: boolean;
  readonly life: number;
  readonly settings: Settings;
  readonly space: number;
  readonly total: number;
  /** Number of the connection in this life, from 1; 0: none so far. */
  readonly connection: number;
  /** Whether segments of an earlier life or of a connection cut short may still be under way. */
  readonly quiet: boolean;
  /** Whether the application has been told to close, or is about to. */
  readonly closes: boolean;
  readonly reads: boolean;
  readonly send: Sending;
  readonly receive: Receiving;
  readonly congestion: Congestion;
  readonly timing: Timing;
  /** On the way to this end. */
  readonly bottleneck: Bottleneck;
}

export type Next = Reaction<TcpContext>;
export type TcpInput = ProcessInput<Settings>;

export function createContext({ id, processes, options, seed, rules, incarnation }: TcpInput): TcpContext {
  const place = processes.indexOf(id);
  const first = place % 2 === 0;
  const peer = processes[first ? place + 1 : place - 1];
  const opens = peer !== undefined && (first || options.opening === 'both');
  return {
    id,
    peer,
    opens,
    closesFirst: opens || options.closing === 'each',
    seed,
    life: incarnation,
    settings: options,
    rules,
    space: spaceOf(options),
    total: first ? options.bytes : options.answer,
    connection: 0,
    quiet: incarnation > 0,
    bottleneck: EMPTY_QUEUE,
    ...blank(options, 0),
  };
}

export type SpaceSettings = Pick<Settings, 'bytes' | 'answer' | 'buffer' | 'sequenceBits'>;

/** As many numbers as the bits give, and four times what a connection can use. */
export function spaceOf({ bytes, answer, buffer, sequenceBits }: SpaceSettings): number {
  const needed = 4 * (bytes + answer + buffer + 2);
  let space = 2 ** sequenceBits;
  while (space < needed) space *= 2;
  return space;
}

type Volatile = Pick<TcpContext, 'closes' | 'reads' | 'send' | 'receive' | 'congestion' | 'timing'>;

/** Nothing sent, nothing received. */
function blank({ mss, initialWindow, ssthresh, firstTimeout }: Settings, iss: number): Volatile {
  return {
    closes: false,
    reads: false,
    // Until the other end has said what it has room for, there is room for SYN alone.
    send: { iss, una: 0, next: 0, max: 0, edge: 1, finished: false, closedLast: false },
    receive: { irs: -1, next: 0, edge: 0, held: [], unread: '', read: 0, fin: undefined },
    congestion: { cwnd: initialWindow * mss, ssthresh, credit: 0, duplicates: 0, recovering: false, recover: 0 },
    timing: { srtt: undefined, rttvar: 0, rto: firstTimeout, sample: undefined, tries: 0, probes: 0, unanswered: 0 },
  };
}

/** A new connection, with an initial number that nobody can guess. */
export function begin(context: TcpContext): TcpContext {
  const { id, seed, life, space, settings } = context;
  const connection = context.connection + 1;
  const iss = drawWithin(seed, `${id}/isn/${life}/${connection}`, [0, space - 1]);
  return { ...context, connection, quiet: false, ...blank(settings, iss) };
}

/** The number of a connection among all of this process, whatever lives it had. */
export function numberOf({ life, connection }: Pick<TcpContext, 'life' | 'connection'>): number {
  return life * 1000 + connection;
}

/** What makes the chart leave its states: facts about the numbers of both directions. */
export function isSynAcknowledged({ send }: TcpContext): boolean {
  return send.una > 0;
}

export function isFinAcknowledged({ send, total }: TcpContext): boolean {
  return send.finished && send.una === total + 2;
}

/** The other end has nothing more to send, and we have all of it. */
export function isFinReceived({ receive }: TcpContext): boolean {
  return receive.fin !== undefined && receive.next > receive.fin;
}

/** Runs handlers one after the other, collecting what they do. */
export function inTurn(context: TcpContext, ...handlers: readonly ((context: TcpContext) => Next)[]): Next {
  return andThen([context, []], handlers);
}
