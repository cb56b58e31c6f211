/**
 * Log compaction (Raft §7, figure 13): a snapshot replaces the entries that it includes. A follower that needs one of
 * those entries gets the leader's snapshot, here in one message. As in etcd, it answers as it would to AppendEntries.
 */
import { chartExtension, type Effect } from '../../../toolkit.ts';
import { isFromLeader } from '../election.ts';
import { stateFrom } from '../key-value.ts';
import { compact, compactedIndex, hasEntry, logOf } from '../log.ts';
import { type Of, type RaftEvent, type Snapshot, send, step } from '../messages.ts';
import { sameRound, serveWhatWaited } from '../reads.ts';
import { commitTo, followLeader } from '../replication.ts';
import type { Next, RaftContext } from '../state.ts';

function discardEntries(context: RaftContext, { snapshot }: Of<'snapshotWritten'>): Next {
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  // A later snapshot may have arrived from the leader meanwhile.
  if (index <= compactedIndex(context.log) || !hasEntry(context.log, index, term)) return [context, []];
  return [{ ...context, log: compact(context.log, snapshot) }, [step('compact', { index })]];
}

function installSnapshot(before: RaftContext, event: Of<'InstallSnapshot'>): Next {
  const context = followLeader(before, event);
  const { snapshot } = event.payload;
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  // A log that has the snapshot's last entry has all before it, and must keep those after it: they may be committed.
  const [next, effects] = hasEntry(context.log, index, term) ? commitTo(context, index) : replaceLog(context, snapshot);
  const [served, answers] = serveWhatWaited(next);
  return [served, [...effects, ...answers, answer(served, event, true)]];
}

function replaceLog(context: RaftContext, snapshot: Snapshot): Next {
  const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot;
  return [
    { ...context, log: logOf(snapshot), state: stateFrom(snapshot), commitIndex: index, lastApplied: index },
    [step('install', { index, term })],
  ];
}

function answer({ term }: RaftContext, { from, payload }: Of<'InstallSnapshot'>, success: boolean): Effect {
  const progress = success ? { match: payload.snapshot.lastIncludedIndex, ...sameRound(payload) } : { match: 0 };
  return send(from, 'AppendEntriesReply', { term, success, prevIndex: 0, ...progress });
}

const inEveryRole = {
  on: {
    InstallSnapshot: [
      { guard: 'currentOrLaterTerm', target: 'follower', reenter: true, actions: 'installSnapshot' },
      { actions: 'refuseSnapshot' },
    ],
    snapshotWritten: { actions: 'discardEntries' },
  },
} as const;

export const compaction = chartExtension<RaftContext, RaftEvent>('compaction')({
  guards: { currentOrLaterTerm: isFromLeader },
  actions: {
    discardEntries,
    installSnapshot,
    refuseSnapshot: (state, event: Of<'InstallSnapshot'>) => [state, [answer(state, event, false)]],
  },
  states: { follower: inEveryRole, 'pre-candidate': inEveryRole, candidate: inEveryRole, leader: inEveryRole },
});
