/** The sentence for a whole run of one observer: its mistakes, how soon it noticed a crash, and why. */
import { count, inMs, joined } from '../../../core/base/words.ts';
import type { ProcessId, Trace } from '../../../core/sim/define.ts';
import { isDown, outagesOf, type Pair } from '../../../draw/scene/plot/parts.ts';
import { type Accrual, learntOf, suspectsOf } from '../algorithm/detector.ts';
import type { Course } from '../story/courses.ts';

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
  const isSuspected = suspectsOf(state).includes(subject);
  if (state.flaws.includes('learn-silence') && isDown(trace, subject, now) && suspicions.length === 0)
    return `${observer} counts the silence itself as heartbeat gaps, so the silence looks normal. φ stays below the threshold, and the crash of ${subject} is not noticed.`;
  const wrong = suspicions.filter(([at]) => !isDown(trace, subject, at));
  const mistakes =
    wrong.length === 0
      ? `never suspected ${subject} wrongly`
      : `suspected ${subject} wrongly ${wrong.length === 1 ? 'once' : count(wrong.length, 'time')}`;
  const delay = suspicions.flatMap(([at]) => detectionTime(trace, subject, at) ?? []).at(-1);
  const noticed = delay !== undefined && `It noticed the crash after ${inMs(delay, 0)}.`;
  if (state.flaws.includes('forget-intervals'))
    return joined([
      `${observer} remembers only the last heartbeat gap, so φ shoots up when a long gap follows a short one.`,
      suspicions.length === 0 && outagesOf(trace, subject, now).length === 0
        ? `It reaches ${peakOf(course)[1].toFixed(1)} although ${subject} is up.`
        : `${observer} ${mistakes}.`,
      noticed,
    ]);
  const longest = Math.max(
    0,
    ...(state.peers[subject]?.intervals.slice(Math.max(0, state.peers[subject].intervals.length - samples)) ?? []),
  );
  if (delay !== undefined && isSuspected && longest > 4 * period && delay > 3 * period)
    return `${observer} has seen a gap of ${inMs(longest, 0)} between heartbeats, and now tolerates long gaps. So φ climbs slowly, and the crash is noticed only after ${inMs(delay, 0)}.`;
  const calm = arrivals.filter((at) => at > (wrong.at(-1)?.[0] ?? now)).length;
  const hasAdapted = calm >= CALM && model !== 'exponential' && learntOf(state, subject).deviation > 2 * minDeviation;
  const peak =
    suspicions.length === 0 &&
    state.flaws.length === 0 &&
    `φ followed its formula, and peaked at ${peakOf(course)[1].toFixed(1)}.`;
  return hasAdapted && !noticed
    ? `${observer} ${mistakes}. Then it learnt that the heartbeats are irregular, and φ stayed below the threshold.`
    : joined([`With a threshold of ${threshold}, ${observer} ${mistakes}.`, noticed, peak]);
}

export function peakOf({ points }: Course): Pair {
  return points.reduce((best, point) => (point[1] > best[1] ? point : best), [0, 0]);
}
