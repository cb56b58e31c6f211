/** A database knows of a crash only by a timeout. */
import { roundedLength } from '../../../core/base/words.ts';
import { eventsOfKind, type FinishedRun, type SettingChange, statesIn } from '../../../core/sim/define.ts';
import { isForced } from '../../common/past-events.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { participant } from '../algorithm/participant.ts';

export function ofSetting({ name, now }: SettingChange, { trace, world }: FinishedRun): string | undefined {
  if (name !== 'coordinatorTimeout') return undefined;
  if (statesIn(participant, world).some(({ options }) => options.coordinatorTimeout !== now)) return undefined;
  const timeout = roundedLength(Number(now));
  const timer = eventsOfKind(trace, 'timer').find((id) => trace.word(id) === name);
  if (timer === undefined) return `No database waits ${timeout} for its coordinator, so this timeout never runs out.`;
  const suspicion = stepsIn('suspect', trace).find(({ id }) => trace.cause(id) === timer);
  if (suspicion === undefined || isForced(trace, timer)) return undefined;
  const { process, detail } = suspicion;
  const hasCrashed = eventsOfKind(trace, 'crash').some(
    (id) => id < timer && trace.lanes[trace.lane(id)] === detail.process,
  );
  return hasCrashed
    ? `Only a timeout tells ${process} that ${detail.process} has crashed, so it first waits ${timeout} with its data locked.`
    : `${detail.process} has not crashed, but ${process} waits ${timeout} for its next message, and cannot tell the difference.`;
}
