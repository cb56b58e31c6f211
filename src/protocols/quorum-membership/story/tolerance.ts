/** A majority keeps working, and one vote declares nobody dead. */
import { say, type Words } from '#say';
import {
  durationsOnly,
  type Fault,
  type FaultedRun,
  ifHarmless,
  majorityNeed,
  type Tolerance,
} from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['trust-yourself', 'declare-alone'],
  needs: ({ scenario }) =>
    scenario.flaws.includes('trust-yourself')
      ? []
      : [majorityNeed(scenario.processes, 'nodes', (count) => `a member needs the support of ${count}`)],
  ofClock: durationsOnly,
  ofFault: (fault, run) => ifHarmless(whyHarmless(fault, run)),
};

function whyHarmless(fault: Fault, run: FaultedRun): Words | undefined {
  const { scenario, trace, hit } = run;
  if (fault.kind === 'trigger') {
    const votes = stepsIn('vote', trace, { process: fault.process }).some(({ at }) => at === fault.at);
    return fault.timer === 'heartbeat' && !votes
      ? 'An early heartbeat only shows sooner that the node is alive.'
      : undefined;
  }
  if (hit.length === 0) return undefined;
  if (fault.kind === 'duplicate')
    return 'Each node counts only once towards a majority, however often its message arrives.';
  return scenario.flaws.length === 0 && fault.kind === 'cut'
    ? ofCutLink([fault.from, fault.to], fault.at, run)
    : undefined;
}

/** The ends of the link vote against each other, and no such vote is part of a majority. */
function ofCutLink(ends: readonly string[], since: number, { scenario, trace }: FaultedRun): Words | undefined {
  const hasVote = stepsIn('vote', trace).some(
    ({ at, process, detail }) => at > since && ends.includes(process) && ends.includes(detail.dead),
  );
  const counts = stepsIn('declare', trace).some(
    ({ at, detail }) => at > since && ends.includes(detail.dead) && detail.voters.some((id) => ends.includes(id)),
  );
  const { count } = majorityNeed(scenario.processes);
  return hasVote && !counts
    ? say`One cut link brings only one vote against a node, and it takes ${count} to declare it dead.`
    : undefined;
}
