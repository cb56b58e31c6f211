/**
 * The coordinator: it asks all participants to prepare, and commits only where all have voted yes.
 * Only a commit is written to stable storage. What it knows nothing of was aborted: presumed abort.
 */

import { NO_REQUESTS } from '../../common/request-queue.ts';
import { cancelTimer, chart, type ProcessId, type Reaction, rulesOver, startTimer } from '../../toolkit.ts';
import { type CommitEvent, isResolution, type Of, type Resolution, send, step } from './messages.ts';
import { BOOK, type CommitInput, PRESUMED_ABORT, type Settings } from './options.ts';
import { allYes, countVote, enqueue, isCounted, isNo, prepare, type Voting } from './voting.ts';

export interface Coordinator extends Voting, Settings {
  /** Committed, and not yet confirmed by these. On stable storage until it is empty. */
  readonly unconfirmed: readonly { readonly txn: number; readonly by: readonly ProcessId[] }[];
  /** Its last decision. Only goals and claims read it. */
  readonly decision: Resolution | null;
}

function create({ processes, id, options, rules }: CommitInput): Coordinator {
  const participants = processes.filter((process) => process !== id);
  return {
    options,
    rules,
    participants,
    txn: 0,
    unconfirmed: [],
    decision: null,
    answered: {},
    current: null,
    yes: [],
    ...NO_REQUESTS,
  };
}

const rule = rulesOver(({ rules }: Coordinator) => rules, {
  votes: ['number', 'the databases whose vote was counted', ({ yes }) => yes.length],
  acks: ['number', 'the databases that have confirmed this commit'],
  databases: ['number', 'all databases', ({ participants }) => participants.length],
  collecting: ['condition', 'it still collects the votes on this transaction'],
  hasRecord: ['condition', 'it has a record that this transaction committed'],
});

export const keepsCommit = rule('keeps-commit', {
  says: 'The coordinator’s record of a commit stays on disk.',
  source: PRESUMED_ABORT,
  is: 'true',
});

export function coordinatorStorage(state: Coordinator) {
  const { txn, unconfirmed, answered, decision } = state;
  return { txn, unconfirmed: unconfirmed.filter(() => keepsCommit(state)), answered, decision };
}

export const atTimeout = rule('vote-timeout', {
  says: 'It aborts.',
  source: BOOK,
  facts: ['votes', 'databases'],
  gives: 'text',
  choices: ['commit', 'abort'],
  is: "'abort'",
});

/** Phase 2: the decision is on stable storage before anybody hears of it. */
function decide(state: Coordinator, outcome: Resolution): Reaction<Coordinator> {
  const { current, participants } = state;
  if (current === null) return [state, []];
  const { txn, client, request } = current;
  const unconfirmed = outcome === 'commit' ? [...state.unconfirmed, { txn, by: participants }] : state.unconfirmed;
  const answer = { request, outcome };
  return [
    { ...state, current: null, decision: outcome, unconfirmed, answered: { ...state.answered, [client]: answer } },
    [
      step('decide', { txn, outcome }),
      ...participants.map((to) => send(to, 'Decision', { txn, outcome })),
      send(client, 'Reply', answer),
      ...(outcome === 'commit' ? [startTimer('repeat', state.options.inquiry)] : []),
    ],
  ];
}

/** Who has not confirmed a commit is told again. */
function repeat(state: Coordinator): Reaction<Coordinator> {
  if (state.unconfirmed.length === 0) return [state, [cancelTimer('repeat')]];
  const again = state.unconfirmed.flatMap(({ txn, by }) =>
    by.map((to) => send(to, 'Decision', { txn, outcome: 'commit' })),
  );
  return [state, [...again, startTimer('repeat', state.options.inquiry)]];
}

export const mayForget = rule('may-forget', {
  says: 'It forgets the commit once every database has confirmed it.',
  source: PRESUMED_ABORT,
  facts: ['acks', 'databases'],
  is: 'acks = databases',
});

function handleAck(state: Coordinator, { from, payload: { txn } }: Of<'Ack'>): Reaction<Coordinator> {
  const { unconfirmed, participants } = state;
  const by = unconfirmed.find((one) => one.txn === txn)?.by.filter((process) => process !== from);
  if (by === undefined) return [state, []];
  if (mayForget(state, { acks: participants.length - by.length }))
    return [{ ...state, unconfirmed: unconfirmed.filter((one) => one.txn !== txn) }, [step('end', { txn })]];
  return [{ ...state, unconfirmed: unconfirmed.map((one) => (one.txn === txn ? { txn, by } : one)) }, []];
}

export const coordinatorAnswer = rule('coordinator-answer', {
  says: 'It gives no answer during the vote. Without a record of a commit, it presumes an abort.',
  source: PRESUMED_ABORT,
  facts: ['collecting', 'hasRecord'],
  gives: 'text',
  choices: ['commit', 'abort'],
  is: "if collecting then none else if hasRecord then 'commit' else 'abort'",
});

function answerInquiry(state: Coordinator, { from, payload: { txn } }: Of<'AskOutcome'>): Reaction<Coordinator> {
  const hasRecord = state.unconfirmed.some((one) => one.txn === txn);
  const outcome = coordinatorAnswer(state, { collecting: state.current?.txn === txn, hasRecord });
  return [state, isResolution(outcome) ? [send(from, 'Decision', { txn, outcome })] : []];
}

export const coordinator = chart<Coordinator, CommitEvent | { readonly type: 'repeat' }>(create)({
  id: 'coordinator',
  delays: { voteTimeout: (state) => state.options.voteTimeout },
  guards: {
    hasWork: (state) => state.queue.length > 0,
    isCounted,
    isNo,
    allYes,
    givesUp: (state) => atTimeout(state) === 'abort',
    presumesYes: (state) => atTimeout(state) === 'commit',
  },
  actions: {
    enqueue,
    prepare,
    countVote,
    commit: (state) => decide(state, 'commit'),
    abort: (state) => decide(state, 'abort'),
    repeat,
    handleAck,
    answerInquiry,
  },
  initial: 'idle',
  // After a crash it goes on with what it has committed.
  entry: 'repeat',
  on: {
    Request: { actions: 'enqueue' },
    Ack: { actions: 'handleAck' },
    AskOutcome: { actions: 'answerInquiry' },
    repeat: { actions: 'repeat' },
  },
  states: {
    idle: { always: { guard: 'hasWork', target: 'collecting', actions: 'prepare' } },
    collecting: {
      after: {
        voteTimeout: [
          { guard: 'givesUp', target: 'idle', actions: 'abort' },
          { guard: 'presumesYes', target: 'idle', actions: 'commit' },
        ],
      },
      on: {
        Vote: [
          { guard: 'isNo', target: 'idle', actions: 'abort' },
          { guard: 'allYes', target: 'idle', actions: 'commit' },
          { guard: 'isCounted', actions: 'countVote' },
        ],
      },
    },
  },
});
