/** Whether a jump of the time of day has spoiled a duration. */
import { say } from '#say';
import { count, type OutcomeTelling, type RunSoFar, type World } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { durationText, isMismeasured, SAME } from './tell.ts';

export function outcome(_world: World, { scenario, trace }: RunSoFar): OutcomeTelling {
  const jobs = stepsIn('measured', trace).map(({ detail }) => detail);
  const wrong = jobs.filter(isMismeasured);
  if (jobs.length === 0) return { result: 'open', text: 'No job has finished yet.' };
  const off = jobs.filter(({ duration, monotonic }) => Math.abs(duration - monotonic) >= SAME);
  const [first] = off;
  if (first && jobs.some(({ duration, wall }) => duration !== wall))
    return {
      result: 'allowed',
      title: 'Wrong durations',
      text: say`${off.length} of ${count(jobs.length, 'job')} got a wrong duration. The first was measured as ${durationText(first.duration)} instead of ${durationText(first.monotonic)}.`,
    };
  if (wrong.length === 0)
    return {
      result: 'fine',
      title: 'The same durations',
      text: say`Both clocks gave the same duration for every job, to within 1 ms.${scenario.faults.some(({ kind }) => kind === 'drift') ? say` Drift affects both alike.` : ''}`,
    };
  const jumps = say`The time of day jumped by 1 ms or more during ${count(wrong.length, 'job')}.`;
  return off.length > 0
    ? {
        result: 'allowed',
        title: 'Wrong durations',
        text: say`${jumps} Jobs are timed with that clock, so those durations are wrong.`,
      }
    : {
        result: 'fine',
        title: 'No harm done',
        text: say`${jumps} That did no harm, because jobs are timed with the monotonic clock.`,
      };
}
