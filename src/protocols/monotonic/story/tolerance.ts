/** Durations do not depend on the time of day. */
import { say } from '#say';
import { eventsOfKind, type Tolerance } from '../../../core/sim/define.ts';

export const tolerance: Tolerance = {
  despite: ['measure-with-time-of-day'],
  ofClock: ({ kind, process }, { scenario }) =>
    kind === 'skew' &&
    scenario.flaws.length === 0 &&
    say`The time of day jumps, but ${process} measures its jobs on the monotonic clock, which does not jump.`,
  ofFault(fault, { scenario: { processes, flaws }, trace, hit }) {
    const [server] = processes;
    const isOutage = fault.kind === 'crash' || fault.kind === 'pause';
    if (isOutage && fault.process !== server)
      return (
        fault.kind === 'crash' &&
        eventsOfKind(trace, 'restart').some((id) => trace.at(id) === fault.until) &&
        say`${fault.process} does not measure the job that the crash cuts short, and starts a new one at its restart.`
      );
    const isPoll = fault.kind === 'trigger' && fault.timer === 'poll';
    return (
      flaws.length === 0 &&
      (isOutage || isPoll || (hit.length > 0 && fault.kind !== 'duplicate')) &&
      say`Replies of ${server} set only the time of day, and jobs are timed with the monotonic clock.`
    );
  },
};
