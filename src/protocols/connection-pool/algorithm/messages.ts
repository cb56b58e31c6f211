/** The segments of a short connection, and the steps that the client records. */

import { count, type EventsOf, message, type ProcessId, vocabularyOf } from '../../toolkit.ts';

export const CLIENT = 'S1';
export const SERVER = 'S2';

export type SocketState = 'free' | 'opening' | 'busy' | 'idle' | 'closing' | 'time-wait';

/** A socket is known by its `port`, from 1. `request` is the latest one on it. */
export type Use = { readonly port: number; readonly request: number };
/** `connection` is never used twice. It stands for TCP's sequence numbers. */
type Segment = Use & { readonly connection: string };
/** `response`: the request that the server has answered with it. */
export type Answer = Use & { readonly response: number; readonly isKept: boolean };
/** `waiting` of all `sockets` are in TIME-WAIT. */
export type Shortage = { readonly request: number; readonly waiting: number; readonly sockets: number };

export const messages = {
  Syn: message<Segment>({ tone: 'seeking', caption: () => 'SYN' }),
  SynAck: message<Segment>({ reply: true, tone: 'seeking', caption: () => 'SYN-ACK' }),
  Request: message<Segment>({ tone: 'leading', caption: ({ request }) => `request ${request}` }),
  Response: message<Segment>({ reply: true, tone: 'leading', caption: ({ request }) => `response ${request}` }),
  Fin: message<Segment>({ caption: () => 'FIN' }),
  FinAck: message<Segment>({ reply: true, caption: () => 'FIN-ACK' }),
};

export const steps = {
  open: (who: ProcessId, { port, request }: Use) =>
    `${who} opens a connection on socket ${port} for request ${request}`,
  reuse: (who: ProcessId, { port, request }: Use) =>
    `${who} reuses the connection on socket ${port} for request ${request}`,
  'no-socket': (who: ProcessId, { request }: Shortage) => `${who} has no free socket for request ${request}`,
  answer: (who: ProcessId, { request, response }: Answer) =>
    `${who} takes response ${response} as the answer to request ${request}`,
  'time-out': (who: ProcessId, { request }: Use) => `${who} gives up request ${request}`,
  'time-wait': (who: ProcessId, { port }: Use) => `${who} keeps socket ${port} in TIME-WAIT`,
  free: (who: ProcessId, { port }: Use) => `${who} frees socket ${port}`,
  sockets: (who: ProcessId, { states }: { readonly states: readonly SocketState[] }) =>
    `${who} has ${count(states.filter((state) => state === 'free').length, 'free socket')}`,
};

export type PoolEvent = EventsOf<typeof messages>;
export const { send, step, stepAt, stepsIn } = vocabularyOf(messages, steps);
