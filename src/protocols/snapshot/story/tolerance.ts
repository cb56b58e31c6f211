/** Why a snapshot is right in spite of a fault. */
import { say, type Words } from '#say';
import { eventsOfKind, type Fault, type RunSoFar, type Tolerance } from '../../../core/sim/define.ts';
import { wipedAt } from '../../common/past-events.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { allTotals } from './totals.ts';

export const tolerance: Tolerance = {
  despite: ['channels-not-recorded', 'late-markers'],
  ofFault(fault, run) {
    const all = allTotals(run.world);
    const isRight = all.every((one) => one.isFinished && one.inAccounts + one.inChannels === one.money);
    return all.length > 0 && isRight ? reasonFor(fault, run, run.hit.length) : undefined;
  },
};

function reasonFor(fault: Fault, run: RunSoFar, hits: number): Words | false {
  const { scenario, trace } = run;
  if (fault.at > (stepsIn('finish', trace).at(-1)?.at ?? 0)) return false;
  const isFifo = scenario.network.fifo || trace.streams;
  if (fault.kind === 'delay')
    return isFifo && hits > 0 && 'A FIFO channel keeps payments and markers in order, however late they arrive.';
  if (fault.kind === 'pause') {
    const hasWaited = eventsOfKind(trace, 'receive').some(
      (id) => trace.lanes[trace.lane(id)] === fault.process && trace.at(id) === fault.until,
    );
    return (
      isFifo && hasWaited && say`The messages wait for ${fault.process} in order, and the algorithm has no deadline.`
    );
  }
  if (fault.kind !== 'crash' || fault.until === undefined) return false;
  const missesAny = eventsOfKind(trace, 'lost').some((id) => trace.lanes[trace.to(id)] === fault.process);
  return (
    hits === 0 &&
    !missesAny &&
    wipedAt(run, fault.process) < 0 &&
    say`${fault.process} misses no message while it is down, and its disk keeps its balance and all that it has recorded.`
  );
}
