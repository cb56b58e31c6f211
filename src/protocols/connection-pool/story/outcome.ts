/** Whether the sockets were enough. */

import { say } from '#say';
import { count, type EndedRun, joined, type OutcomeTelling, type World } from '../../toolkit.ts';
import { CLIENT, stepsIn } from '../algorithm/messages.ts';
import { peakTimeWait, requestJobs, tellFailed } from './work.ts';

export function outcome(_: World, { trace }: EndedRun): OutcomeTelling {
  const shortages = stepsIn('no-socket', trace);
  if (shortages.length > 0) {
    const failed = requestJobs(trace).filter(({ status }) => status === 'refused' || status === 'abandoned').length;
    const fault = say`${CLIENT} had no free socket`;
    const cause = shortages.every(({ detail }) => detail.waiting === 0)
      ? say`every socket had a connection`
      : say`closed connections kept their sockets in TIME-WAIT`;
    const subject =
      failed === shortages.length
        ? say`<fault>${fault}</fault>`
        : say`For ${shortages.length} of them, <fault>${fault}</fault>`;
    const text = joined([tellFailed(failed), say`${subject}, because ${cause}.`]);
    return { result: 'allowed', title: 'The sockets ran out', text, isKey: true };
  }
  if (trace.steps('answer').length === 0) return { result: 'open', text: 'No response has arrived yet.' };
  const peak = peakTimeWait(trace);
  const reason =
    trace.steps('reuse').length > 0
      ? say`Thanks to its pool, it opened only ${count(trace.steps('open').length, 'connection')}.`
      : peak > 0 && say`At most ${count(peak, 'socket')} ${peak === 1 ? 'was' : 'were'} in TIME-WAIT at once.`;
  const safe = say`${CLIENT} never ran out of sockets.`;
  return { result: 'fine', title: 'The sockets were enough', text: joined([safe, reason]), safe, isKey: true };
}
