/** Each phase needs a quorum of replicas. */
import { say, type Words } from '#say';
import { count, timeText } from '../../../core/base/words.ts';
import {
  type EventId,
  type Fault,
  ifHarmless,
  type RunSoFar,
  statesIn,
  type Tolerance,
} from '../../../core/sim/define.ts';
import { liarsAt } from '../algorithm/lies.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { quorumOf, toleratedLiars } from '../algorithm/quorums.ts';
import { replica } from '../algorithm/replica.ts';

export const tolerance: Tolerance = {
  despite: ['no-commit-phase', 'small-quorums', 'first-reply'],
  needs: ({ scenario, world }) =>
    statesIn(replica, world)
      .slice(0, 1)
      .map(({ self }) => quorumOf(self))
      .map((count) => ({ among: scenario.processes, count, noun: 'replicas', rule: `a quorum needs ${count}` })),
  recoveries: ({ scenario: { processes }, trace }) =>
    stepsIn('new-view', trace).map(({ at, process, detail: { view } }) => ({
      at,
      process,
      without: processes.filter((_, place) => place === (view - 1) % processes.length),
      text: say`A quorum replaces the silent primary: ${process} starts view ${view} at ${timeText(at)}.`,
    })),
  ofFault(fault, run) {
    const text = whyHarmless(fault, run, run.hit);
    return fault.kind === 'corrupt' ? text : ifHarmless(text);
  },
};

const FAILURES = ['wipe', 'crash', 'pause', 'isolate'];
const VOTES = ['Prepare', 'Commit', 'ViewChange', 'Checkpoint'];

function whyHarmless(
  fault: Fault,
  { scenario, trace }: RunSoFar,
  [send, second]: readonly EventId[],
): Words | undefined {
  const { processes, faults, flaws, duration } = scenario;
  const most = toleratedLiars(processes.length);
  const isAnswered = trace.operations.length > 0 && trace.operations.every(({ status }) => status === 'ok');
  if (fault.kind === 'corrupt' || fault.kind === 'wipe') {
    const failed = faults.flatMap((one) => (FAILURES.includes(one.kind) && 'process' in one ? one.process : []));
    const faulty = new Set([...liarsAt(scenario, duration), ...failed].filter((id) => processes.includes(id)));
    const hasCut = faults.some(({ kind }) => kind === 'cut' || kind === 'partition');
    if (!isAnswered || flaws.length > 0 || hasCut || !faulty.has(fault.process) || faulty.size > most) return undefined;
    return say`Among ${processes.length} replicas PBFT tolerates ${count(most, 'faulty one')}: the others are a quorum without ${fault.process}.`;
  }
  if (send === undefined || second !== undefined) return undefined;
  const type = trace.word(send);
  if (type === 'Reply' && flaws.includes('first-reply')) return undefined;
  if (fault.kind === 'duplicate') {
    if (type === 'Request') return 'A replica executes each request only once, however often it arrives.';
    if (type === 'PrePrepare') return 'A backup accepts only one request for each number in a view.';
    return VOTES.includes(type) || type === 'Reply'
      ? 'Each replica counts only once, however often its message arrives.'
      : undefined;
  }
  const isSpare = fault.kind === 'drop' && isAnswered && type === 'Reply';
  return isSpare ? say`The client needs only ${most + 1} equal replies, not one from every replica.` : undefined;
}
