/** A majority keeps working, and only a whole timeout of silence costs a vote. */
import {
  durationsOnly,
  type EventId,
  type Fault,
  majorityNeed,
  type RunSoFar,
  type Tolerance,
} from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  needs: ({ scenario }) => [
    majorityNeed(scenario.processes, 'nodes', (count) => `a member needs the support of ${count}`),
  ],
  ofClock: durationsOnly,
  ofFault(fault, run) {
    const text = whyHarmless(fault, run, run.hit);
    return text ? { text, isTolerated: true, isOnlyIfHarmless: true } : undefined;
  },
};

function whyHarmless(fault: Fault, { trace }: RunSoFar, hit: readonly EventId[]): string | undefined {
  if (fault.kind === 'trigger')
    return fault.timer === 'heartbeat' ? 'An early heartbeat only shows sooner that the node is alive.' : undefined;
  const [first] = hit;
  if (first === undefined) return undefined;
  if (fault.kind === 'duplicate')
    return 'Each node counts only once towards a majority, however often its message arrives.';
  const ends = new Set(hit.flatMap((id) => [trace.lanes[trace.from(id)], trace.lanes[trace.to(id)]]));
  const isBrief = fault.kind === 'drop' || fault.kind === 'delay' || ('until' in fault && fault.until !== undefined);
  const hasVote = stepsIn('vote', trace).some(
    ({ id, process, detail }) => id > first && ends.has(process) && ends.has(detail.dead),
  );
  return isBrief && !hasVote && hit.some((id) => trace.word(id) === 'Heartbeat')
    ? 'A node is voted dead only after a whole timeout without a heartbeat, and this gap is shorter.'
    : undefined;
}
