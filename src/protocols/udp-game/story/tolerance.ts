/** Why the game needs no single message, and no single player. */
import { say } from '#say';
import { type Fault, type FaultedRun, harmful, type Tolerance, type Why } from '../../../core/sim/define.ts';
import { isPlayer, payloadAt, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = { despite: ['show-what-arrives', 'wait-for-each'], ofFault };

function ofFault(fault: Fault, { scenario, trace, hit }: FaultedRun): Why {
  if (fault.kind === 'wipe' && !trace.streams && isPlayer(fault.process))
    return (
      stepsIn('show', trace, { process: fault.process }).some(({ at }) => at > fault.at) &&
      say`Each snapshot holds the whole game, so ${fault.process} has its picture back with the next one.`
    );
  const send = hit.findLast((id) => trace.word(id) === 'Snapshot');
  if (send === undefined) return undefined;
  const process = trace.lanes[trace.to(send)] ?? '';
  if (trace.streams) {
    const isShownLater = stepsIn('show', trace, { process }).some(({ id }) => id > send);
    const isHeldUp = isShownLater && ['drop', 'delay', 'cut', 'isolate', 'partition'].includes(fault.kind);
    return harmful(
      isHeldUp ? 'A stream keeps the order, so new snapshots must wait until the missing ones arrive.' : undefined,
    );
  }
  const number = payloadAt('Snapshot', trace, send)?.number ?? 0;
  const later = (name: 'show' | 'late') => stepsIn(name, trace, { process }).filter(({ id }) => id > send);
  if (fault.kind === 'duplicate')
    return (
      scenario.flaws.length === 0 &&
      later('late').some(({ detail }) => detail.number === number) &&
      say`The copy is not newer than the picture of ${process}, so ${process} drops it.`
    );
  if (scenario.flaws.includes('wait-for-each')) return undefined;
  if (fault.kind === 'delay' && scenario.flaws.includes('show-what-arrives')) return undefined;
  const next = later('show').find(({ detail }) => detail.number >= number)?.detail.number;
  if (next === undefined || next === number) return undefined;
  return say`Each snapshot holds the whole game, so snapshot ${next} makes up for all that ${process} has missed.`;
}
