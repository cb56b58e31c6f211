/** The retransmission timeout: round trips measured, smoothed and doubled in whole microseconds (RFC 6298). */

import { clamp, type Micros } from '../../toolkit.ts';
import { rule } from './facts.ts';
import { step } from './messages.ts';
import type { Next, TcpContext, Timing } from './state.ts';

/** `una` has moved: a segment under measurement that it passed gives a round trip. */
export function measure(context: TcpContext, now: Micros): Next {
  const { timing, send } = context;
  const { sample } = timing;
  const fresh: Timing = { ...timing, tries: 0, probes: 0 };
  if (sample === undefined || send.una <= sample.offset) return [{ ...context, timing: fresh }, []];
  const took = now - sample.at;
  const estimated = estimate(context, fresh, took);
  const { srtt = 0, rto } = estimated;
  return [{ ...context, timing: estimated }, [step('rtt', { sample: took, srtt, rto })]];
}

export const timeout = rule('timeout', {
  says: 'The timeout is the smoothed round trip plus four times its variation, or plus one clock tick.',
  source: 'RFC 6298',
  facts: ['srtt', 'rttvar'],
  gives: 'time',
  is: 'srtt + max(1ms, 4 * rttvar)',
});

function estimate(context: TcpContext, timing: Timing, took: Micros): Timing {
  const { leastTimeout, mostTimeout } = context.settings;
  const { srtt, rttvar } = timing;
  const smooth = srtt === undefined ? took : srtt + Math.floor((took - srtt) / 8);
  const spread = srtt === undefined ? Math.floor(took / 2) : rttvar + Math.floor((Math.abs(srtt - took) - rttvar) / 4);
  const rto = Math.min(mostTimeout, Math.max(leastTimeout, timeout(context, { srtt: smooth, rttvar: spread })));
  return { ...timing, srtt: smooth, rttvar: spread, rto, sample: undefined };
}

export const nextTimeout = rule('back-off', {
  says: 'The timeout doubles.',
  source: 'RFC 6298',
  facts: ['rto'],
  gives: 'time',
  is: '2 * rto',
});

/** After a timeout nothing under way is measured. The initial timeout may lie outside the limits. */
export function backOff(context: TcpContext): Timing {
  const { timing, settings } = context;
  const least = Math.min(timing.rto, settings.leastTimeout);
  const rto = clamp(nextTimeout(context), least, Math.max(timing.rto, settings.mostTimeout));
  return { ...timing, rto, sample: undefined, tries: timing.tries + 1 };
}
