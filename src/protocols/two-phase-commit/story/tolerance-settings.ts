/** When it helps a database in doubt to ask the other databases. */
import { type EventId, eventsOfKind, type FinishedRun, type SettingChange } from '../../../core/sim/define.ts';
import { triggerOf } from '../../common/past-events.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name !== 'termination') return undefined;
  const isCooperative = change.now === 'cooperative';
  const { trace } = isCooperative ? run : before;
  const sends = eventsOfKind(trace, 'send');
  if (sends.every((id) => trace.word(id) !== 'AskOutcome'))
    return 'No database asks for the decision in this run, so it does not matter whom it would ask.';
  for (const { id, process } of stepsIn('decide', trace)) {
    const answer = triggerOf(trace, id);
    if (answer?.kind !== 'receive' || answer.type !== 'Decision' || isCoordinator(answer.from)) continue;
    return isCooperative
      ? `Any database that is not in doubt can tell the outcome, so ${process} need not wait for the coordinator.`
      : `${process} may no longer ask ${answer.from}, which could tell it the outcome, so it must wait for the coordinator.`;
  }
  const isDatabase = (id: EventId) => !isCoordinator(trace.lanes[trace.lane(id)] ?? '');
  const isAsked = eventsOfKind(trace, 'receive').some((id) => trace.word(id) === 'AskOutcome' && isDatabase(id));
  return isAsked && !sends.some((id) => trace.word(id) === 'Decision' && isDatabase(id))
    ? 'Asking the other databases does not help here: each one that the question reaches is in doubt too.'
    : undefined;
}
