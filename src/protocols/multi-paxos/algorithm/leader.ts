/** A server as proposer: phase 1 once for all slots, then phase 2 for each command (Paxos Made Simple, §3). */

import type { Ballot } from '../../consensus/algorithm/ballot.ts';
import { andThen, type Effect, type ProcessId, present } from '../../toolkit.ts';
import { acceptedFrom, follow } from './acceptor.ts';
import { learn } from './learner.ts';
import { type Entry, type Of, type Proposal, type Reason, send, step } from './messages.ts';
import { BATCH, type Next, openSlots, rule, type Server } from './state.ts';

/** Phase 1a. Any server may try, however little of the log it has. */
export function prepare(state: Server): Next {
  const { id, peers } = state.self;
  const ballot = { round: (state.promised?.round ?? 0) + 1, process: id };
  const first = state.applied + 1;
  return [
    { ...follow(state, ballot), promises: [{ from: id, accepted: acceptedFrom(state, first) }] },
    peers.map((peer) => send(peer, 'Prepare', { ballot, first })),
  ];
}

export const hasEnoughPromises = rule('enough-promises', {
  says: 'It becomes the leader once a majority has promised.',
  source: 'Paxos Made Simple §2.2',
  facts: ['promises', 'servers'],
  is: 'promises > servers / 2',
});

export function countPromise(state: Server, { from, payload: { accepted } }: Of<'Promise'>): Next {
  if (state.promises.some((known) => known.from === from)) return [state, []];
  return [{ ...state, promises: [...state.promises, { from, accepted }] }, []];
}

export const fillsHoles = rule('fills-holes', {
  says: 'It proposes a no-op for each hole between those slots.',
  source: 'Paxos Made Simple §3',
  is: 'true',
});

/** Proposes the reported value in each open slot, and a no-op in each hole between them. */
export function takeOver(state: Server): Next {
  const reported = reportedValues(state);
  const next = [...reported.keys()].reduce((end, slot) => Math.max(end, slot + 1), Math.max(1, state.chosen.length));
  const proposals = openSlots(state, next)
    .filter((slot) => reported.has(slot) || fillsHoles(state))
    .map(
      (slot) => (latest: Server) =>
        propose(latest, reported.get(slot) ?? { slot, command: null }, reported.has(slot) ? 'reported' : 'hole'),
    );
  const [leader, effects] = andThen<Server>([{ ...state, promises: [], next }, []], proposals);
  return [leader, [step('lead', { ballot: ballotOf(state), next }), ...heartbeats(state), ...effects]];
}

export const keepsReport = rule('keeps-report', {
  says: 'For each open slot, it proposes the reported value with the highest ballot.',
  source: 'Paxos Made Simple §2.2, P2c',
  facts: ['reported', 'kept'],
  is: 'reported > kept',
});

/** By slot, the only value that can have been chosen. */
function reportedValues(state: Server): ReadonlyMap<number, Proposal> {
  const reported = new Map<number, Proposal>();
  for (const proposal of state.promises.flatMap(({ accepted }) => accepted)) {
    const kept = reported.get(proposal.slot)?.ballot ?? null;
    if (keepsReport(state, { reported: proposal.ballot, kept })) reported.set(proposal.slot, proposal);
  }
  return reported;
}

/** Reads take a slot too: a leader that was replaced may not know it. */
export function serve(state: Server, { payload: command }: Of<'Request'>): Next {
  const { client, request } = command;
  if ((state.waiting.get(client) ?? 0) >= request) return [state, []];
  const serving = { ...state, next: state.next + 1, waiting: state.waiting.set(client, request) };
  return propose(serving, { slot: state.next, command }, 'request');
}

/** Phase 2a. The leader is an acceptor too, and accepts its own proposal at once. */
function propose(state: Server, { slot, command }: Entry, reason: Reason): Next {
  const { id, peers } = state.self;
  const proposal = { slot, command, ballot: ballotOf(state) };
  return [
    { ...state, accepted: state.accepted.set(slot, proposal), votes: state.votes.set(String(slot), [id]) },
    [
      step('propose', { ...proposal, reason }),
      step('accept', proposal),
      ...peers.map((peer) => send(peer, 'Accept', proposal)),
    ],
  ];
}

export const hasEnoughAccepts = rule('enough-accepts', {
  says: 'The value is chosen once a majority has accepted it in one ballot.',
  source: 'Paxos Made Simple §2.3',
  facts: ['accepts', 'servers'],
  is: 'accepts > servers / 2',
});

export function countAccepted(state: Server, { from, payload: { slot } }: Of<'Accepted'>): Next {
  const before = votesFor(state, slot);
  if (state.chosen.get(slot) !== undefined || before.includes(from)) return [state, []];
  const votes = [...before, from].sort();
  if (!hasEnoughAccepts(state, { accepts: votes.length }))
    return [{ ...state, votes: state.votes.set(String(slot), votes) }, []];
  const entry = { slot, command: present(state.accepted.get(slot), 'the leader’s proposal').command };
  const [next, effects] = learn(state, entry);
  return [next, [...effects, ...state.self.peers.map((peer) => send(peer, 'Chosen', { entries: [entry] }))]];
}

/** Sends heartbeats, and repeats the oldest proposals that have been open for a whole interval. */
export function keepLeading(state: Server): Next {
  const overdue = openSlots(state, Math.min(state.nextAtHeartbeat, state.applied + 1 + BATCH));
  const repeated = overdue.flatMap((slot) => {
    const [proposal, votes] = [state.accepted.get(slot), votesFor(state, slot)];
    if (proposal === undefined || votes.length === 0) return [];
    return state.self.peers.filter((peer) => !votes.includes(peer)).map((peer) => send(peer, 'Accept', proposal));
  });
  const next = state.next === state.nextAtHeartbeat ? state : { ...state, nextAtHeartbeat: state.next };
  return [next, [...heartbeats(state), ...repeated]];
}

/** Empty if the leader has proposed nothing for the slot. */
export function votesFor({ votes }: Server, slot: number): readonly ProcessId[] {
  return votes.get(String(slot)) ?? [];
}

function heartbeats(state: Server): readonly Effect[] {
  const payload = { ballot: ballotOf(state), applied: state.applied };
  return state.self.peers.map((peer) => send(peer, 'Heartbeat', payload));
}

function ballotOf({ promised }: Server): Ballot {
  return present(promised, 'the leader’s ballot');
}
