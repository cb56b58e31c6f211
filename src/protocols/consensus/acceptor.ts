/** An acceptor promises, accepts and refuses. Both answers are on its disk before they leave (Paxos Made Simple, §2.5). */
import { type ProcessId, type Reaction, reducer } from '../../core/sim/define.ts';
import { type Ballot, isBelow, isSame } from './ballot.ts';
import { those } from './cast.ts';
import { type Of, type Proposal, send, step } from './messages.ts';
import type { ConsensusInput } from './options.ts';

interface Stable {
  /** The highest ballot that it has promised to; null: none. */
  readonly promised: Ballot | null;
  /** What it accepted in the highest ballot; null: nothing. */
  readonly accepted: Proposal | null;
}

export interface Acceptor extends Stable {
  readonly learners: readonly ProcessId[];
  readonly forgetsPromise: boolean;
  /** False with the flaw `accept-is-no-promise`. */
  readonly acceptPromises: boolean;
}

/** The flaw `forget-promise` keeps what was promised in memory only; what was accepted is a promise of its own ballot. */
export function acceptorStorage({ promised, accepted, forgetsPromise }: Acceptor): Stable {
  return { promised: forgetsPromise ? (accepted?.ballot ?? null) : promised, accepted };
}

/** `accepted`: in the ballot that it has promised to, or a higher one. */
export function acceptorRole({ promised, accepted }: Stable): 'fresh' | 'promised' | 'accepted' {
  if (accepted !== null && !isBelow(accepted.ballot, promised)) return 'accepted';
  return promised === null ? 'fresh' : 'promised';
}

/** Phase 1b: a promise to accept nothing in lower ballots. The same ballot again: the promise may have been lost. */
function handlePrepare(state: Acceptor, { from, payload: { ballot } }: Of<'Prepare'>): Reaction<Acceptor> {
  const { promised, accepted } = state;
  if (isBelow(ballot, promised)) return refuse(state, from, ballot);
  const promise = send(from, 'Promise', { ballot, accepted });
  if (isSame(ballot, promised)) return [state, [promise]];
  return [{ ...state, promised: ballot }, [step('promise', { ballot, accepted }), promise]];
}

/** Phase 2b: accepted, unless a higher ballot has been promised. */
function handleAccept(state: Acceptor, { from, payload }: Of<'Accept'>): Reaction<Acceptor> {
  const { ballot } = payload;
  if (isBelow(ballot, state.promised)) return refuse(state, from, ballot);
  const told = [from, ...state.learners].map((to) => send(to, 'Accepted', payload));
  if (isSame(ballot, state.accepted?.ballot ?? null)) return [state, told];
  const promised = state.acceptPromises ? ballot : state.promised;
  return [{ ...state, promised, accepted: payload }, [step('accept', payload), ...told]];
}

function refuse(state: Acceptor, to: ProcessId, ballot: Ballot): Reaction<Acceptor> {
  const refusal = { ballot, promised: state.promised ?? ballot };
  return [state, [step('refuse', refusal), send(to, 'Refuse', refusal)]];
}

export const acceptor = reducer<Acceptor, Of<'Prepare' | 'Accept' | 'Ask'>>({
  id: 'acceptor',
  create: ({ processes, flaws }: ConsensusInput) => ({
    learners: those('learner', processes),
    promised: null,
    accepted: null,
    forgetsPromise: flaws.includes('forget-promise'),
    acceptPromises: !flaws.includes('accept-is-no-promise'),
  }),
  on: {
    Prepare: handlePrepare,
    Accept: handleAccept,
    Ask: (state, { from }) => [state, state.accepted === null ? [] : [send(from, 'Accepted', state.accepted)]],
  },
});
