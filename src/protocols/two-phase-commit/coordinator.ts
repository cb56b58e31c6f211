/**
 * The coordinator: it asks all participants to prepare, and commits only where all have voted yes.
 * Only a commit is written to stable storage. What it knows nothing of was aborted: presumed abort.
 */

import { cancelTimer, chart, type ProcessId, type Reaction, startTimer } from '../../core/sim/define.ts';
import { NO_REQUESTS } from '../common/request-queue.ts';
import type { CommitEvent, Of, Resolution } from './messages.ts';
import { send, step } from './messages.ts';
import type { CommitInput, Settings } from './options.ts';
import { allYes, countVote, enqueue, isCounted, isNo, prepare, type Voting } from './voting.ts';

export interface Coordinator extends Voting, Settings {
  /** Committed, and not yet confirmed by these. On stable storage until it is empty. */
  readonly unconfirmed: readonly { readonly txn: number; readonly by: readonly ProcessId[] }[];
}

function create({ processes, id, options, flaws }: CommitInput): Coordinator {
  const participants = processes.filter((process) => process !== id);
  return {
    options,
    flaws,
    participants,
    txn: 0,
    unconfirmed: [],
    answered: {},
    current: null,
    yes: [],
    ...NO_REQUESTS,
  };
}

/** The flaw keeps the commit record in memory only. */
export function coordinatorStorage({ txn, unconfirmed, answered, flaws }: Coordinator) {
  return { txn, unconfirmed: flaws.includes('forget-decision') ? [] : unconfirmed, answered };
}

/** Phase 2: the decision is on stable storage before anybody hears of it. */
function decide(state: Coordinator, outcome: Resolution): Reaction<Coordinator> {
  const { current, participants } = state;
  if (current === null) return [state, []];
  const { txn, client, request } = current;
  const unconfirmed = outcome === 'commit' ? [...state.unconfirmed, { txn, by: participants }] : state.unconfirmed;
  const answer = { request, outcome };
  return [
    { ...state, current: null, unconfirmed, answered: { ...state.answered, [client]: answer } },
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

/** When all have confirmed, nobody will ask any more: the record can go. */
function handleAck(state: Coordinator, { from, payload: { txn } }: Of<'Ack'>): Reaction<Coordinator> {
  const open = state.unconfirmed.map((one) =>
    one.txn === txn ? { ...one, by: one.by.filter((process) => process !== from) } : one,
  );
  const ended = open.some((one) => one.txn === txn && one.by.length === 0);
  return [{ ...state, unconfirmed: open.filter(({ by }) => by.length > 0) }, ended ? [step('end', { txn })] : []];
}

/** Presumed abort: of a transaction that it does not know, and does not decide on now, it says that it was aborted. */
function answerInquiry(state: Coordinator, { from, payload: { txn } }: Of<'AskOutcome'>): Reaction<Coordinator> {
  if (state.current?.txn === txn) return [state, []];
  const committed = state.unconfirmed.some((one) => one.txn === txn);
  return [state, [send(from, 'Decision', { txn, outcome: committed ? 'commit' : 'abort' })]];
}

export const coordinator = chart<Coordinator, CommitEvent | { readonly type: 'repeat' }>(create)({
  id: 'coordinator',
  delays: { voteTimeout: (state) => state.options.voteTimeout },
  guards: {
    hasWork: (state) => state.queue.length > 0,
    isCounted,
    isNo,
    allYes,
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
      after: { voteTimeout: { target: 'idle', actions: 'abort' } },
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
