/** Why a changed setting has its effect on this run. */
import { lengthText } from '../../../core/base/words.ts';
import { eventsOfKind, type FinishedRun, isOriginal, type SettingChange } from '../../../core/sim/define.ts';
import { falseSuspicions } from '../../common/detection.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';
import * as strings from '../strings.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { name } = change;
  const { scenario, trace } = run;
  if (!isOriginal(scenario) || Object.keys(scenario.processOptions).length > 0 || trace.streams) return undefined;
  const isPing = scenario.options.style === 'ping';
  if (name === 'style') return isPing ? strings.pingsNeedPongs : strings.heartbeatsNeedNoReply;
  const timeout = Number(scenario.options.timeout ?? options.timeout.fallback);
  const period = Number(scenario.options.period ?? options.period.fallback);
  const mistakes = falseSuspicions(trace).length;
  const oldMistakes = falseSuspicions(before.trace).length;
  const hasLoss = eventsOfKind(trace, 'lost').some((id) => trace.word(id) === 'loss');
  if (isPing || (name !== 'timeout' && name !== 'network.loss')) return undefined;
  if (mistakes > oldMistakes && timeout < period)
    return name === 'timeout' ? strings.shorterThanPeriod(lengthText(period), lengthText(timeout)) : undefined;
  if (mistakes > oldMistakes && hasLoss)
    return timeout < 2 * period
      ? strings.oneLoss(lengthText(period), lengthText(timeout))
      : strings.lossesInARow(lengthText(period), lengthText(timeout), Math.floor(timeout / period));
  if (mistakes === 0 && (name === 'timeout' ? oldMistakes > 0 : hasLoss))
    return strings.alwaysHeardInTime(lengthText(timeout));
  return name === 'timeout' && stepsIn('suspect', trace).some(({ detail }) => !detail.announced)
    ? strings.timeoutMoves(lengthText(timeout), lengthText(Number(change.before)))
    : undefined;
}
