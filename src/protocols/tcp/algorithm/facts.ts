/** The facts that the rules of all four protocols may name. */
import { rulesOver } from '../../toolkit.ts';
import type { TcpContext } from './state.ts';

export const rule = rulesOver(({ rules }: TcpContext) => rules, {
  checksum: ['number', 'the checksum in the header'],
  computed: ['number', 'the checksum of the segment as it arrived'],
  first: ['number', 'the position of the segment in the stream'],
  expected: ['number', 'the position that is expected next', ({ receive }) => receive.next],
  ack: ['number', 'the acknowledgement number in the segment'],
  seq: ['number', 'the sequence number of this end’s SYN', ({ send }) => send.iss],
  duplicates: ['number', 'the duplicate acks in a row, with this one', ({ congestion }) => congestion.duplicates],
  srtt: ['time', 'the smoothed round-trip time'],
  rttvar: ['time', 'the variation of the round-trip time'],
  rto: ['time', 'the retransmission timeout so far', ({ timing }) => timing.rto],
  msl: ['time', 'the maximum segment lifetime', ({ settings }) => settings.msl],
  mss: ['number', 'the bytes in a full segment', ({ settings }) => settings.mss],
  window: ['number', 'the window in the last ack, in bytes', ({ send }) => send.edge - send.una],
  inFlight: ['number', 'the bytes sent and not acknowledged'],
  buffer: ['number', 'the bytes that the receive buffer can hold', ({ settings }) => settings.buffer],
  freed: ['number', 'the free bytes that are not yet reported'],
  acked: ['number', 'the bytes that this ack newly acknowledges'],
  cwnd: ['number', 'the congestion window, in bytes', ({ congestion }) => congestion.cwnd],
  ssthresh: ['number', 'the slow start threshold, in bytes', ({ congestion }) => congestion.ssthresh],
});
