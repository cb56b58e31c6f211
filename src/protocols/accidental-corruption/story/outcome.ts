/** Whether the client learned the right time, and how many answers its checks caught. */
import { count, inMs } from '../../../core/base/words.ts';
import type { EndedRun, OutcomeTelling, World } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isOutOfBound } from '../claims/claims.ts';

export function outcome(_: World, { scenario, trace }: EndedRun): OutcomeTelling {
  const [client] = scenario.processes;
  const accepted = stepsIn('accept', trace);
  const undecided = stepsIn('undecided', trace);
  const rounds = count(accepted.length + undecided.length, 'round');
  const worst = accepted.reduce((most, { at, detail }) => Math.max(most, Math.abs(detail.time - at)), 0);
  const wrong = accepted.filter(isOutOfBound).length;
  if (wrong > 0) {
    const fault = `${client} accepted a wrong time`;
    const text = `${fault} in ${wrong} of ${rounds}, off by up to ${inMs(worst, 0)}. None of its checks caught that.`;
    return { text, result: 'allowed', phrases: { fault } };
  }
  if (accepted.length === 0) return { text: `The run ends before ${client} has accepted a time.`, result: 'open' };
  const caught = stepsIn('reject', trace).length + stepsIn('outvote', trace).length;
  const checks = caught === 0 ? '' : ` Its checks filtered out ${count(caught, 'answer')}.`;
  const corrected = trace.steps('correct').length;
  const code = corrected === 0 ? '' : ` It corrected ${count(corrected, 'answer')}.`;
  const safe = `Every time that ${client} accepted was within ${Math.ceil(worst / 1000)} ms of true time.`;
  const gaps = undecided.length === 0 ? '' : ` It got no time in ${undecided.length} of ${rounds}.`;
  return { safe, text: `${safe}${code}${checks}${gaps}`, result: 'fine' };
}
