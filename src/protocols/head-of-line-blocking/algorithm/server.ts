/** The server cuts resources into packets, sends them in turn, one each `pace`, and sends lost ones again. */

import { cancelTimer, chart, own, type ProcessId, type Reaction, rulesOver, startTimer } from '../../toolkit.ts';
import { type Data, type HttpEvent, type Of, send, step } from './messages.ts';
import type { HttpInput } from './options.ts';
import { admit, handleReady, type Ready, type Response, type Responses, release } from './responses.ts';

/** Transmissions of one packet before the browser counts as gone. */
const MAX_TRIES = 10;

/** Sent and not acknowledged. */
interface Packet {
  readonly client: ProcessId;
  readonly connection: number;
  readonly data: Data;
  /** Of all transmissions: the later, the higher. */
  readonly order: number;
  readonly tries: number;
  /** Considered lost: it goes next. */
  readonly lost: boolean;
}

export interface Server extends Responses, Pick<HttpInput, 'incarnation'> {
  /** By browser: the page that it loads now, and which of its resources it has asked for. */
  readonly pages: Readonly<Record<ProcessId, { readonly load: number; readonly resources: readonly number[] }>>;
  /** By `client/stream`: the next sequence number. */
  readonly nextSeq: Readonly<Record<string, number>>;
  /** In the order of their last transmission. */
  readonly inFlight: readonly Packet[];
  readonly transmissions: number;
}

type Retransmit = { readonly type: 'retransmit'; readonly packet: string };

/** A server remembers no connection over a crash: browsers notice the silence and load the page again. */
function create({ options, rules, incarnation }: HttpInput): Server {
  return {
    incarnation,
    options,
    rules,
    responses: [],
    pending: [],
    pages: {},
    nextSeq: {},
    inFlight: [],
    transmissions: 0,
  };
}

const rule = rulesOver(({ rules }: Pick<Server, 'rules'>) => rules, {
  version: ['text', 'the HTTP version of the request'],
  resource: ['number', 'the number of the resource'],
  connection: ['number', 'the number of the connection'],
  later: ['number', 'how many packets later the acknowledged one was sent'],
});

export const streamOf = rule('stream', {
  says: 'With HTTP/3 each resource has its own ordered stream. Otherwise the TCP connection is the stream.',
  source: 'RFC 9112; RFC 9113; RFC 9114',
  facts: ['version', 'resource', 'connection'],
  gives: 'number',
  is: "if version = 'http3' then resource else connection",
});

function handleGet(state: Server, { from, payload }: Of<'Get'>): Reaction<Server> {
  const { load, version, connection, resources } = payload;
  const page = own(state.pages, from);
  if (page !== undefined && load < page.load) return [state, []];
  const isNew = page?.load !== load;
  const [base, effects] = isNew ? dropClient(state, from) : [state, []];
  const known = isNew ? [] : page.resources;
  const fresh = resources.filter((resource) => !known.includes(resource));
  const responses = fresh.map((resource): Response => {
    const stream = streamOf(state, { version, resource, connection });
    return { client: from, load, connection, stream, resource, index: 0 };
  });
  const pages = { ...base.pages, [from]: { load, resources: [...known, ...fresh] } };
  const ack = send(from, 'GetAck', { load, incarnation: state.incarnation, resources });
  const [next, preparing] = admit({ ...base, pages }, responses, version);
  return [next, [...effects, ack, ...preparing]];
}

/** The browser is gone or loads another page: nobody needs these packets any more. */
function dropClient(state: Server, client: ProcessId): Reaction<Server> {
  const others = <One extends { readonly client: ProcessId }>(all: readonly One[]) =>
    all.filter((one) => one.client !== client);
  const nextSeq = Object.entries(state.nextSeq).filter(([name]) => !name.startsWith(`${client}/`));
  const timers = state.inFlight.flatMap((one) =>
    one.client === client ? [cancelTimer('retransmit', nameOf(one))] : [],
  );
  const [responses, inFlight] = [others(state.responses), others(state.inFlight)];
  return [
    { ...state, responses, pending: others(state.pending), inFlight, nextSeq: Object.fromEntries(nextSeq) },
    timers,
  ];
}

