/** What consensus promises in any case: one value, somebody's value, and why it cannot be otherwise. */

import type { Claim, EventId, Finding, FoundStep, LiveWorld, ProcessId, Situation, Step } from '../../toolkit.ts';
import { broken, PersistentVector, situationAt, stateOf } from '../../toolkit.ts';
import { acceptor } from '../algorithm/acceptor.ts';
import { type Ballot, ballotText, compareBallots, isSame } from '../algorithm/ballot.ts';
import { majorityOf, those } from '../algorithm/cast.ts';
import { acceptorsAtStart, acceptsAtStart, valuesAtStart } from '../algorithm/initial.ts';
import { type Proposal, stepOf, steps } from '../algorithm/messages.ts';
import { leastQuorums } from '../algorithm/quorum.ts';

const SOURCE = 'Lamport, Paxos Made Simple, 2001';

interface Decision {
  readonly event: EventId;
  readonly process: ProcessId;
  readonly value: string;
}

export const agreement: Claim<Decision | null, Step<typeof steps, 'decide'>> = {
  id: 'agreement',
  claim: 'No two processes decide different values, and none decides twice.',
  source: `${SOURCE}, §1; Cachin, Guerraoui, Rodrigues 2011, §5.1`,
  on: ['decide'],
  start: null,
  observe(first, _world, step) {
    const decision = { event: step.id, process: step.process, value: step.detail.value };
    if (first === null || first.value === decision.value) return [first ?? decision, undefined];
    const message = `${decision.process} decides ${decision.value}, and ${first.process} has decided ${first.value}`;
    return [first, broken([first.event, step.id], message)];
  },
};

export const validity: Claim<PersistentVector<string>> = {
  id: 'validity',
  claim: 'Only a value that a client has requested is decided.',
  source: `${SOURCE}, §1`,
  on: ['invoke', 'decide'],
  start: PersistentVector.empty(),
  judgeInitial: (world) => [
    valuesAtStart(world).reduce((asked, value) => asked.push(value), validity.start),
    undefined,
  ],
  observe(asked, world, event) {
    if (event.kind === 'invoke') return [asked.push(world.asked(event.operation).value ?? ''), undefined];
    const step = stepOf(event);
    if (step?.name !== 'decide' || asked.slice(0).includes(step.detail.value)) return [asked, undefined];
    const message = `${event.process} decides ${step.detail.value}, which no client has requested`;
    return [asked, broken([event.id], message)];
  },
};

interface Bound {
  readonly ballot: Ballot;
  /** Absent for a promise of the initial state. */
  readonly event?: EventId;
}

export const promiseKept: Claim<Readonly<Record<ProcessId, Bound>>, Step<typeof steps, 'promise' | 'accept'>> = {
  id: 'promise-kept',
  claim: 'No acceptor accepts a proposal of a lower ballot than one that it has promised.',
  source: `${SOURCE}, P1a`,
  on: ['promise', 'accept'],
  start: {},
  judgeInitial: (world) => [
    Object.fromEntries(
      acceptorsAtStart(world).flatMap(({ id, promised }) => (promised ? [[id, { ballot: promised }]] : [])),
    ),
    undefined,
  ],
  observe(bounds, world, step) {
    const { process } = step;
    const [ballot, bound] = [step.detail.ballot, bounds[process]];
    const state = stateOf(acceptor, world.snapshotOf(process));
    const isPromise = step.name === 'promise' || state === undefined || isSame(ballot, state.promised);
    if (bound === undefined || compareBallots(ballot, bound.ballot) >= 0)
      return [isPromise ? { ...bounds, [process]: { ballot, event: step.id } } : bounds, undefined];
    if (step.name === 'promise') return [bounds, undefined];
    const message = `${process} accepts in ballot ${ballotText(ballot)} and had promised ${ballotText(bound.ballot)}`;
    return [bounds, broken([bound.event ?? [], step.id].flat(), message)];
  },
};

/** In place of the event of something that happened before the run. */
const BEFORE_THE_RUN = -1;

