/** Whether the sockets were enough. */

import { count, joined } from '../../../core/base/words.ts';
import type { EndedRun, OutcomeTelling, World } from '../../../core/sim/define.ts';
import { CLIENT, stepsIn } from '../algorithm/messages.ts';
import { peakTimeWait, requestJobs } from './work.ts';

export function outcome(_: World, { trace }: EndedRun): OutcomeTelling {
  const peak = peakTimeWait(trace);
  const held =
    peak === 0
      ? 'No socket went into TIME-WAIT.'
      : `Closed connections held up to ${count(peak, 'socket')} in TIME-WAIT.`;
  const failed = stepsIn('no-socket', trace).length;
  if (failed > 0) {
    const fault = `${count(failed, 'request')} failed`;
    const late = stepsIn('time-out', trace).length;
    const text = joined([
      held,
      `${fault}, because ${CLIENT} had no free socket.`,
      late > 0 && `Another ${late} timed out.`,
    ]);
    return { result: 'allowed', title: 'The sockets ran out', text, phrases: { fault }, isKey: true };
  }
  const answers = stepsIn('answer', trace).length;
  if (answers === 0) return { result: 'open', text: 'No response has arrived yet.' };
  const { length } = requestJobs(trace).filter(({ status }) => status === 'waiting');
  const text = joined([
    `${CLIENT} opened ${count(stepsIn('open', trace).length, 'connection')}, and got ${count(answers, 'response')}.`,
    length > 0 && `${count(length, 'request')} ${length === 1 ? 'is' : 'are'} still under way.`,
    held,
  ]);
  return { result: 'fine', title: 'The sockets were enough', text, isKey: true };
}
