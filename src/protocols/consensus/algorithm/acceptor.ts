/** An acceptor promises, accepts and refuses. Both answers are on its disk before they leave (Paxos Made Simple, §2.5). */

import { type ProcessId, type Reaction, type RuleChanges, reducer, rulesOver } from '../../toolkit.ts';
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
  readonly rules: RuleChanges;
}

const rule = rulesOver(({ rules }: Acceptor) => rules, {
  ballot: ['ballot', 'the ballot in the message'],
  promised: [
    'ballot',
    'the ballot that this acceptor has promised; none is below every ballot',
    ({ promised }) => promised,
  ],
  accepted: [
    'ballot',
    'the ballot of the proposal that this acceptor has accepted',
    ({ accepted }) => accepted?.ballot ?? null,
  ],
});

/** `accepted`: in the ballot that it has promised to, or a higher one. */
export function acceptorRole({ promised, accepted }: Stable): 'fresh' | 'promised' | 'accepted' {
  if (accepted !== null && !isBelow(accepted.ballot, promised)) return 'accepted';
  return promised === null ? 'fresh' : 'promised';
}

export const mayPromise = rule('may-promise', {
  says: 'It has promised no higher ballot.',
  source: 'Paxos Made Simple §2.2, phase 1b; here a repeated Prepare is answered again',
  facts: ['ballot', 'promised', 'accepted'],
  is: 'ballot >= promised',
});

export const newPromise = rule('new-promise', {
  says: 'If so, this ballot becomes its promised ballot.',
  source: 'Paxos Made Simple §2.2, phase 1b',
  facts: ['ballot', 'promised'],
  gives: 'ballot',
  is: 'ballot',
});

/** Phase 1b: a promise to accept nothing in lower ballots. The same ballot again: the promise may have been lost. */
function handlePrepare(state: Acceptor, { from, payload: { ballot } }: Of<'Prepare'>): Reaction<Acceptor> {
  const { promised, accepted } = state;
  if (!mayPromise(state, { ballot })) return refuse(state, from, ballot);
  const promise = send(from, 'Promise', { ballot, accepted });
  if (isSame(ballot, promised)) return [state, [promise]];
  return [{ ...state, promised: newPromise(state, { ballot }) }, [step('promise', { ballot, accepted }), promise]];
}

export const mayAccept = rule('may-accept', {
  says: 'It has promised no higher ballot.',
  source: 'Paxos Made Simple §2.2, phase 2b',
  facts: ['ballot', 'promised', 'accepted'],
  is: 'ballot >= promised',
});

export const acceptPromises = rule('accept-promises', {
  says: 'By accepting, it also promises that ballot.',
  source: 'Lamport, Paxos.tla, Phase2b',
  is: 'true',
});

/** Phase 2b: accepted, unless a higher ballot has been promised. */
function handleAccept(state: Acceptor, { from, payload }: Of<'Accept'>): Reaction<Acceptor> {
  const { ballot } = payload;
  if (!mayAccept(state, { ballot })) return refuse(state, from, ballot);
  const told = [from, ...state.learners].map((to) => send(to, 'Accepted', payload));
  if (isSame(ballot, state.accepted?.ballot ?? null)) return [state, told];
  const promised = acceptPromises(state) ? ballot : state.promised;
  return [{ ...state, promised, accepted: payload }, [step('accept', payload), ...told]];
}

function refuse(state: Acceptor, to: ProcessId, ballot: Ballot): Reaction<Acceptor> {
  const refusal = { ballot, promised: state.promised ?? ballot };
  return [state, [step('refuse', refusal), send(to, 'Refuse', refusal)]];
}

export const keepsPromise = rule('keeps-promise', {
  says: 'An acceptor’s promise stays on disk.',
  source: 'Paxos Made Simple §2.5',
  is: 'true',
});

export const storedBallot = rule('stored-accept', {
  says: 'An acceptor’s accepted value stays on disk, with its ballot.',
  source: 'Paxos Made Simple §2.5',
  facts: ['promised', 'accepted'],
  gives: 'ballot',
  is: 'accepted',
});

export function acceptorStorage(state: Acceptor): Stable {
  const ballot = storedBallot(state);
  const accepted = state.accepted === null || ballot === null ? null : { ballot, value: state.accepted.value };
  // What was accepted is a promise of its own ballot.
  return { promised: keepsPromise(state) ? state.promised : ballot, accepted };
}

/** Which of its fields a crash would leave as they are. */
export function durableFields(state: Acceptor): Record<keyof Stable, boolean> {
  return {
    promised: keepsPromise(state),
    accepted: state.accepted === null || isSame(storedBallot(state), state.accepted.ballot),
  };
}

export const acceptor = reducer<Acceptor, Of<'Prepare' | 'Accept' | 'Ask'>>({
  id: 'acceptor',
  create: ({ processes, rules }: ConsensusInput) => ({
    learners: those('learner', processes),
    promised: null,
    accepted: null,
    rules,
  }),
  on: {
    Prepare: handlePrepare,
    Accept: handleAccept,
    Ask: (state, { from }) => [state, state.accepted === null ? [] : [send(from, 'Accepted', state.accepted)]],
  },
});
