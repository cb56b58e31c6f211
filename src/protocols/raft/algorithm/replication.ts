/** Log replication (Raft §5.3), commitment (§5.4.2) and application to the state machine. */

import { type Effect, present, weigh } from '../../toolkit.ts';
import { answered, applyCommand, sendSnapshot, takeSnapshot } from './key-value.ts';
import { append, compactedIndex, entriesBetween, entryAt, lastIndex, lastMatch, termAt, truncate } from './log.ts';
import { type AppendEntries, type Command, describeEntry, type Entry, type Of, send, step } from './messages.ts';
import { followersOf, reachedByQuorum } from './quorum.ts';
import {
  hearLeader,
  isServedAnywhere,
  leadRead,
  marked,
  nextRound,
  noteRound,
  sameRound,
  serveAnywhere,
  serveWhatWaited,
  shownIndex,
  type Timed,
} from './reads.ts';
import { copyOf, enterTerm, type Next, type RaftContext, rule } from './state.ts';

type AppendEntriesReceived = Of<'AppendEntries'>;
type AppendEntriesReplyReceived = Of<'AppendEntriesReply'>;
type Requested = Of<'Request'>;

export function sendHeartbeats(context: RaftContext, event: Timed): Next {
  return broadcast(context, event, context.self.options.emptyHeartbeats);
}

/** As leader: AppendEntries to all, empty or with whatever each follower lacks. */
export function broadcast(context: RaftContext, event?: Timed, isEmpty = false): Next {
  return followersOf(context).reduce<Next>(
    ([now, effects], peer) => {
      const [next, sent] = sendTo(now, peer, isEmpty);
      return [next, [...effects, ...sent]];
    },
    [nextRound(context, event), []],
  );
}

function sendTo(context: RaftContext, peer: string, isEmpty = false): Next {
  const { self, log, term, commitIndex } = context;
  const position = self.processes.indexOf(peer);
  const next = context.nextIndex[position] ?? 1;
  if (next <= compactedIndex(log)) {
    const sent = sendSnapshot(peer, { term, snapshot: log.snapshot, ...marked(context) });
    return [noteSent(context, position, compactedIndex(log)), sent];
  }
  const last = isEmpty ? next - 1 : Math.min(lastIndex(log), next + self.options.batch - 1);
  const payload: AppendEntries = {
    term,
    prevIndex: next - 1,
    prevTerm: termAt(log, next - 1),
    entries: entriesBetween(log, next, last),
    commit: commitIndex,
    ...marked(context),
  };
  return [isEmpty ? context : noteSent(context, position, last), [send(peer, 'AppendEntries', payload)]];
}

function noteSent(context: RaftContext, position: number, last: number): RaftContext {
  if (context.sentIndex[position] === last) return context;
  const noted = copyOf(context);
  noted.sentIndex = context.sentIndex.with(position, last);
  return noted;
}

/** As leader: an entry of one's own at the end of the log. */
export function appendOwn(context: RaftContext, entry: Entry): Next {
  const longer = copyOf(context);
  longer.log = append(context.log, entry);
  const index = lastIndex(longer.log);
  const own = context.self.processes.indexOf(context.self.id);
  const appended = step('append', { index, term: entry.term, value: describeEntry(entry) });
  longer.matchIndex = context.matchIndex.with(own, index);
  const [committed, effects] = commitWhatCounts(longer);
  return [committed, [appended, ...effects]];
}

/** As leader: a client's request is appended and sent on; one that was answered before is answered again (§8). */
export function serveRequest(context: RaftContext, event: Requested): Next {
  const { from, payload } = event;
  const read = leadRead(context, event, sendHeartbeats);
  if (read !== undefined) return read;
  const before = answered(context.state, payload);
  if (before !== undefined)
    return [
      context,
      [send(from, 'Reply', { request: payload.request, done: true, result: before.result, ...shownIndex(context) })],
    ];
  if (isUnderWay(context, payload)) return [context, []];
  const [appended, effects] = appendOwn(context, { term: context.term, command: payload });
  const [led, sent] = broadcast(appended, event);
  return [led, [...effects, ...sent]];
}

/**
 * Whether a retry's first try is in the log, of this term and not applied yet. One of an older term is not enough: it cannot be
 * committed by counting (§5.4.2), and a client that only repeats it would wait for ever. Appended again it brings the first along.
 */
export function isUnderWay({ log, lastApplied, term }: RaftContext, { client, request }: Command): boolean {
  for (let index = lastIndex(log); index > lastApplied && termAt(log, index) === term; index -= 1) {
    const command = entryAt(log, index)?.command;
    if (command?.client === client && command.request === request) return true;
  }
  return false;
}

export function redirect(context: RaftContext, { from, payload }: Requested): Next {
  if (isServedAnywhere(context, payload)) return serveAnywhere(context, { from, payload });
  return [context, [send(from, 'Reply', { request: payload.request, done: false, leader: context.leader })]];
}

