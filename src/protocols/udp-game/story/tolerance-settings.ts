/** Why a changed setting has its effect on this run. */
import { lengthText } from '../../../core/base/words.ts';
import { eventsOfKind, type FinishedRun, isOriginal, type SettingChange } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting(change: SettingChange, run: FinishedRun): string | undefined {
  const { scenario, trace } = run;
  if (!isOriginal(scenario)) return undefined;
  const losses = eventsOfKind(trace, 'lost').filter((id) => trace.word(trace.cause(id)) === 'Snapshot');
  if (change.name === 'tick')
    return trace.streams
      ? undefined
      : `A picture now ages about ${lengthText(Number(change.now))} until the next snapshot${losses.length > 0 ? ', and each lost snapshot adds as much again' : ''}.`;
  if (change.name !== 'network.loss' && change.name !== 'network.transport') return undefined;
  if (!losses.some((id) => change.name === 'network.transport' || trace.word(id) === 'loss')) return undefined;
  if (trace.streams) return 'A stream sends each lost snapshot again, and all newer snapshots must wait behind it.';
  return stepsIn('show', trace).some(({ detail }) => detail.missed > 0)
    ? 'UDP sends no lost snapshot again: a player keeps its old picture until a newer snapshot replaces it.'
    : undefined;
}