interface Attempt {
  readonly ballot: Ballot;
  readonly value: string;
  readonly proposed: EventId;
  readonly acceptors: readonly ProcessId[];
  /** The acceptance that made it a majority; null: there is none. */
  readonly chosen: EventId | null;
}

export const chosenForGood: Claim<readonly Attempt[], Step<typeof steps, 'propose' | 'accept'>> = {
  id: 'chosen-for-good',
  claim: 'Once a majority has accepted a value, every proposal of a higher ballot is for that value.',
  source: `${SOURCE}, P2b`,
  on: ['propose', 'accept'],
  start: [],
  judgeInitial(world) {
    const accepts = acceptsAtStart(world);
    const attempts = accepts.map(({ detail: { ballot, value } }): Attempt => {
      const same = accepts.filter(({ detail }) => isSame(detail.ballot, ballot) && detail.value === value);
      const chosen = same.length >= majorityIn(world) ? BEFORE_THE_RUN : null;
      return { ballot, value, proposed: BEFORE_THE_RUN, acceptors: same.map(({ process }) => process), chosen };
    });
    return [attempts, conflictIn(attempts)];
  },
  observe(attempts, world, step) {
    const now = step.name === 'propose' ? proposed(attempts, step) : accepted(attempts, step, majorityIn(world));
    return [now, conflictIn(now)];
  },
};

/** Where a changed rule asks for more acceptors, as Flexible Paxos may, a mere majority chooses nothing. */
function majorityIn({ processes, rulesOf }: LiveWorld): number {
  return Math.max(majorityOf(those('acceptor', processes).length), leastQuorums(processes, rulesOf).accepts);
}

function proposed(attempts: readonly Attempt[], step: FoundStep<Proposal>): readonly Attempt[] {
  const { ballot, value } = step.detail;
  return [...attempts, { ballot, value, proposed: step.id, acceptors: [], chosen: null }];
}

function accepted(attempts: readonly Attempt[], step: FoundStep<Proposal>, majority: number): readonly Attempt[] {
  return attempts.map((attempt) => {
    if (!isSame(attempt.ballot, step.detail.ballot) || attempt.value !== step.detail.value) return attempt;
    const acceptors = [...new Set([...attempt.acceptors, step.process])].sort();
    const chosen = attempt.chosen ?? (acceptors.length >= majority ? step.id : null);
    return { ...attempt, acceptors, chosen };
  });
}

function conflictIn(attempts: readonly Attempt[]): Finding | undefined {
  for (const { ballot, value, chosen } of attempts) {
    if (chosen === null) continue;
    const other = attempts.find((one) => compareBallots(one.ballot, ballot) > 0 && one.value !== value);
    if (other === undefined) continue;
    const message = `${value} is chosen in ballot ${ballotText(ballot)}, and ${other.value} is proposed in ballot ${ballotText(other.ballot)}`;
    return broken(
      [chosen, other.proposed].filter((event) => event !== BEFORE_THE_RUN).sort((a, b) => a - b),
      message,
    );
  }
  return undefined;
}

interface Last {
  readonly ballot: string;
  readonly event: EventId;
}

/** A proposer had its majority of promises, and an acceptor has promised somebody else in between. */
export const overtaken: Situation<readonly Last[], Step<typeof steps, 'propose' | 'refuse'>> = {
  id: 'overtaken',
  title: 'A proposer is overtaken between its two phases',
  on: ['propose', 'refuse'],
  start: [],
  observe(proposals, _world, step) {
    const ballot = ballotText(step.detail.ballot);
    if (step.name === 'propose') return [[...proposals, { ballot, event: step.id }], undefined];
    const own = proposals.find((one) => one.ballot === ballot);
    // One match a ballot.
    return own === undefined ? [proposals, undefined] : [proposals.filter((one) => one !== own), [own.event, step.id]];
  },
};

/** The rule on which agreement rests, at work. */
export const bound = situationAt(steps, 'propose', {
  id: 'bound',
  title: 'A proposer must propose another’s value, because a promise reported it',
  when: ({ adopted }, { process }) => adopted !== null && adopted.process !== process,
});
