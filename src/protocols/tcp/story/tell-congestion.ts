/** Tells how the congestion window grows and why it is cut. */

import { say } from '#say';
import { type AtStep, inMs, narration, type Telling } from '../../toolkit.ts';
import { seemsLost } from '../algorithm/acknowledging.ts';
import { avoidanceWindow, isSlowStart, lossThreshold, lossWindow, slowStartWindow } from '../algorithm/congestion.ts';
import type { Delivered, messages, Resized, steps } from '../algorithm/messages.ts';
import { bytes, stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';
import { coursesOf } from '../figures/congestion-chart.ts';
import { ofAbort, ofQuiet, TROUBLE, tellDuplicates } from './tell-trouble.ts';

const focus = { chain: 1, effects: false };

const OVERFLOW: Telling = {
  title: 'The queue overflows',
  text: say`The path is full: the queue of its narrowest link <fault>drops a segment</fault>.`,
  focus,
};

export const tellCongestion = narration<typeof messages, typeof steps>({
  steps: {
    window: ofWindow,
    deliver: ofFirstToFinish,
    abort: ofAbort,
    discard: (at) => (at.detail.reason === 'queue full' ? OVERFLOW : ofQuiet(at)),
  },
  events: TROUBLE,
});

/** Of two streams, the first is read to its end: how far has the other got? */
function ofFirstToFinish({ who, past, scenario, world, detail }: AtStep<Delivered>): Telling | undefined {
  // Checked first, since the courses take a replay.
  if (scenario.processes.length < 4 || detail.to !== Number(scenario.options.bytes ?? options.bytes.fallback))
    return undefined;
  // Other faults can matter more than the round trips, or change them.
  if (scenario.faults.some((fault) => fault.kind !== 'degrade' || fault.at > 0 || fault.until !== undefined))
    return undefined;
  const courses = coursesOf(world(), past);
  const own = courses.find(({ peer }) => peer === who);
  const other = courses.find(({ peer }) => peer !== who);
  if (courses.length !== 2 || own?.roundTrip === undefined || other?.roundTrip === undefined) return undefined;
  const readBy = (process: string) =>
    stepsIn('deliver', past, { process }).reduce((sum, one) => sum + one.detail.data.length, 0);
  const read = readBy(other.peer);
  if (readBy(who) !== own.total || read >= other.total) return undefined;
  return {
    title: `${who} is done first`,
    text: say`With a round trip of ${inMs(own.roundTrip, 0)}, ${who} has read <settled>all ${bytes(own.total)}</settled>. With ${inMs(other.roundTrip, 0)}, ${other.peer} has read ${bytes(read)}.`,
    weight: 'key',
    focus,
  };
}

function ofWindow({
  who,
  scenario,
  decided,
  detail: { cwnd, ssthresh, reason },
}: AtStep<Resized>): Telling | undefined {
  const mss = Number(scenario.options.mss ?? options.mss.fallback);
  const plain = say`${who} gets an ack for new data. Its congestion window is now ${bytes(cwnd)}.`;
  if (reason === 'slow-start') {
    const text = say`Slow start: the congestion window of ${who} <now>doubles every round trip</now>.`;
    const weight = cwnd < 8 * mss ? 'detail' : 'turn';
    return {
      title: 'Slow start',
      text,
      plain,
      assumes: [slowStartWindow],
      weight,
      rule: isSlowStart,
      focus,
    };
  }
  if (reason === 'avoidance' && cwnd <= ssthresh + 4 * mss) {
    const before = decided(avoidanceWindow)?.facts.cwnd;
    if (cwnd - mss !== before) return { title: 'Congestion avoidance', text: plain, plain, weight: 'detail', focus };
    const text = say`Above ${ssthresh} bytes the congestion window of ${who} grows by only <now>one segment a round trip</now>.`;
    const weight = cwnd < ssthresh + 3 * mss ? 'detail' : 'turn';
    return { title: 'Slow growth', text, plain, weight, rule: isSlowStart, focus };
  }
  if (reason === 'timeout') {
    const text = say`${who} times out without an acknowledgement, and <fault>starts again</fault> with a congestion window of ${cwnd === mss ? 'one segment' : bytes(cwnd)}.`;
    return {
      title: 'Timeout',
      text,
      despite: [lossWindow, lossThreshold],
      weight: 'key',
      focus,
    };
  }
  if (reason !== 'fast-retransmit') return undefined;
  // The new size is half of what is in flight, which can be much less than the window.
  const before = decided(lossThreshold)?.facts.cwnd ?? 0;
  const isHalf = Math.abs(before - 2 * ssthresh) <= before / 5;
  const extra = cwnd > ssthresh ? say`, plus ${cwnd - ssthresh} during fast recovery` : '';
  const fault = say`${isHalf ? 'halves' : 'sets'} its congestion window`;
  const text = say`${tellDuplicates(decided(seemsLost)?.facts.duplicates, 'acknowledgement')}: ${who} thinks a segment is lost and <fault>${fault}</fault> to ${ssthresh} bytes${extra}.`;
  const title = isHalf ? 'The window is halved' : 'Fast retransmit';
  return {
    title,
    text,
    weight: 'key',
    rule: lossThreshold,
    despite: [seemsLost, lossThreshold],
    focus,
  };
}
