/** The coordinator's first phase: it takes requests in turn, and collects the votes. Three-phase commit shares it. */

import type { ProcessId, Reaction } from '../../core/sim/define.ts';
import { type RequestQueue, withoutFirstRequest, withRequest } from '../common/request-queue.ts';
import { type Of, type Reply, type Request, send, step, type Write } from './messages.ts';

type Requested = Request & { readonly client: ProcessId };

export interface Voting extends RequestQueue<Requested> {
  readonly flaws: readonly string[];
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

export function isCounted({ current }: Voting, { payload }: Of<'Vote'>): boolean {
  return payload.txn === current?.txn;
}

export function isNo(state: Voting, vote: Of<'Vote'>): boolean {
  return isCounted(state, vote) && !vote.payload.yes && !state.flaws.includes('ignore-a-no');
}

/** Asked after `isNo`. */
export function allYes(state: Voting, vote: Of<'Vote'>): boolean {
  return isCounted(state, vote) && new Set([...state.yes, vote.from]).size === state.participants.length;
}
