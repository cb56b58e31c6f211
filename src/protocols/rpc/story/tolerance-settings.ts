/** Why a changed setting has its effect on this run. */
import { lengthText } from '../../../core/base/words.ts';
import { eventsOfKind, type FinishedRun, type SettingChange } from '../../../core/sim/define.ts';
import { brokerOf } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { scenario, trace } = run;
  if (change.name !== 'timeout' || scenario.flaws.includes('no-retry')) return undefined;
  if (Object.values(scenario.processOptions).some((one) => 'timeout' in one)) return undefined;
  const timeout = lengthText(Number(change.now));
  const retries = stepsIn('retry', trace).length;
  if (retries === 0) {
    const isAnswered = trace.operations.length > 0 && trace.operations.every(({ status }) => status === 'ok');
    return isAnswered && !brokerOf(scenario.processes) ? strings.repliesInTime(timeout) : undefined;
  }
  if (eventsOfKind(trace, 'lost').length > 0 || eventsOfKind(trace, 'crash').length > 0)
    return strings.retriesAfter(timeout, lengthText(Number(change.before)));
  return retries > stepsIn('retry', before.trace).length ? strings.retriesEarly(timeout) : undefined;
}