export const hasPrevious = rule('has-previous', {
  says: 'The log has the entry before the new ones, with the same term.',
  source: 'Raft §5.3',
  facts: ['prevIndex', 'prevTerm', 'myLastIndex', 'myTermThere', 'myLastTerm', 'entries', 'commitIndex'],
  is: 'prevIndex <= myLastIndex and myTermThere = prevTerm',
});

export const followerCommit = rule('follower-commit', {
  says: 'It raises its commit index to the leader’s, but not past the new entries.',
  source: 'Raft, figure 2',
  facts: ['leaderCommit', 'lastNewIndex', 'myLastIndex', 'entries'],
  gives: 'number',
  is: 'min(leaderCommit, lastNewIndex)',
});

/** From the leader of this term or a later one; the caller has seen that it is not an older one. */
export function appendEntries(before: RaftContext, event: AppendEntriesReceived): Next {
  const { from, payload } = event;
  const context = followLeader(before, event);
  const { log } = context;
  const answer = (success: boolean, match: number): Effect =>
    send(from, 'AppendEntriesReply', {
      term: context.term,
      success,
      prevIndex: payload.prevIndex,
      match,
      ...sameRound(payload),
    });
  if (!fitsLog(context, payload)) return [context, [answer(false, lastIndex(log))]];
  // Without the check there may be nothing to put the entries after: they go to the end.
  const prevIndex = Math.min(payload.prevIndex, lastIndex(log));
  const [merged, changes] = mergeEntries(context, prevIndex, payload.entries);
  const match = prevIndex + payload.entries.length;
  const commit = followerCommit(merged, {
    leaderCommit: payload.commit,
    lastNewIndex: match,
    entries: payload.entries.length,
  });
  const [committed, effects] = commitTo(merged, commit);
  const [served, answers] = serveWhatWaited(committed);
  return [served, [...changes, ...effects, ...answers, answer(true, match)]];
}

/** The consistency check. What a snapshot covers is committed, and needs none. */
function fitsLog(context: RaftContext, { prevIndex, prevTerm, entries }: AppendEntries): boolean {
  const { log, commitIndex } = context;
  return (
    prevIndex < compactedIndex(log) ||
    hasPrevious(context, {
      prevIndex,
      prevTerm,
      myTermThere: termAt(log, prevIndex),
      entries: entries.length,
      commitIndex,
    })
  );
}

export const deletesRest = rule('deletes-rest', {
  says: 'On a conflict, it deletes its entries after the last one that matches.',
  source: 'Raft §5.3',
  facts: ['conflict', 'entries'],
  is: 'conflict',
});

/** Deletes what conflicts with the entries, then appends those that the log lacks. */
function mergeEntries(context: RaftContext, prevIndex: number, entries: readonly Entry[]): Next {
  const matched = lastMatch(context.log, prevIndex, entries);

  const steps: Effect[] = [];
  let { log } = context;
  if (
    matched < lastIndex(log) &&
    deletesRest(context, { conflict: matched < prevIndex + entries.length, entries: entries.length })
  ) {
    log = truncate(log, matched);
    steps.push(step('truncate', { from: lastIndex(log) + 1 }));
  }
  for (const entry of entries.slice(lastIndex(log) - prevIndex)) {
    log = append(log, entry);
    steps.push(step('append', { index: lastIndex(log), term: entry.term, value: describeEntry(entry) }));
  }
  // Most heartbeats bring nothing: the context stays the one it is.
  if (log === context.log) return [context, []];
  const merged = copyOf(context);
  merged.log = log;
  return [merged, steps];
}

export function followLeader(context: RaftContext, event: Of<'AppendEntries' | 'InstallSnapshot'>): RaftContext {
  const entered = enterTerm(context, event.payload.term);
  return hearLeader(entered.leader === event.from ? entered : { ...entered, leader: event.from }, event);
}

export function refuseEntries(context: RaftContext, { from, payload }: AppendEntriesReceived): Next {
  const refusal = { term: context.term, success: false, prevIndex: payload.prevIndex, match: lastIndex(context.log) };
  return [context, [send(from, 'AppendEntriesReply', refusal)]];
}

/** As leader: what a follower has is counted; what it lacks is looked for one step back, or at its end. */
export function handleAppendEntriesReply(before: RaftContext, event: AppendEntriesReplyReceived): Next {
  const [context, effects] = noteProgress(noteRound(before, event.from, event.payload), event);
  const [served, answers] = serveWhatWaited(context);
  return answers.length === 0 ? [context, effects] : [served, [...effects, ...answers]];
}

export const replyCounts = rule('reply-counts', {
  says: 'The answer counts if it is of this term.',
  source: 'Raft §5.1',
  facts: ['term', 'currentTerm'],
  is: 'term = currentTerm',
});

