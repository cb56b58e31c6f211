/**
 * The coordinator: it asks all participants to prepare, and commits only where all have voted yes.
 * Only a commit is written to stable storage. What it knows nothing of was aborted: presumed abort.
 */
import { cancelTimer, chart, type Outcome as Next, type ProcessId, startTimer } from '../../sim/define.ts';
import type { CommitEvent, Of, Outcome, Reply, Request, Write } from './messages.ts';
import { send, step } from './messages.ts';
import type { CommitInput, Settings } from './options.ts';

type Requested = Request & { readonly client: ProcessId };

export interface Coordinator extends Settings {
  readonly participants: readonly ProcessId[];
  /** Number of the last transaction begun. On stable storage: no number is used twice. */
  readonly txn: number;
  /** Committed, and not yet confirmed by these. On stable storage until it is empty. */
  readonly unconfirmed: readonly { readonly txn: number; readonly by: readonly ProcessId[] }[];
  /** The last answer to each client, for a request that comes again. On stable storage. */
  readonly answered: Readonly<Record<ProcessId, Reply>>;
  /** The transaction whose votes are collected, and who has voted yes. */
  readonly current: (Requested & Write) | null;
  readonly yes: readonly ProcessId[];
  /** Requests that wait for their turn. */
  readonly queue: readonly Requested[];
}

function create({ processes, id, options, flaws }: CommitInput): Coordinator {
  const participants = processes.filter((process) => process !== id);
  return { options, flaws, participants, txn: 0, unconfirmed: [], answered: {}, current: null, yes: [], queue: [] };
}

/** The flaw keeps the commit record in memory only. */
export function coordinatorStorage({ txn, unconfirmed, answered, flaws }: Coordinator) {
  return { txn, unconfirmed: flaws.includes('forget-decision') ? [] : unconfirmed, answered };
}

function enqueue(state: Coordinator, { from, payload }: Of<'Request'>): Next<Coordinator> {
  const before = state.answered[from];
  if (before?.request === payload.request) return [state, [send(from, 'Reply', before)]];
  const isKnown = [state.current, ...state.queue].some(
    (one) => one?.client === from && one.request === payload.request,
  );
  return [isKnown ? state : { ...state, queue: [...state.queue, { ...payload, client: from }] }, []];
}

/** Phase 1: everybody is asked to prepare. */
function prepare(state: Coordinator): Next<Coordinator> {
  const [first, ...queue] = state.queue;
  if (first === undefined) return [state, []];
  const write = { txn: state.txn + 1, key: first.key, value: first.value };
  const next = { ...state, txn: write.txn, queue, current: { ...first, ...write }, yes: [] };
  return [next, [step('begin', write), ...state.participants.map((to) => send(to, 'Prepare', write))]];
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
      ...(outcome === 'commit' ? [startTimer('repeat', state.options.inquiry)] : []),
    ],
  ];
}

/** Who has not confirmed a commit is told again. */
function repeat(state: Coordinator): Next<Coordinator> {
  if (state.unconfirmed.length === 0) return [state, [cancelTimer('repeat')]];
  const again = state.unconfirmed.flatMap(({ txn, by }) =>
    by.map((to) => send(to, 'Decision', { txn, outcome: 'commit' })),
  );
  return [state, [...again, startTimer('repeat', state.options.inquiry)]];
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

function isCounted({ current }: Coordinator, { payload }: Of<'Vote'>): boolean {
  return payload.txn === current?.txn;
}

export const coordinator = chart<Coordinator, CommitEvent | { readonly type: 'repeat' }>(create)({
  id: 'coordinator',
  delays: { voteTimeout: (state) => state.options.voteTimeout },
  guards: {
    hasWork: (state) => state.queue.length > 0,
    isCounted,
    isNo: (state, vote: Of<'Vote'>) =>
      isCounted(state, vote) && !vote.payload.yes && !state.flaws.includes('ignore-a-no'),
    // Asked after `isNo`.
    allYes: (state, vote: Of<'Vote'>) =>
      isCounted(state, vote) && new Set([...state.yes, vote.from]).size === state.participants.length,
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
