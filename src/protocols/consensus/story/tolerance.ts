/** One proposer and a majority of acceptors are enough. */
import { say, type Words } from '#say';
import { own } from '../../../core/base/own.ts';
import {
  type EventId,
  type Fault,
  ifHarmless,
  majorityNeed,
  type RunSoFar,
  silences,
  type Tolerance,
  type Trace,
} from '../../../core/sim/define.ts';
import { partOf, those } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  despite: ['forget-promise', 'ignore-accepted', 'invent-value', 'no-back-off', 'accept-is-no-promise'],
  needs: ({ scenario: { processes, clients } }) => [
    {
      ...majorityNeed(those('acceptor', processes), 'acceptors', (count) => `a ballot needs ${count}, a majority`),
      by: those('proposer', processes),
    },
    {
      among: those('proposer', processes),
      count: 1,
      by: clients,
      noun: 'proposers',
      rule: 'a request needs one proposer',
    },
  ],
  ofFault: (fault, run) => ifHarmless(whyHarmless(fault, run, run.hit)),
};

const COPIES: Readonly<Record<string, string>> = {
  Prepare: 'A promise names its ballot, so a repeated prepare promises nothing new.',
  Promise: 'A proposer counts each acceptor’s promise only once.',
  Accept: 'To accept the same value in the same ballot again changes nothing.',
  Accepted: 'Each acceptor counts only once in a ballot, however often its answer arrives.',
  Decided: 'A process decides only once, so the same news changes nothing.',
};

function whyHarmless(
  fault: Fault,
  { scenario, trace }: RunSoFar,
  [send, second]: readonly EventId[],
): Words | undefined {
  const { processes, flaws, faults } = scenario;
  if (fault.kind === 'trigger') {
    const isSafe = flaws.every((id) => id === 'no-back-off') && !faults.some(({ kind }) => kind === 'wipe');
    return isSafe && fault.timer === 'timeout' && those('proposer', processes).includes(fault.process)
      ? 'A timeout only starts a higher ballot, and Paxos is safe whenever one starts.'
      : undefined;
  }
  const isLearner = (id: string) => those('learner', processes).includes(id);
  if (silences(fault) && isLearner(fault.process)) return 'A learner has no vote, so no ballot waits for it.';
  if (fault.kind === 'cut' && [fault.from, fault.to].some(isLearner))
    return 'A learner has no vote, so no ballot needs this link.';
  if (fault.kind === 'wipe' && isLearner(fault.process))
    return 'A learner has no vote, so Paxos does not depend on its disk.';
  if (send === undefined || second !== undefined) return undefined;
  if (fault.kind === 'duplicate') return own(COPIES, trace.word(send));
  return fault.kind === 'drop' ? ofLoss(trace, send) : undefined;
}

function ofLoss(trace: Trace, send: EventId): Words | undefined {
  const to = trace.lanes[trace.to(send)] ?? '';
  const type = trace.word(send);
  const isNews = type === 'Decided' || (type === 'Accepted' && partOf(to) === 'learner');
  return isNews && stepsIn('decide', trace, { process: to }).length > 0
    ? say`${to} learns the chosen value from other messages.`
    : undefined;
}
