/** A participant: between its yes and the commit it precommits, so the others can finish without the coordinator. */
import { chart, PersistentMap, type Reaction } from '../../toolkit.ts';
import {
  answerInquiry,
  canPrepare,
  end,
  isCoordinator,
  isResolution,
  voteAgain,
  voteNo,
  voteYes,
} from '../../two-phase-commit/shared.ts';
import { type CommitEvent, type Of, send } from './messages.ts';
import type { CommitInput, Settings } from './options.ts';
import { allRestarted, askAll, noteRecovering, type Recovery, sayRecovering } from './recovery.ts';
import * as termination from './termination.ts';

export interface Participant extends termination.Termination, Recovery, Settings {}

type AboutTransaction = Exclude<CommitEvent, Of<'Request' | 'Reply'>>;

function create({ id, processes, options, rules }: CommitInput): Participant {
  const leader = processes.find(isCoordinator) ?? id;
  const line = [leader, ...processes.filter((process) => process !== leader)];
  const others = line.filter((process) => process !== id);
  const database = { values: {}, prepared: null, decided: PersistentMap.empty<never>() };
  const transaction = { txn: 0, leader, progress: 'in doubt', awaited: [], reports: {} } as const;
  return { id, options, rules, line, others, restarted: [], ...database, ...transaction };
}

function join(state: Participant, { from, payload: { txn } }: Of<'Prepare'>): Reaction<Participant> {
  return [{ ...state, txn, leader: from, progress: 'in doubt', awaited: [], reports: {} }, []];
}

function acknowledge(state: Participant, { from, payload }: Of<'PreCommit'>): Reaction<Participant> {
  return [state, [send(from, 'Ack', payload)]];
}

function handleDecision(state: Participant, { payload: { txn, outcome } }: Of<'Decision'>): Reaction<Participant> {
  return state.prepared?.txn === txn || outcome === 'abort' ? end(state, txn, outcome) : [state, []];
}

/** What it does in both states in which it waits for a coordinator. */
function following(self: 'in doubt' | 'precommitted') {
  return {
    after: {
      coordinatorTimeout: [
        { guard: 'decidesAlone', target: 'working', actions: ['suspectLeader', 'decideAlone'] },
        { guard: 'onlyWaits' },
        { guard: 'isNextInLine', target: 'asking', actions: ['suspectLeader', 'takeOver'] },
        { target: self, reenter: true, actions: ['suspectLeader', 'electNext'] },
      ],
    },
    on: {
      PreCommit: {
        guard: 'isFromLeader',
        target: 'precommitted',
        reenter: true,
        actions: ['precommit', 'acknowledge'],
      },
      StateRequest: { guard: 'isFromLeader', target: self, reenter: true, actions: 'report' },
      Elect: { guard: 'isCurrent', target: 'asking', actions: 'takeOver' },
      Decision: { guard: 'isCurrent', target: 'working', actions: 'handleDecision' },
    },
  } as const;
}

const { isFromLeader, isNextInLine, allAnswered, announce, ...rest } = termination;
const { decidesAlone, elects, mayCommit, repeatsPrecommit, ...terminationActions } = rest;

export const participant = chart<Participant, CommitEvent>(create)({
  id: 'participant',
  delays: {
    coordinatorTimeout: (state) => state.options.coordinatorTimeout,
    replyTimeout: (state) => state.options.replyTimeout,
  },
  guards: {
    canPrepare,
    isPrepared: (state) => state.prepared !== null,
    isCurrent: (state, event: AboutTransaction) => event.payload.txn === state.prepared?.txn,
    isFromLeader,
    isNextInLine,
    allAnswered,
    mustAbort: (state) => allAnswered(state) && !mayCommit(state),
    allRestarted,
    decidesAlone: (state) => isResolution(decidesAlone(state)),
    onlyWaits: (state) => !elects(state),
    skipsPrecommit: (state) => allAnswered(state) && !repeatsPrecommit(state),
  },
  actions: {
    ...terminationActions,
    join,
    voteYes,
    voteNo,
    voteAgain,
    acknowledge,
    handleDecision,
    answerInquiry,
    commit: (state) => announce(state, 'commit'),
    abort: (state) => announce(state, 'abort'),
    passOn: (state, { payload }: Of<'Decision'>) => announce(state, payload.outcome),
    resume: (state) => [{ ...state, txn: state.prepared?.txn ?? 0 }, []],
    inquire: (state) => askAll(state, state.txn),
    sayRecovering,
    noteRecovering,
  },
  initial: 'working',
  on: {
    // Another transaction finds the data locked.
    Prepare: [{ guard: 'isCurrent', actions: 'voteAgain' }, { actions: 'voteNo' }],
    Decision: { actions: 'handleDecision' },
    // A participant that knows the decision tells it. One that has not voted aborts first.
    Elect: { actions: 'answerInquiry' },
    StateRequest: { actions: 'answerInquiry' },
    AskOutcome: { actions: 'answerInquiry' },
  },
  states: {
    working: {
      // After a crash it finds its vote on stable storage.
      always: { guard: 'isPrepared', target: 'recovering', actions: 'resume' },
      on: { Prepare: { guard: 'canPrepare', target: 'in doubt', actions: ['join', 'voteYes'] } },
    },
    'in doubt': following('in doubt'),
    precommitted: following('precommitted'),
    asking: {
      always: [
        { guard: 'mustAbort', target: 'working', actions: 'abort' },
        { guard: 'skipsPrecommit', target: 'working', actions: 'commit' },
        { guard: 'allAnswered', target: 'precommitting', actions: ['precommit', 'precommitOthers'] },
      ],
      after: { replyTimeout: { actions: 'suspectAwaited' } },
      on: {
        State: { guard: 'isCurrent', actions: ['noteState', 'countAnswer'] },
        Decision: { guard: 'isCurrent', target: 'working', actions: 'passOn' },
      },
    },
    precommitting: {
      always: { guard: 'allAnswered', target: 'working', actions: 'commit' },
      after: { replyTimeout: { actions: 'suspectAwaited' } },
      on: {
        Ack: { guard: 'isCurrent', actions: 'countAnswer' },
        Decision: { guard: 'isCurrent', target: 'working', actions: 'passOn' },
      },
    },
    recovering: {
      entry: 'inquire',
      always: { guard: 'allRestarted', target: 'working', actions: 'abort' },
      after: { replyTimeout: { target: 'recovering', reenter: true } },
      on: {
        Decision: { guard: 'isCurrent', target: 'working', actions: 'handleDecision' },
        AskOutcome: { guard: 'isCurrent', actions: 'sayRecovering' },
        Recovering: { guard: 'isCurrent', actions: 'noteRecovering' },
      },
    },
  },
});
