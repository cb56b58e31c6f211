/** The normal case (§4.2): pre-prepare, prepare, commit. */

import type { Command } from '../../smr/algorithm/state-machine.ts';
import { andThen } from '../../toolkit.ts';
import { commit, isExecuted } from './execution.ts';
import { isSameProposal, type Of, type Proposal, send, step } from './messages.ts';
import { primaryOf, rule } from './quorums.ts';
import { isPrimary, type Next, type Replica, slotOf, toOthers, type Vote, withItem, withSlot } from './state.ts';

export function isNew(state: Replica, command: Command): boolean {
  const isPending = state.pending.some(
    ({ client, request }) => client === command.client && request >= command.request,
  );
  return !isPending && !isExecuted(state, command);
}

export function withPending(state: Replica, command: Command | null): Replica {
  if (command === null || !isNew(state, command)) return state;
  const place = state.pending.findIndex(({ client }) => client === command.client);
  return { ...state, pending: place < 0 ? [...state.pending, command] : state.pending.with(place, command) };
}

/** The primary gives a request the next sequence number. */
export function order(state: Replica, command: Command): Next {
  const proposal = { view: state.view, seq: state.assigned + 1, command };
  const [next, effects] = accept({ ...state, assigned: proposal.seq }, proposal);
  return [next, [...effects, ...toOthers(state, (to) => send(to, 'PrePrepare', proposal))]];
}

export function handlePrePrepare(state: Replica, { from, payload }: Of<'PrePrepare'>): Next {
  const { view, seq } = payload;
  if (from !== primaryOf(state.self.processes, view) || view < state.view) return [state, []];
  if (view === state.view && !state.isChanging) return accept(state, payload);
  return [withSlot(state, seq, { early: payload }), []];
}

/** A replica accepts one proposal for each number in a view. A backup then votes for it. */
export function accept(state: Replica, proposal: Proposal): Next {
  const { view, seq, command } = proposal;
  if (seq <= state.checkpoint || slotOf(state, seq).proposal?.view === view) return [state, []];
  const accepted = withSlot(withPending(state, command), seq, { proposal, early: null });
  if (isPrimary(state)) return andThen([accepted, [step('accept', proposal)]], (next) => advance(next, seq));
  const effects = [step('accept', proposal), ...toOthers(state, (to) => send(to, 'Prepare', proposal))];
  return andThen([accepted, effects], (next) => count(next, 'prepares', { ...proposal, replica: state.self.id }));
}

/** The primary's pre-prepare is its vote, so a Prepare from it does not count. */
export function handlePrepare(state: Replica, { from, payload }: Of<'Prepare'>): Next {
  if (from === primaryOf(state.self.processes, payload.view)) return [state, []];
  return count(state, 'prepares', { ...payload, replica: from });
}

export function handleCommit(state: Replica, { from, payload }: Of<'Commit'>): Next {
  return count(state, 'commits', { ...payload, replica: from });
}

function count(state: Replica, phase: 'prepares' | 'commits', vote: Vote): Next {
  const { view, seq, replica } = vote;
  const slot = slotOf(state, seq);
  const isComplete = phase === 'prepares' ? slot.prepared?.view === view : slot.committed !== null;
  const hasVoted = slot[phase].some((other) => other.replica === replica && other.view >= view);
  if (view < state.view || seq <= state.checkpoint || isComplete || hasVoted) return [state, []];
  return advance(withSlot(state, seq, { [phase]: withItem(slot[phase], vote) }), seq);
}

export function votesFor(proposal: Proposal, votes: readonly Vote[]): number {
  return votes.filter((vote) => isSameProposal(proposal, vote)).length;
}

export const isPrepared = rule('prepared', {
  says: 'It is prepared once a quorum has voted for its proposal.',
  source: 'Castro, Liskov 1999, §4.2',
  facts: ['prepares', 'quorum', 'f'],
  is: 'prepares >= quorum',
});

export const votesAgain = rule('votes-again', {
  says: 'It then sends Commit to all, instead of executing the request at once.',
  source: 'Castro, Liskov 1999, §4.2',
  is: 'true',
});

export const isCommitted = rule('committed', {
  says: 'If it is prepared, a quorum of commits lets it execute the request.',
  source: 'Castro, Liskov 1999, §4.2',
  facts: ['commits', 'quorum', 'f'],
  is: 'commits >= quorum',
});

/** The paper's predicates `prepared` and `committed-local`. */
function advance(state: Replica, seq: number): Next {
  const { proposal, prepares, commits, prepared } = slotOf(state, seq);
  const { view, self } = state;
  if (proposal?.view !== view) return [state, []];
  if (prepared?.view === view)
    return isCommitted(self, { commits: votesFor(proposal, commits) }) ? commit(state, proposal) : [state, []];
  if (!isPrepared(self, { prepares: 1 + votesFor(proposal, prepares) })) return [state, []];
  const next = withSlot(state, seq, { prepared: proposal, prepares: prepares.filter((vote) => vote.view > view) });
  const noted = step('prepared', proposal);
  if (!votesAgain(self)) return andThen([next, [noted]], (one) => commit(one, proposal));
  const effects = [noted, ...toOthers(state, (to) => send(to, 'Commit', proposal))];
  return andThen([next, effects], (one) => count(one, 'commits', { ...proposal, replica: self.id }));
}
