/** What the four protocols on this connection have in common: the same ends, watched for different claims. */

import { inMs } from '../../core/base/words.ts';
import { asMs } from '../../core/sim/define/card-fields.ts';
import {
  defineProtocol,
  draw,
  type HonestMessage,
  type Json,
  kind,
  type ProtocolDefinition,
  type ProtocolSpec,
  type Tone,
} from '../../core/sim/define.ts';
import { tcpProcess } from './algorithm/machine.ts';
import { bytes, messageOf, messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { inFlight } from './algorithm/sending.ts';
import { numberOf, STATES } from './algorithm/state.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, streamWork, waitsFor } from './story/work.ts';

const end = kind({
  machine: tcpProcess,
  cardFields: [
    {
      acknowledged: ({ send, total }) => Math.max(0, Math.min(send.una - 1, total)),
      inFlight: inFlight,
      usableWindow: ({ send }) => Math.max(0, send.edge - send.next),
      cwnd: ({ congestion }) => congestion.cwnd,
      ssthresh: ({ congestion }) => congestion.ssthresh,
      srtt: ({ timing }) => asMs(timing.srtt),
      rto: ({ timing }) => asMs(timing.rto),
      read: ({ receive }) => receive.read,
      buffered: ({ receive }) => receive.unread.length,
      outOfOrder: ({ receive }) => receive.held.reduce((sum, { data }) => sum + data.length, 0),
    },
  ],
  epoch: { name: 'connection', of: (end) => (end.connection === 0 ? null : numberOf(end)) },
  describe: ({ send, receive, congestion, timing, total, connection, life }) => ({
    ...(connection === 0 ? {} : { badge: `#${numberOf({ life, connection })}` }),
    facts: [
      { name: 'acknowledged', value: `${Math.max(0, Math.min(send.una - 1, total))} of ${total} bytes` },
      { name: 'in flight', value: bytes(inFlight({ send })) },
      { name: 'room at the other end', value: bytes(Math.max(0, send.edge - send.next)) },
      { name: 'congestion window', value: bytes(congestion.cwnd) },
      { name: 'slow start threshold', value: bytes(congestion.ssthresh) },
      { name: 'smoothed round trip', value: timing.srtt === undefined ? 'not measured' : inMs(timing.srtt) },
      { name: 'retransmission timeout', value: inMs(timing.rto) },
      { name: 'read by the application', value: bytes(receive.read) },
      { name: 'in the receive buffer', value: bytes(receive.unread.length) },
      { name: 'held out of order', value: bytes(receive.held.reduce((sum, { data }) => sum + data.length, 0)) },
    ],
  }),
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
