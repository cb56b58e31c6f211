/** The coordinator: it collects the votes, tells everybody that all were yes, and commits only after their acks. */

import { NO_REQUESTS } from '../../common/request-queue.ts';
import { chart, PersistentMap, type ProcessId, type Reaction, rulesOver } from '../../toolkit.ts';
import {
  allYes,
  countVote,
  enqueue,
  isCounted,
  isNo,
  prepare,
  type Resolution,
  type Voting,
} from '../../two-phase-commit/shared.ts';
import { type CommitEvent, type Of, send, step } from './messages.ts';
import { BOOK, type CommitInput, type Settings } from './options.ts';
import { allRestarted, askAll, noteRecovering, type Recovery, sayRecovering } from './recovery.ts';

export interface Coordinator extends Voting, Recovery, Pick<Settings, 'options'> {
  /** The participants whose ack of the precommit is missing. */
  readonly awaited: readonly ProcessId[];
  /** Every outcome, on stable storage. It cannot presume abort, because the participants can commit without it. */
  readonly decided: PersistentMap<Resolution>;
}

function create({ processes, id, options, rules }: CommitInput): Coordinator {
  const participants = processes.filter((process) => process !== id);
  const voting = { participants, txn: 0, answered: {}, current: null, yes: [], ...NO_REQUESTS };
  return {
    options,
    rules,
    ...voting,
    others: participants,
    restarted: [],
    awaited: [],
    decided: PersistentMap.empty(),
  };
}

/** Phase 2: everybody learns that all have voted yes. */
function precommit(state: Coordinator): Reaction<Coordinator> {
  const { participants, txn } = state;
  return [
    { ...state, yes: participants, awaited: participants },
    [step('precommit', { txn }), ...participants.map((to) => send(to, 'PreCommit', { txn }))],
  ];
}

const rule = rulesOver(({ rules }: Coordinator) => rules, {
  acks: [
    'number',
    'the databases that have acknowledged the precommit',
    (state) => state.participants.length - state.awaited.length,
  ],
  databases: ['number', 'all databases', ({ participants }) => participants.length],
});

export const hasEnoughAcks = rule('enough-acks', {
  says: 'It commits once every database has precommitted.',
  source: `${BOOK}, §7.5`,
  facts: ['acks', 'databases'],
  is: 'acks = databases',
});

function countAck(state: Coordinator, { from }: Of<'Ack'>): Reaction<Coordinator> {
  return [{ ...state, awaited: state.awaited.filter((id) => id !== from) }, []];
}

/** A silent participant is taken to have crashed. It has voted yes, so it can commit when it is back. */
function suspectAwaited(state: Coordinator): Reaction<Coordinator> {
  return [state, state.awaited.map((process) => step('suspect', { txn: state.txn, process }))];
}

/** Writes the outcome to stable storage, then tells these participants and the client. */
function decide(state: Coordinator, outcome: Resolution, told: readonly ProcessId[]): Reaction<Coordinator> {
  if (state.current === null) return [state, []];
  const { txn, client, request } = state.current;
  const answer = { request, outcome };
  const answered = { ...state.answered, [client]: answer };
  return [
    { ...state, current: null, answered, decided: state.decided.set(String(txn), outcome) },
    [
      step('decide', { txn, outcome }),
      ...told.map((to) => send(to, 'Decision', { txn, outcome })),
      send(client, 'Reply', answer),
    ],
  ];
}

function answerInquiry(state: Coordinator, { from, payload: { txn } }: Of<'AskOutcome'>): Reaction<Coordinator> {
  const outcome = state.decided.get(String(txn));
  return [state, outcome === undefined ? [] : [send(from, 'Decision', { txn, outcome })]];
}

export const coordinator = chart<Coordinator, CommitEvent>(create)({
  id: 'coordinator',
  delays: { replyTimeout: (state) => state.options.replyTimeout },
  guards: {
    isUnfinished: (state) => state.current !== null,
    hasWork: (state) => state.queue.length > 0,
    isCounted,
    isNo,
    allYes,
    isCurrent: (state, event: Of<'Ack' | 'Decision' | 'AskOutcome' | 'Recovering'>) => event.payload.txn === state.txn,
    hasEnoughAcks,
    allRestarted,
  },
  actions: {
    enqueue,
    prepare,
    countVote,
    precommit,
    countAck,
    suspectAwaited,
    commit: (state) => decide(state, 'commit', state.participants),
    abort: (state) => decide(state, 'abort', state.participants),
    adopt: (state, { payload }: Of<'Decision'>) => decide(state, payload.outcome, []),
    answerInquiry,
    inquire: (state) => askAll(state, state.txn),
    sayRecovering,
    noteRecovering,
  },
  initial: 'idle',
  on: { Request: { actions: 'enqueue' }, AskOutcome: { actions: 'answerInquiry' } },
  states: {
    idle: {
      always: [
        // After a crash it finds the transaction on stable storage.
        { guard: 'isUnfinished', target: 'recovering' },
        { guard: 'hasWork', target: 'collecting', actions: 'prepare' },
      ],
    },
    collecting: {
      after: { replyTimeout: { target: 'idle', actions: 'abort' } },
      on: {
        Vote: [
          { guard: 'isNo', target: 'idle', actions: 'abort' },
          { guard: 'allYes', target: 'precommitting', actions: 'precommit' },
          { guard: 'isCounted', actions: 'countVote' },
        ],
      },
    },
    precommitting: {
      always: { guard: 'hasEnoughAcks', target: 'idle', actions: 'commit' },
      after: { replyTimeout: { target: 'idle', actions: ['suspectAwaited', 'commit'] } },
      on: { Ack: { guard: 'isCurrent', actions: 'countAck' } },
    },
    recovering: {
      entry: 'inquire',
      always: { guard: 'allRestarted', target: 'idle', actions: 'abort' },
      after: { replyTimeout: { target: 'recovering', reenter: true } },
      on: {
        Decision: { guard: 'isCurrent', target: 'idle', actions: 'adopt' },
        AskOutcome: { guard: 'isCurrent', actions: 'sayRecovering' },
        Recovering: { guard: 'isCurrent', actions: 'noteRecovering' },
      },
    },
  },
});
