/** A server as acceptor: it promises and accepts unless it has promised a higher ballot (Paxos Made Simple, §2.2). */

import { type Ballot, isSame } from '../../consensus/algorithm/ballot.ts';
import { weigh } from '../../toolkit.ts';
import { type Of, type Proposal, send, step } from './messages.ts';
import { type Next, NO_BALLOT, rule, type Server } from './state.ts';

/** A promise holds one reference for each proposal that it reports. */
const REFERENCE_BYTES = 8;

export const mayFollow = rule('may-follow', {
  says: 'It has promised no higher ballot. One promise covers all slots.',
  source: 'Paxos Made Simple §2.2, §3',
  facts: ['ballot', 'promised'],
  is: 'ballot >= promised',
});

/** Promises a ballot that is not below its promise, and so gives up a ballot of its own. */
export function follow(state: Server, ballot: Ballot): Server {
  return isSame(ballot, state.promised) ? state : { ...state, ...NO_BALLOT, promised: ballot };
}

/** Phase 1b: one answer for all slots from `first` on (§3). */
export function promise(state: Server, { from, payload: { ballot, first } }: Of<'Prepare'>): Next {
  const accepted = acceptedFrom(state, first);
  return [
    follow(state, ballot),
    [send(from, 'Promise', { ballot, accepted }), weigh(REFERENCE_BYTES * accepted.length)],
  ];
}

export function acceptedFrom({ accepted }: Server, first: number): readonly Proposal[] {
  return accepted.slice(first).filter((proposal) => proposal !== undefined);
}

/** Phase 2b. Unlike in Raft, the slots before this one do not matter. */
export function accept(state: Server, { from, payload }: Of<'Accept'>): Next {
  const { ballot, slot } = payload;
  const answer = send(from, 'Accepted', { ballot, slot });
  const following = follow(state, ballot);
  if (isSame(ballot, state.accepted.get(slot)?.ballot ?? null)) return [following, [answer]];
  return [{ ...following, accepted: state.accepted.set(slot, payload) }, [step('accept', payload), answer]];
}

export function refuse(state: Server, { from }: Of<'Prepare' | 'Accept' | 'Heartbeat'>): Next {
  return [state, state.promised === null ? [] : [send(from, 'Refuse', { ballot: state.promised })]];
}
