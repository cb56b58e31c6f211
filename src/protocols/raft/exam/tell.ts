/** The sentences of a solution. */

import type { ProcessId, Trace, TraceEvent } from '../../toolkit.ts';
import { detailOf, messageOf } from '../algorithm/messages.ts';
import { knowsCommitted, removesEntries, votesFor } from '../algorithm/strings.ts';
import * as strings from './strings.ts';

export function tellEvent(event: TraceEvent, trace: Trace): string | undefined {
  const { process = '' } = event;
  if (event.kind === 'send') return tellMessage(process, event, trace);
  const vote = detailOf('vote', event);
  if (vote && vote.candidate !== process) return votesFor(process, vote.candidate, vote.term);
  const taken = detailOf('role', event);
  if (taken?.role === 'leader') return strings.becomesLeader(process, taken.term);
  if (taken?.role === 'follower') return strings.becomesFollower(process, taken.term);
  const appended = detailOf('append', event);
  if (appended) return strings.appendsEntry(process, appended.index, appended.term);
  const removed = detailOf('truncate', event);
  if (removed) return removesEntries(process, removed.from);
  const committed = detailOf('commit', event);
  return committed && knowsCommitted(process, committed.index);
}

/** Says why an AppendEntries with only older entries commits nothing (Raft §5.4.2). */
export function tellOldEntries(event: TraceEvent): string | undefined {
  if (event.kind !== 'receive') return undefined;
  const message = messageOf(event);
  if (message?.type !== 'AppendEntries') return undefined;
  const { term, prevTerm, entries } = message.payload;
  return (entries.at(-1)?.term ?? prevTerm) < term ? strings.hasNoOwnEntry(event.from, term) : undefined;
}

function tellMessage(from: ProcessId, send: Extract<TraceEvent, { kind: 'send' }>, trace: Trace): string | undefined {
  const message = messageOf(send);
  if (message === undefined || send.cause === undefined) return undefined;
  const { type, payload } = message;
  if (type === 'RequestVote' && payload.lastIndex > 0)
    return strings.standsWith(from, payload.term, payload.lastIndex, payload.lastTerm);
  const cause = trace.event(send.cause);
  const request = cause.kind === 'receive' ? messageOf(cause) : undefined;
  if (type === 'RequestVoteReply' && request?.type === 'RequestVote' && !payload.granted)
    return request.payload.term < payload.term
      ? strings.refusesOldTerm(from, request.payload.term, payload.term)
      : whyNoVote(from, payload.term, trace.prefix(send.id));
  if (type !== 'AppendEntriesReply' || request?.type !== 'AppendEntries') return undefined;
  const { term, prevIndex, prevTerm, commit } = request.payload;
  if (payload.success) return strings.confirms(from, payload.match, commit);
  return term < payload.term
    ? strings.refusesOldTerm(from, term, payload.term)
    : strings.refusesEntries(from, prevIndex, prevTerm);
}

function whyNoVote(voter: ProcessId, term: number, earlier: Trace): string {
  const vote = earlier
    .steps('vote')
    .map((id) => earlier.seen(id))
    .filter(({ process }) => process === voter)
    .map((event) => detailOf('vote', event))
    .at(-1);
  return vote?.term === term ? strings.hasVoted(voter, vote.candidate, term) : strings.refusesLog(voter);
}
