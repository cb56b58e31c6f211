import type { HonestMessage, Json, ProtocolDefinition, ProtocolSpec, Tone } from '../toolkit.ts';
import { defineProtocol, draw, kind } from '../toolkit.ts';
import { tcpProcess } from './algorithm/machine.ts';
import { bytes, messageOf, messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { inFlight } from './algorithm/sending.ts';
import { numberOf, STATES, type TcpContext } from './algorithm/state.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, streamWork, waitsFor } from './story/work.ts';

const acknowledged = ({ send, total }: TcpContext) => Math.max(0, Math.min(send.una - 1, total));

const end = kind({
  machine: tcpProcess,
  epoch: { name: 'connection', of: (end) => (end.connection === 0 ? null : numberOf(end)) },
  badge: (state) => (state.connection === 0 ? undefined : `#${numberOf(state)}`),
  facts: [
    { field: 'acknowledged', of: acknowledged },
    { label: 'acknowledged', of: (state) => `${acknowledged(state)} of ${state.total} bytes` },
    { field: 'inFlight', label: 'in flight', of: inFlight, unit: bytes },
    {
      field: 'usableWindow',
      label: 'room at the other end',
      of: ({ send }) => Math.max(0, send.edge - send.next),
      unit: bytes,
    },
    { field: 'cwnd', label: 'congestion window', of: ({ congestion }) => congestion.cwnd, unit: bytes },
    { field: 'ssthresh', label: 'slow start threshold', of: ({ congestion }) => congestion.ssthresh, unit: bytes },
    { field: 'srtt', label: 'smoothed round trip', micros: ({ timing }) => timing.srtt, none: 'not measured' },
    { field: 'rto', label: 'retransmission timeout', micros: ({ timing }) => timing.rto },
    { field: 'read', label: 'read by the application', of: ({ receive }) => receive.read, unit: bytes },
    { field: 'buffered', label: 'in the receive buffer', of: ({ receive }) => receive.unread.length, unit: bytes },
    {
      field: 'outOfOrder',
      label: 'held out of order',
      of: ({ receive }) => receive.held.reduce((sum, { data }) => sum + data.length, 0),
      unit: bytes,
    },
  ],
});

const state = (title: string, tone: Tone) => ({ title, says: `is in state ${title}`, tone });

/** The legend has room for five. */
const roles: NonNullable<ProtocolSpec['roles']> = {
  closed: state(STATES.closed, 'neutral'),
  listen: state(STATES.listen, 'neutral'),
  synSent: state(STATES.synSent, 'seeking'),
  synReceived: state(STATES.synReceived, 'seeking'),
  established: state(STATES.established, 'leading'),
  finWait1: state(STATES.finWait1, 'following'),
  finWait2: state(STATES.finWait2, 'following'),
  closeWait: state(STATES.closeWait, 'following'),
  closing: state(STATES.closing, 'following'),
  lastAck: state(STATES.lastAck, 'following'),
  timeWait: state(STATES.timeWait, 'following'),
};

/** The waits in CLOSED and TIME-WAIT cannot be cut short: what is claimed rests on them. */
const TIMERS = [
  { name: 'retransmit', title: 'retransmission' },
  { name: 'persist', title: 'window probe' },
  { name: 'read', title: 'next read' },
  { name: 'close', title: 'close' },
];

export function defineTcp(spec: Omit<ProtocolSpec, 'kinds' | 'messages'>): ProtocolDefinition {
  const processes = { usual: 2, min: 2, max: 8 };
  const shared = { processes, kinds: { end }, readsClock: true, roles, messages, steps, options };
  const effects = { work: streamWork, measures, waitsFor, tolerance };
  const noise = { behaviours: ['garble'], accidents: { garble: 'bytes change' }, lie };
  return { ...defineProtocol({ ...shared, ...effects, ...noise, ...spec }), timers: TIMERS };
}

/** Processes pair up in order. */
export function pairNames(first: string, second: string): Readonly<Record<string, string>> {
  const names = ['', ' 2', ' 3', ' 4'].flatMap((pair) => [first + pair, second + pair]);
  return Object.fromEntries(names.map((name, place) => [`S${place + 1}`, name]));
}

/** Share of the segments with data that a bad line changes. */
const GARBLED = 0.3;

/** One letter of the data is changed on the way, and the checksum is the one that the sender made. */
function lie(_behaviour: string, { seed, from, to, number, type, payload }: HonestMessage): Json {
  const segment = messageOf({ type, payload });
  const address = `${from}-${to}/garble/${number}`;
  if (segment?.type !== 'Data' || draw(seed, address) >= GARBLED) return payload;
  const { data } = segment.payload;
  const place = Math.floor(draw(seed, `${address}/place`) * data.length);
  return { ...segment.payload, data: `${data.slice(0, place)}#${data.slice(place + 1)}` };
}
