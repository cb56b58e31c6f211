/** The sentence for a whole run of one observer: its mistakes, how soon it noticed a crash, and why. */
import { count, inMs, isDown, joined, outagesOf, type Pair, type ProcessId, type Trace } from '../../toolkit.ts';
import { type Accrual, ignoresSilence, learntOf, windowSize } from '../algorithm/detector.ts';
import type { Course } from './courses.ts';

/** After this many heartbeats without a mistake, the detector has adapted. */
const CALM = 30;

/** From the crash that a suspicion is about to the suspicion, µs; undefined if it is false. */
export function detectionTime(trace: Trace, subject: ProcessId, at: number): number | undefined {
  const crash = outagesOf(trace, subject, Infinity).find(
    ({ kind, span }) => kind === 'crash' && span[0] <= at && at < span[1],
  );
  return crash && at - crash.span[0];
}

export function summaryOf(course: Course, state: Accrual, subject: ProcessId, trace: Trace, now: number): string {
  const { observer, suspicions, arrivals } = course;
  const { threshold, period, samples, minDeviation, model } = state.options;
  const [, peak] = peakOf(course);
  if (!ignoresSilence(state) && isDown(trace, subject, now) && suspicions.length === 0 && peak < threshold)
    return `${observer} counts the silence itself as heartbeat gaps, so the silence looks normal. φ stays below the threshold, and the crash of ${subject} is not noticed.`;
  const wrong = suspicions.filter(([at]) => !isDown(trace, subject, at));
  const times = wrong.length === 1 ? 'once' : count(wrong.length, 'time');
  const mistakes = wrong.length === 0 ? `never suspected ${subject} wrongly` : `suspected ${subject} wrongly ${times}`;
  const delay = suspicions.flatMap(([at]) => detectionTime(trace, subject, at) ?? []).at(-1);
  const noticed = delay !== undefined && `It noticed the crash after ${inMs(delay, 0)}.`;
  const peaked = suspicions.length === 0 && `φ peaked at ${peak.toFixed(1)}.`;
  if (windowSize(state) <= 1)
    return `${observer} remembers only the last heartbeat gap, so φ shoots up when a long gap follows a short one. ${peaked || `${observer} ${mistakes}.`}`;
  const gaps = state.peers[subject]?.intervals;
  const longest = Math.max(0, ...(gaps?.slice(Math.max(0, gaps.length - Math.min(samples, windowSize(state)))) ?? []));
  if (delay !== undefined && isDown(trace, subject, now) && longest > 4 * period && delay > 3 * period)
    return `${observer} has seen a gap of ${inMs(longest, 0)} between heartbeats, and now tolerates long gaps. So φ climbs slowly, and the crash is noticed only after ${inMs(delay, 0)}.`;
  const calm = arrivals.filter((at) => at > (wrong.at(-1)?.[0] ?? now)).length;
  const hasAdapted = calm >= CALM && model !== 'exponential' && learntOf(state, subject).deviation > 2 * minDeviation;
  return hasAdapted && !noticed
    ? `${observer} ${mistakes}. Then it learnt that the heartbeats are irregular, and made no new mistake.`
    : joined([`With a threshold of ${threshold}, ${observer} ${mistakes}.`, noticed, peaked]);
}

export function peakOf({ points }: Course): Pair {
  return points.reduce((best, point) => (point[1] > best[1] ? point : best), [0, 0]);
}
