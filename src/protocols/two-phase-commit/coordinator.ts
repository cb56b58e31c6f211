/**
 * The coordinator: it asks all participants to prepare, and commits only where all have voted yes.
 * Only a commit is written to stable storage. What it knows nothing of was aborted: presumed abort.
 */
import { chart } from '../../sim/define/chart.ts';
import { cancelTimer, startTimer } from '../../sim/define/effects.ts';
import type { Outcome as Next } from '../../sim/protocol.ts';
import type { ProcessId } from '../../sim/scenario.ts';
import { type CommitEvent, type Of, type Outcome, send, step } from './messages.ts';
import type { CommitInput } from './options.ts';

interface Transaction {
  readonly txn: number;
  readonly client: ProcessId;
  readonly request: number;
  readonly key: string;
  readonly value: string;
}

export interface Coordinator {
  readonly participants: readonly ProcessId[];
  readonly voteTimeout: number;
  readonly repeat: number;
  /** Number of the last transaction begun. On stable storage: no number is used twice. */
  readonly txn: number;
  /** Committed, and not yet confirmed by these. On stable storage until it is empty. */
  readonly unconfirmed: readonly { readonly txn: number; readonly by: readonly ProcessId[] }[];
  /** The last answer to each client, for a request that comes again. On stable storage. */
  readonly answered: Readonly<Record<ProcessId, { readonly request: number; readonly outcome: Outcome }>>;
  /** The transaction whose votes are collected, and who has voted yes. */
  readonly current: Transaction | null;
  readonly yes: readonly ProcessId[];
  /** Requests that wait for their turn. */
  readonly queue: readonly Of<'Request'>[];
  readonly forgetsDecision: boolean;
  readonly ignoresVotes: boolean;
}

type Stable = Pick<Coordinator, 'txn' | 'unconfirmed' | 'answered'>;

function create({ processes, id, options, flaws }: CommitInput): Coordinator {
  return {
    participants: processes.filter((process) => process !== id),
    voteTimeout: options.voteTimeout,
    repeat: options.inquiry,
    txn: 0,
    unconfirmed: [],
    answered: {},
    current: null,
    yes: [],
    queue: [],
    forgetsDecision: flaws.includes('forget-decision'),
    ignoresVotes: flaws.includes('ignore-a-no'),
  };
}

/** The flaw keeps the commit record in memory only. */
export function coordinatorStorage({ txn, unconfirmed, answered, forgetsDecision }: Coordinator): Stable {
  return { txn, unconfirmed: forgetsDecision ? [] : unconfirmed, answered };
}

function enqueue(state: Coordinator, event: Of<'Request'>): Next<Coordinator> {
  const { from, payload } = event;
  const before = state.answered[from];
  if (before?.request === payload.request) return [state, [send(from, 'Reply', before)]];
  const known = [state.current, ...state.queue.map((one) => ({ client: one.from, request: one.payload.request }))];
  if (known.some((one) => one?.client === from && one.request === payload.request)) return [state, []];
  return [{ ...state, queue: [...state.queue, event] }, []];
}

/** Phase 1: everybody is asked to prepare. */
function prepare(state: Coordinator): Next<Coordinator> {
  const [first, ...queue] = state.queue;
  if (first === undefined) return [state, []];
  const { request, key, value } = first.payload;
  const txn = state.txn + 1;
  const current = { txn, client: first.from, request, key, value };
  return [
    { ...state, txn, queue, current, yes: [] },
    [step('begin', { txn, key, value }), ...state.participants.map((to) => send(to, 'Prepare', { txn, key, value }))],
  ];
}

function countVote(state: Coordinator, { from }: Of<'Vote'>): Next<Coordinator> {
  return state.yes.includes(from) ? [state, []] : [{ ...state, yes: [...state.yes, from].sort() }, []];
}

/** Phase 2: the decision is on stable storage before anybody hears of it. */
function decide(state: Coordinator, outcome: Outcome): Next<Coordinator> {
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
      ...(outcome === 'commit' ? [startTimer('repeat', state.repeat)] : []),
    ],
  ];
}

/** Who has not confirmed a commit is told again. */
function repeat(state: Coordinator): Next<Coordinator> {
  if (state.unconfirmed.length === 0) return [state, [cancelTimer('repeat')]];
  const again = state.unconfirmed.flatMap(({ txn, by }) =>
    by.map((to) => send(to, 'Decision', { txn, outcome: 'commit' })),
  );
  return [state, [...again, startTimer('repeat', state.repeat)]];
}

/** When all have confirmed, nobody will ask any more: the record can go. */
function handleAck(state: Coordinator, { from, payload: { txn } }: Of<'Ack'>): Next<Coordinator> {
  const open = state.unconfirmed.map((one) =>
    one.txn === txn ? { ...one, by: one.by.filter((process) => process !== from) } : one,
  );
  const ended = open.some((one) => one.txn === txn && one.by.length === 0);
  return [{ ...state, unconfirmed: open.filter(({ by }) => by.length > 0) }, ended ? [step('end', { txn })] : []];
}

/** Presumed abort: of a transaction that it does not know, and does not decide on now, it says that it was aborted. */
function answerInquiry(state: Coordinator, { from, payload: { txn } }: Of<'AskOutcome'>): Next<Coordinator> {
  if (state.current?.txn === txn) return [state, []];
  const committed = state.unconfirmed.some((one) => one.txn === txn);
  return [state, [send(from, 'Decision', { txn, outcome: committed ? 'commit' : 'abort' })]];
}

function isLastYes({ current, participants, yes, ignoresVotes }: Coordinator, { from, payload }: Of<'Vote'>): boolean {
  const complete = new Set([...yes, from]).size === participants.length;
  return payload.txn === current?.txn && (payload.yes || ignoresVotes) && complete;
}

export const coordinator = chart<Coordinator, CommitEvent | { readonly type: 'repeat' }>(create)({
  id: 'coordinator',
  delays: { voteTimeout: (state) => state.voteTimeout },
  guards: {
    hasWork: (state) => state.queue.length > 0,
    allYes: isLastYes,
    isNo: (state, event: Of<'Vote'>) =>
      event.payload.txn === state.current?.txn && !event.payload.yes && !state.ignoresVotes,
    isCounted: (state, event: Of<'Vote'>) => event.payload.txn === state.current?.txn,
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