export const stepBack = rule('next-index', {
  says: 'After a refusal, it lowers the follower’s nextIndex and sends from there.',
  source: 'Raft §5.3',
  facts: ['nextIndex', 'followerLastIndex'],
  gives: 'number',
  is: 'min(nextIndex - 1, followerLastIndex + 1)',
});

export const newMatchIndex = rule('match-index', {
  says: 'After a success, it raises the follower’s matchIndex to the last entry of that request.',
  source: 'Raft, figure 2',
  facts: ['lastNewIndex', 'myLastIndex', 'nextIndex'],
  gives: 'number',
  is: 'lastNewIndex',
});

function noteProgress(context: RaftContext, { from, payload }: AppendEntriesReplyReceived): Next {
  const position = context.self.processes.indexOf(from);
  const next = context.nextIndex[position] ?? 1;
  const known = context.matchIndex[position] ?? 0;
  if (!replyCounts(context, payload) || !followersOf(context).includes(from)) return [context, []];
  const { emptyHeartbeats } = context.self.options;
  if (!payload.success) {
    // An answer to an older try says nothing new.
    if (payload.prevIndex !== next - 1 || payload.prevIndex <= known) return [context, []];
    const back = Math.max(known + 1, stepBack(context, { nextIndex: next, followerLastIndex: payload.match }));
    return back < next
      ? sendTo({ ...context, nextIndex: context.nextIndex.with(position, back) }, from, emptyHeartbeats)
      : [context, []];
  }
  const match = newMatchIndex(context, { lastNewIndex: payload.match, nextIndex: next });
  const noted = match <= known && next > match ? context : progress(context, position, match);
  const [committed, effects] = noted === context ? [context, []] : commitWhatCounts(noted);
  // An empty heartbeat repeats no lost entries, so its answer must cause that.
  const isRetry = emptyHeartbeats && payload.match === payload.prevIndex && payload.match === next - 1;
  const sent = isRetry ? match : (committed.sentIndex[position] ?? 0);
  if (sent > match || lastIndex(committed.log) <= sent) return [committed, effects];
  const [more, sending] = sendTo(committed, from);
  return [more, [...effects, ...sending]];
}

function progress(context: RaftContext, position: number, match: number): RaftContext {
  const { matchIndex, nextIndex } = context;
  const next = copyOf(context);
  next.matchIndex = matchIndex.with(position, Math.max(matchIndex[position] ?? 0, match));
  next.nextIndex = nextIndex.with(position, Math.max(nextIndex[position] ?? 1, match + 1));
  return next;
}

export const hasEnoughCopies = rule('enough-copies', {
  says: 'A majority has the entry.',
  source: 'Raft §5.3',
  facts: ['copies', 'servers'],
  is: 'copies > servers / 2',
});

export const isOfOwnTerm = rule('own-term', {
  says: 'The entry is of the leader’s own term.',
  source: 'Raft §5.4.2',
  facts: ['entryTerm', 'currentTerm'],
  is: 'entryTerm = currentTerm',
});

/** As leader: the highest index on a majority is committed, if its entry is of this term (§5.4.2, figure 8). */
function commitWhatCounts(context: RaftContext): Next {
  const index = replicatedIndex(context);
  if (index === 0 || !isOfOwnTerm(context, { entryTerm: termAt(context.log, index) })) return [context, []];
  return commitTo(context, index);
}

/** As leader: the highest uncommitted index that has enough copies, or 0. */
export function replicatedIndex(context: RaftContext): number {
  return reachedByQuorum(context, context.matchIndex, context.commitIndex, (copies, servers) =>
    hasEnoughCopies(context, { copies, servers }),
  );
}

/** The commit index moves on, and every entry up to it is applied in order; a leader answers its clients. */
export function commitTo(context: RaftContext, index: number): Next {
  if (index <= context.commitIndex) return [context, []];
  const effects: Effect[] = [step('commit', { index })];
  let { state } = context;
  for (let applied = context.lastApplied + 1; applied <= index; applied += 1) {
    const entry = present(entryAt(context.log, applied), `entry ${applied}`);
    effects.push(step('apply', { index: applied, term: entry.term, value: describeEntry(entry) }));
    if (entry.command === null) continue;
    const [next, result] = applyCommand(state, entry.command, entry.configuration !== undefined);
    state = next;
    const shown = shownIndex({ self: context.self, lastApplied: applied });
    if (context.leader === context.self.id && context.self.clients.includes(entry.command.client)) {
      if (entry.command.op === 'append') effects.push(weigh(state.values.get(entry.command.key)?.length ?? 0));
      effects.push(
        send(entry.command.client, 'Reply', { request: entry.command.request, done: true, result, ...shown }),
      );
    }
  }
  const every = context.self.options.snapshotEvery;
  if (every > 0 && index - (index % every) > context.lastApplied)
    effects.push(...takeSnapshot(context.log, state, index));
  const next = copyOf(context);
  next.commitIndex = index;
  next.lastApplied = index;
  next.state = state;
  return [next, effects];
}