/** One packet: what was lost goes first, then the responses in turn. */
function transmit(state: Server): Reaction<Server> {
  const again = state.inFlight.find(({ lost }) => lost);
  if (again !== undefined) return sendPacket(state, { ...again, tries: again.tries + 1 });
  const [response, ...others] = state.responses;
  if (response === undefined) return [state, []];
  const { client, connection, load, stream, resource, index } = response;
  const name = `${client}/${stream}`;
  const seq = state.nextSeq[name] ?? 0;
  const responses = index + 1 < state.options.packets ? [...others, { ...response, index: index + 1 }] : others;
  const data = { load, incarnation: state.incarnation, stream, seq, resource, index, of: state.options.packets };
  const next = { ...state, responses, nextSeq: { ...state.nextSeq, [name]: seq + 1 } };
  return sendPacket(responses === others ? release(next) : next, { client, connection, data, tries: 1 });
}

export const resends = rule('resends', {
  says: 'It sends a lost packet again.',
  source: 'RFC 9293 §3.8.1; RFC 9002 §6',
  is: 'true',
});

function sendPacket(state: Server, packet: Omit<Packet, 'order' | 'lost'>): Reaction<Server> {
  const { client, data, tries } = packet;
  if (tries > MAX_TRIES) {
    // The browser may still ask for more of this page: a number used twice would put one packet in the place of another.
    const [dropped, timers] = dropClient(state, client);
    return [{ ...dropped, nextSeq: state.nextSeq }, timers];
  }
  const name = nameOf(packet);
  const order = state.transmissions + 1;
  const inFlight = [...state.inFlight.filter((one) => nameOf(one) !== name), { ...packet, order, lost: false }];
  const timer = resends(state) ? [startTimer('retransmit', state.options.timeout, { packet: name }, name)] : [];
  return [{ ...state, transmissions: order, inFlight }, [send(client, 'Data', data), ...timer]];
}

export const isLost = rule('is-lost', {
  says: 'A packet counts as lost when one that was sent at least 3 packets later on its connection is acknowledged.',
  source: 'RFC 9002 §6.1.1',
  facts: ['later'],
  is: 'later >= 3',
});

/** An acknowledgement also tells of the packets before it that nobody has acknowledged. */
function handleAck(state: Server, { from, payload }: Of<'Ack'>): Reaction<Server> {
  const name = nameOf({ client: from, data: payload });
  const acked = state.inFlight.find((one) => nameOf(one) === name);
  if (acked?.data.load !== payload.load || payload.incarnation !== state.incarnation) return [state, []];
  const inFlight = state.inFlight.filter((one) => one !== acked);
  const isOvertaken = ({ client, connection, order }: Packet) =>
    client === from &&
    connection === acked.connection &&
    order < acked.order &&
    isLost(state, { later: acked.order - order });
  const [next, effects] = declareLost({ ...state, inFlight }, isOvertaken);
  return [next, [cancelTimer('retransmit', name), ...effects]];
}

function declareLost(state: Server, isMissed: (packet: Packet) => boolean): Reaction<Server> {
  const found = state.inFlight.filter((one) => !one.lost && isMissed(one));
  if (found.length === 0 || !resends(state)) return [state, []];
  const inFlight = state.inFlight.map((one) => (found.includes(one) ? { ...one, lost: true } : one));
  const told = found.map(({ data: { resource, index } }) => step('declare-lost', { resource, index }));
  return [{ ...state, inFlight }, told];
}

function nameOf({ client, data }: { readonly client: ProcessId; readonly data: Pick<Data, 'stream' | 'seq'> }): string {
  return `${client}/${data.stream}/${data.seq}`;
}

function hasToSend({ responses, inFlight }: Server): boolean {
  return responses.length > 0 || inFlight.some(({ lost }) => lost);
}

export const server = chart<Server, HttpEvent | Retransmit | Ready>(create)({
  id: 'server',
  delays: { pace: (state) => state.options.pace },
  guards: { hasToSend, hasNothing: (state) => !hasToSend(state) },
  actions: {
    handleGet,
    handleAck,
    handleReady,
    retransmit: (state, { packet }: Retransmit) => declareLost(state, (one) => nameOf(one) === packet),
    transmit,
  },
  initial: 'idle',
  on: {
    Get: { actions: 'handleGet' },
    Ack: { actions: 'handleAck' },
    retransmit: { actions: 'retransmit' },
    ready: { actions: 'handleReady' },
  },
  states: {
    idle: { always: { guard: 'hasToSend', target: 'sending' } },
    sending: {
      always: { guard: 'hasNothing', target: 'idle' },
      after: { pace: { target: 'sending', reenter: true, actions: 'transmit' } },
    },
  },
});
