/** Rules left out, each in one place. */
import { defineFlaw } from '../../../core/sim/define.ts';

export const noChecksum = defineFlaw({
  id: 'no-checksum',
  title: 'No checksum',
  rule: 'A segment with a wrong checksum is discarded.',
  source: 'RFC 9293 §3.1',
  breaks: ['prefix'],
});

export const noRetransmission = defineFlaw({
  id: 'no-retransmission',
  title: 'No retransmission timer',
  rule: 'A segment that is not acknowledged in time is sent again.',
  source: 'RFC 9293 §3.8.1, RFC 6298',
  breaks: ['arrives-whole'],
});

export const noTimeWait = defineFlaw({
  id: 'no-time-wait',
  title: 'No TIME-WAIT',
  rule: 'The end that closes first waits for two segment lifetimes before it opens a new connection.',
  source: 'RFC 9293 §3.6.1',
  breaks: ['prefix', 'no-old-segment'],
});

export const ignoreTheWindow = defineFlaw({
  id: 'ignore-the-window',
  title: 'The receive window is ignored',
  rule: 'A sender never has more bytes in flight than the receive window allows.',
  source: 'RFC 9293 §3.8.6',
  breaks: ['within-window'],
});

export const noProbes = defineFlaw({
  id: 'no-probes',
  title: 'No window probes',
  rule: 'A sender that waits for a zero window to open probes it from time to time.',
  source: 'RFC 9293 §3.8.6.1',
  breaks: ['arrives-whole'],
});
