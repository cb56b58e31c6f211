/** The congestion window: slow start, congestion avoidance, and what a loss does to it (RFC 5681, RFC 6582). */
import { clamp } from '../../toolkit.ts';
import { rule } from './facts.ts';
import { step, type WindowReason } from './messages.ts';
import { inFlight } from './sending.ts';
import { type Congestion, isSynAcknowledged, type Next, type TcpContext } from './state.ts';

/** In bytes. Only a changed rule gets so far. */
const MAX_WINDOW = 1_000_000_000;

function resize(context: TcpContext, reason: WindowReason, change: Partial<Congestion>): Next {
  const wanted = { ...context.congestion, ...change };
  const cwnd = clamp(wanted.cwnd, 1, MAX_WINDOW);
  const ssthresh = clamp(wanted.ssthresh, 1, MAX_WINDOW);
  return [{ ...context, congestion: { ...wanted, cwnd, ssthresh } }, [step('window', { cwnd, ssthresh, reason })]];
}

export const isSlowStart = rule('is-slow-start', {
  says: 'Below the threshold, the sender is in slow start.',
  source: 'RFC 5681 §3.1',
  facts: ['cwnd', 'ssthresh'],
  is: 'cwnd < ssthresh',
});

export const slowStartWindow = rule('slow-start', {
  says: 'In slow start, each ack adds up to one segment to the window.',
  source: 'RFC 5681 §3.1',
  facts: ['cwnd', 'acked', 'mss'],
  gives: 'number',
  is: 'cwnd + min(acked, mss)',
});

export const avoidanceWindow = rule('avoidance', {
  says: 'Otherwise it grows by one segment each time that a whole window is acknowledged.',
  source: 'RFC 5681 §3.1',
  facts: ['cwnd', 'mss'],
  gives: 'number',
  is: 'cwnd + mss',
});

/** New data is acknowledged, and no loss is being repaired. */
export function grow(context: TcpContext, acked: number): Next {
  const { congestion } = context;
  if (isSlowStart(context))
    return resize(context, 'slow-start', { duplicates: 0, cwnd: slowStartWindow(context, { acked }) });
  const credit = congestion.credit + acked;
  if (credit < congestion.cwnd) return [{ ...context, congestion: { ...congestion, duplicates: 0, credit } }, []];
  return resize(context, 'avoidance', {
    duplicates: 0,
    credit: credit - congestion.cwnd,
    cwnd: avoidanceWindow(context),
  });
}

export const lossThreshold = rule('threshold', {
  says: 'The threshold becomes half of what is in flight, and at least two segments.',
  source: 'RFC 5681 §3.1',
  facts: ['inFlight', 'cwnd', 'mss'],
  gives: 'number',
  is: 'max(inFlight / 2, 2 * mss)',
});

/** Fast retransmit. Each duplicate so far shows that a segment has left the network. */
export function startRecovery(context: TcpContext): Next {
  const { congestion, settings, send } = context;
  const ssthresh = lossThreshold(context, { inFlight: inFlight(context) });
  const cwnd = ssthresh + congestion.duplicates * settings.mss;
  return resize(context, 'fast-retransmit', { ssthresh, cwnd, credit: 0, recovering: true, recover: send.max });
}

/** Another duplicate during recovery: one more segment has left the network. */
export function inflate(context: TcpContext): Next {
  return resize(context, 'recovery', { cwnd: context.congestion.cwnd + context.settings.mss });
}

/** New data is acknowledged during recovery, but not all that was under way: there is another hole. */
export function deflate(context: TcpContext, acked: number): Next {
  const { mss } = context.settings;
  return resize(context, 'recovery', { cwnd: Math.max(mss, context.congestion.cwnd - acked) + mss });
}

export function endRecovery(context: TcpContext): Next {
  const cwnd = context.congestion.ssthresh;
  return resize(context, 'recovered', { cwnd, recovering: false, duplicates: 0, credit: 0 });
}

export const lossWindow = rule('loss-window', {
  says: 'After a timeout, the window starts again at one segment.',
  source: 'RFC 5681 §3.1',
  facts: ['cwnd', 'mss'],
  gives: 'number',
  is: 'mss',
});

/**
 * Nothing came back at all. A second timeout in a row halves nothing further, and nor does a lost SYN or SYN-ACK: no
 * data was in flight, so it says nothing about the capacity of the path (RFC 5681 §3.1).
 */
export function collapse(context: TcpContext): Next {
  const { congestion, send, timing } = context;
  const isNewLoss = timing.tries === 0 && isSynAcknowledged(context);
  const ssthresh = isNewLoss ? lossThreshold(context, { inFlight: inFlight(context) }) : congestion.ssthresh;
  const cwnd = lossWindow(context);
  return resize(context, 'timeout', { cwnd, ssthresh, credit: 0, duplicates: 0, recovering: false, recover: send.max });
}
