/** The coordinator's first phase: it takes requests in turn, and collects the votes. Three-phase commit shares it. */

import { type RequestQueue, withoutFirstRequest, withRequest } from '../../common/request-queue.ts';
import { type ProcessId, type Reaction, type RuleChanges, rulesOver } from '../../toolkit.ts';
import { type Of, type Reply, type Request, send, step, type Write } from './messages.ts';
import { BOOK } from './options.ts';

type Requested = Request & { readonly client: ProcessId };

export interface Voting extends RequestQueue<Requested> {
  readonly rules: RuleChanges;
  readonly participants: readonly ProcessId[];
  /** Number of the last transaction begun. On stable storage: no number is used twice. */
  readonly txn: number;
  /** The last answer to each client, for a request that comes again. On stable storage. */
  readonly answered: Readonly<Record<ProcessId, Reply>>;
  /** The transaction whose votes are collected, and who has voted yes. */
  readonly current: (Requested & Write) | null;
  readonly yes: readonly ProcessId[];
}

export function enqueue<State extends Voting>(state: State, { from, payload }: Of<'Request'>): Reaction<State> {
  const before = state.answered[from];
  if (before?.request === payload.request) return [state, [send(from, 'Reply', before)]];
  return [withRequest(state, { ...payload, client: from }, state.current), []];
}

/** Phase 1: everybody is asked to prepare. */
export function prepare<State extends Voting>(state: State): Reaction<State> {
  const { first } = state.queue;
  if (first === undefined) return [state, []];
  const write = { txn: state.txn + 1, key: first.key, value: first.value };
  const next = { ...withoutFirstRequest(state), txn: write.txn, current: { ...first, ...write }, yes: [] };
  return [next, [step('begin', write), ...state.participants.map((to) => send(to, 'Prepare', write))]];
}

export function countVote<State extends Voting>(state: State, { from }: Of<'Vote'>): Reaction<State> {
  return state.yes.includes(from) ? [state, []] : [{ ...state, yes: [...state.yes, from].sort() }, []];
}

const rule = rulesOver(({ rules }: Voting) => rules, {
  txn: ['number', 'the transaction in the message'],
  myTxn: ['number', 'the transaction whose votes are collected', ({ txn }) => txn],
  isYes: ['condition', 'the vote is yes'],
  votes: ['number', 'the databases whose vote was counted, with this one'],
  databases: ['number', 'all databases', ({ participants }) => participants.length],
});

export const voteCounts = rule('vote-counts', {
  says: 'Only a vote on the current transaction counts.',
  source: BOOK,
  facts: ['txn', 'myTxn'],
  is: 'txn = myTxn',
});

export function isCounted(state: Voting, { payload }: Of<'Vote'>): boolean {
  return voteCounts(state, payload);
}

export const voteAborts = rule('vote-aborts', {
  says: 'It aborts at the first no.',
  source: BOOK,
  facts: ['isYes'],
  is: 'not isYes',
});

export function isNo(state: Voting, vote: Of<'Vote'>): boolean {
  return isCounted(state, vote) && voteAborts(state, { isYes: vote.payload.yes });
}

export const hasEnoughVotes = rule('enough-votes', {
  says: 'Otherwise it commits once every database has voted.',
  source: BOOK,
  facts: ['votes', 'databases'],
  is: 'votes = databases',
});

/** Asked after `isNo`. */
export function allYes(state: Voting, vote: Of<'Vote'>): boolean {
  return isCounted(state, vote) && hasEnoughVotes(state, { votes: new Set([...state.yes, vote.from]).size });
}
