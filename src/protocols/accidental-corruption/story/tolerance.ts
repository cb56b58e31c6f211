/** Why the client gets the right time despite a fault. */
import { say } from '#say';
import type { Fault, FaultedRun, Tolerance, Why } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { isOutOfBound } from '../claims/claims.ts';

export const tolerance: Tolerance = { despite: ['trust-the-first-server'], ofFault };

function ofFault(fault: Fault, { scenario, trace, hit }: FaultedRun): Why {
  const [client, ...servers] = scenario.processes;
  const accepted = stepsIn('accept', trace).filter(({ at }) => at >= fault.at);
  if (accepted.length === 0 || accepted.some(isOutOfBound)) return undefined;
  const process = 'process' in fault ? fault.process : undefined;
  if (process === client && fault.kind === 'pause')
    return say`${client} measures how long each round takes, so the pause does not make its time wrong.`;
  if (stepsIn('undecided', trace).some(({ at }) => at >= fault.at)) return undefined;
  if (process === client)
    return (
      fault.kind === 'skew' &&
      say`${client} uses its own time of day only for the range check, and enough answers still pass it.`
    );
  const isCorrected = stepsIn('correct', trace).some(({ at, detail }) => at >= fault.at && detail.server === process);
  if (fault.kind === 'corrupt' && fault.behaviour === 'flip-bit' && isCorrected)
    return say`The Hamming code corrects one flipped bit, so ${client} can still use the answers of ${process}.`;
  const harmsAnswers = hit.length > 0 || ['pause', 'slow', 'corrupt', 'skew', 'drift'].includes(fault.kind);
  if (!harmsAnswers || fault.kind === 'duplicate' || servers.length < 3) return undefined;
  if (scenario.flaws.includes('trust-the-first-server') || stepsIn('undecided', trace).length > 0) return undefined;
  const fewest = Math.min(...stepsIn('accept', trace).map(({ detail }) => detail.servers.length));
  return (
    accepted.some(({ detail }) => detail.servers.length < servers.length) &&
    say`${client} needs only a majority, and in every round at least ${fewest} of ${servers.length} servers agree.`
  );
}
