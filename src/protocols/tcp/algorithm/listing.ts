/** Each of the four protocols lists the rules of its own subject, with their usual mistakes, and has its own flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { seemsLost } from './acknowledging.ts';
import { avoidanceWindow, isSlowStart, lossThreshold, lossWindow, slowStartWindow } from './congestion.ts';
import { acknowledgesSyn, checksumMatches, resetCounts } from './handle-segment.ts';
import { quietTime, timeWait } from './lifecycle.ts';
import { isEarly } from './receiving.ts';
import { obeysWindow, probes, reportsRoom, retransmits, usableWindow } from './sending.ts';
import { nextTimeout, timeout } from './timing.ts';

const SEGMENTS =
  'TCP numbers the bytes of a stream, and sends them in segments. An acknowledgement (ack) names the next byte that the receiver expects.';
const IN_FLIGHT = 'Bytes are in flight while they are sent and not yet acknowledged.';

const duplicateAck = section(
  'When a duplicate ack arrives',
  'A duplicate ack names the same byte as the ack before: the segment with that byte is still missing.',
  offer(seemsLost, { leftOut: 'false', mistakes: { 'React to the first duplicate': 'duplicates = 1' } }),
  'If so, the sender takes the segment for lost, and sends it again at once.',
);

export const reliabilityListing = [
  section(
    'Terms and assumptions',
    SEGMENTS,
    'A round trip is the time from sending a segment to its ack. The smoothed round trip is a moving average of these times.',
  ),
  section(
    'When a segment arrives',
    offer(checksumMatches, { leftOut: 'true' }),
    'Otherwise the receiver discards it. It also discards bytes that it already has.',
    offer(isEarly, { leftOut: 'false' }),
    'If so, it holds the segment back. In either case its ack names the next byte that it expects.',
  ),
  section('When an ack measures a round trip', offer(timeout, { mistakes: { 'Ignore the variation': 'srtt' } })),
  duplicateAck,
  section(
    'When no ack comes in time',
    offer(retransmits, { leftOut: 'false' }),
    offer(nextTimeout, { leftOut: 'rto' }),
  ),
];

export const connectionListing = [
  section(
    'Terms and assumptions',
    SEGMENTS,
    'SYN opens a direction, and FIN closes it. Each takes one sequence number, like a byte. RST resets the connection.',
    'An end’s window is the range of sequence numbers that it has room to receive.',
  ),
  section(
    'When an end opens',
    'It sends SYN with a random sequence number. The other end answers with SYN-ACK: its own SYN, and an ack.',
    'The first end acknowledges that SYN. This third step of the handshake may already carry data.',
  ),
  section(
    'When a segment arrives during the handshake',
    offer(acknowledgesSyn, {
      leftOut: 'true',
      mistakes: { 'Do not count the SYN': 'ack = seq' },
      guards: ['answersSyn'],
    }),
    'If so, this end is open. It refuses any other ack with RST.',
  ),
  section(
    'When a reset arrives within the window',
    offer(resetCounts, { leftOut: 'true', mistakes: { 'Ignore resets': 'false' }, guards: ['resets'] }),
    'If so, the end aborts the connection.',
  ),
  section(
    'When an application closes',
    'Its end sends FIN after the last byte. Each direction has its own FIN.',
    offer(timeWait, { leftOut: '0ms', mistakes: { 'Wait for one lifetime': 'msl' } }),
  ),
  section('When an end restarts or aborts', offer(quietTime, { leftOut: '0ms' })),
];

export const flowListing = [
  section(
    'Terms and assumptions',
    SEGMENTS,
    IN_FLIGHT,
    'The receiver’s window limits the bytes in flight, so that its buffer does not overflow.',
  ),
  section(
    'When data arrives',
    'The receiver puts it into its buffer. Its ack reports the room that is left: the window.',
  ),
  section(
    'When the sender has data',
    offer(usableWindow, { mistakes: { 'Forget the bytes in flight': 'window' } }),
    offer(obeysWindow, { leftOut: 'false' }),
  ),
  section(
    'When the application reads',
    offer(reportsRoom, { leftOut: 'true', mistakes: { 'Wait for half the buffer': 'freed >= buffer / 2' } }),
  ),
  section(
    'When the window stays at 0',
    offer(probes, { leftOut: 'false' }),
    'It goes on as long as the receiver answers. After too many unanswered probes in a row, it aborts the connection.',
  ),
];

export const congestionListing = [
  section(
    'Terms and assumptions',
    SEGMENTS,
    IN_FLIGHT,
    'The congestion window (cwnd) is the sender’s own limit on the bytes in flight. It protects the network.',
    'The window grows fast up to a threshold (ssthresh), and slowly from there. A loss counts as a sign of congestion.',
  ),
  section(
    'When an ack acknowledges new data',
    offer(isSlowStart, { leftOut: 'false', mistakes: { 'Stay in slow start': 'true' } }),
    offer(slowStartWindow, { mistakes: { 'Double with each ack': '2 * cwnd' } }),
    offer(avoidanceWindow, { leftOut: 'cwnd', mistakes: { 'Keep doubling': '2 * cwnd' } }),
  ),
  duplicateAck,
  section('When no ack comes in time', offer(retransmits, { leftOut: 'false' })),
  section(
    'When duplicates or a timeout show a loss',
    offer(lossThreshold, { leftOut: 'cwnd', mistakes: { 'Halve the window instead': 'cwnd / 2' } }),
    'After duplicates, the window goes on from that threshold once the loss is repaired.',
    offer(lossWindow, { leftOut: 'cwnd', mistakes: { 'Only halve it': 'cwnd / 2' } }),
  ),
];

export const flaws = {
  reliability: defineFlaws([
    {
      id: 'no-checksum',
      title: 'No checksum',
      rule: 'A segment with a wrong checksum is discarded.',
      source: 'RFC 9293 §3.1',
      changes: { 'checksum-matches': 'true' },
      breaks: ['prefix'],
    },
    {
      id: 'no-retransmission',
      title: 'No retransmission timer',
      rule: 'A segment that is not acknowledged in time is sent again.',
      source: 'RFC 9293 §3.8.1, RFC 6298',
      changes: { retransmits: 'false' },
      breaks: ['arrives-whole'],
    },
  ]),
  connection: defineFlaws([
    {
      id: 'no-time-wait',
      title: 'No TIME-WAIT',
      rule: 'The end that closes first waits for two segment lifetimes before it opens a new connection.',
      source: 'RFC 9293 §3.6.1',
      changes: { 'time-wait': '0ms' },
      breaks: ['prefix', 'no-old-segment'],
    },
  ]),
  flow: defineFlaws([
    {
      id: 'ignore-the-window',
      title: 'The receive window is ignored',
      rule: 'A sender never has more bytes in flight than the receive window allows.',
      source: 'RFC 9293 §3.8.6',
      changes: { 'obeys-window': 'false' },
      breaks: ['within-window'],
    },
    {
      id: 'no-probes',
      title: 'No window probes',
      rule: 'A sender that waits for a zero window to open probes it from time to time.',
      source: 'RFC 9293 §3.8.6.1',
      changes: { probes: 'false' },
      breaks: ['arrives-whole'],
    },
  ]),
};
