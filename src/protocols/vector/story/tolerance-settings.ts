/** A vector grows with the processes, and a delay matters only through the order of events. */
import { isSame } from '../../../core/base/is-same.ts';
import { eventsOfKind, type FinishedRun, type SettingChange, type Trace } from '../../../core/sim/define.ts';

export function ofSetting(change: SettingChange, { trace }: FinishedRun, before: FinishedRun): string | undefined {
  if (change.name === 'processes')
    return `A vector has one counter for each process, so every timestamp now has ${change.now} numbers instead of ${change.before}.`;
  if (change.name !== 'network.delay') return undefined;
  const now = receivesIn(trace);
  const old = receivesIn(before.trace);
  if (now.size > 0 && isSame([...now].sort(), [...old].sort()))
    return 'Each process has its events in the same order as before, and a vector counts events, not time.';
  return [...now].some(([message, place]) => (old.get(message) ?? place) !== place)
    ? 'Messages now arrive at other points among their receivers’ events. The vectors depend on that order, not on time.'
    : undefined;
}

/** By message, the place of its arrival among the receiver's events. */
function receivesIn(trace: Trace): ReadonlyMap<string, number> {
  return new Map(
    eventsOfKind(trace, 'receive').map((id) => [
      `${trace.address(id)} ${trace.copy(id)}`,
      trace.vector(id, trace.lane(id)),
    ]),
  );
}
