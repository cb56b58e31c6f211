/** The sentences about entries: appended, committed and replaced. */

import { say, type Words } from '#say';
import { hasWipe } from '../../common/has-wipe.ts';
import { wipedAt } from '../../common/past-events.ts';
import { hasSince } from '../../common/recent-history.ts';
import type { AtArrival, AtStep, EventId, FocusSpec, Occasion, ProcessId, Telling, Trace } from '../../toolkit.ts';
import { isCut, isInForce, joined } from '../../toolkit.ts';
import { compactedIndex, entriesBetween, entryAt, hasEntry, lastIndex, termAt } from '../algorithm/log.ts';
import {
  type AppendEntries,
  type AppendEntriesReply,
  describeEntry,
  type Entered,
  payloadAt,
  REFUSAL,
  stepsIn,
} from '../algorithm/messages.ts';
import { configurationAt, configurationOf, isQuorum, isVoter } from '../algorithm/quorum.ts';
import {
  followerCommit,
  hasEnoughCopies,
  hasPrevious,
  isOfOwnTerm,
  replicatedIndex,
} from '../algorithm/replication.ts';
import { keepsLog, type RaftContext } from '../algorithm/state.ts';
import * as captions from '../algorithm/strings.ts';
import { noOp } from '../figures/log-strings.ts';
import * as strings from '../strings.ts';
import { COPY_RULES, needsMajority } from './assumed.ts';
import { committedIndex, RECENT, rolesTaken, serverIn } from './cluster.ts';
import * as reasons from './reason-strings.ts';
import { tellSlowMajority } from './slow-server.ts';
import { minorityOf, NO_CHAIN } from './tell-election.ts';
import { ofConfiguration, ofRefusedChange } from './tell-membership.ts';

export const LAST_MESSAGE = { chain: 1, effects: false };
/** A request's first try is looked for among so many events. */
const RETRY_EVENTS = 2_000;

/** The leader's request that a follower is handling. It tells a follower's step from a leader's without a replay. */
function requestAt({ past, event }: Occasion): AppendEntries | undefined {
  return event.cause === undefined ? undefined : payloadAt('AppendEntries', past, event.cause);
}

/** Marks where an entry was first committed. */
export function firstCommit(past: Trace, index: number): FocusSpec['notes'] {
  const commit = stepsIn('commit', past).find(({ detail }) => detail.index >= index);
  return commit && [{ event: commit.id, words: strings.commitsEntry(index), tone: 'settled' }];
}

/** If a leader has appended this request before: whether this is the client's retry, or was overtaken by it. */
function tellRepeated({ past, event }: Occasion, value: string): Words | undefined {
  const commandAt = (step: EventId) =>
    past.cause(step) < 0 ? undefined : payloadAt('Request', past, past.cause(step));
  const command = commandAt(event.id);
  if (command === undefined) return undefined;
  const { client, request } = command;
  const earlier = past
    .steps('append', Math.max(event.id - RETRY_EVENTS, 0), event.id)
    .filter((id) => commandAt(id)?.client === client && commandAt(id)?.request === request);
  const sendOf = (step: EventId) => past.cause(past.cause(step));
  const newer = earlier.find((id) => sendOf(id) > sendOf(event.id));
  if (newer !== undefined) return strings.hasAskedElsewhere(client, value, past.lanes[past.lane(newer)] ?? '');
  return earlier.some((id) => sendOf(id) < sendOf(event.id)) ? strings.hasSentAgain(client, value) : undefined;
}

export function ofAppend(at: AtStep<Entered>): Telling | undefined {
  const { who, detail, event, scenario, world } = at;
  const request = requestAt(at);
  if (request !== undefined) return ofFollowerAppend(at, request);
  const value = detail.value ?? noOp;
  if (value.startsWith('{')) return ofConfiguration(at);
  if (value.startsWith(REFUSAL)) return ofRefusedChange(at);
  const focus = { chain: 1, key: 'AppendEntries' };
  if (!needsMajority(serverIn(world(), who), 'copies'))
    return {
      text: say`${captions.appends(who, value, detail.index, detail.term)}.`,
      title: strings.titleAppends(who),
      focus,
    };
  const minority = minorityOf(at);
  if (minority === undefined) {
    const weight = detail.value === null || scenario.faults.some((fault) => fault.at > event.at) ? 'detail' : 'turn';
    const text = joined([tellRepeated(at, value), strings.replicates(who, value, detail.index)]);
    return { text, title: strings.titleAppends(who), weight, focus };
  }
  const isHeard = world().processes.every(
    ({ id, status, snapshot, client }) =>
      client || id === who || (status === 'up' && snapshot.value === 'follower' && !isCut(world(), who, id)),
  );
  return {
    text: joined([strings.cannotCommit(who, value), isHeard ? strings.hearsNobody : minority]),
    title: strings.titleCannotCommit(who),
    why: minority,
    weight: scenario.faults.some(({ kind }) => kind === 'crash') ? 'turn' : 'key',
    focus,
  };
}

/** News only if the entry does not fit the log, or the follower is catching up. */
function ofFollowerAppend(at: AtStep<Entered>, { entries, prevIndex, commit }: AppendEntries): Telling | undefined {
  const { who, past, event, departed } = at;
  const { index } = at.detail;
  const arrival = past.cause(event.id);
  if (index === prevIndex + 1 && departed(hasPrevious, who)?.event === arrival) {
    const text = strings.skipsCheck(who, index, prevIndex);
    return {
      text,
      title: strings.titleAppends(who),
      rule: hasPrevious,
      despite: [hasPrevious],
      weight: 'harm',
      focus: LAST_MESSAGE,
    };
  }
  const first = index + 1 - past.steps('append', arrival).length;
  if (index !== prevIndex + entries.length || first > commit || past.steps('truncate', arrival).length > 0)
    return undefined;
  const [appended] = stepsIn('append', past, { process: who, events: arrival, latest: 1 });
  const isBack = hasSince(past, who, 'restart', appended?.id ?? 0);
  if (!isBack && first === commit) return undefined;
  const gets = first < index ? strings.getsMissed(who, first, index) : strings.getsMissedEntry(who, index);
  const isFirstLeader = rolesTaken('leader', past).length === 1 && past.steps('install').length === 0;
  return {
    text: joined([tellJoining(at), index < commit ? strings.getsSome(who, index, commit) : gets]),
    title: strings.titleCatchesUp(who),
    weight: isBack || isFirstLeader ? 'key' : 'turn',
    focus: { ...NO_CHAIN, sends: [past.cause(arrival)] },
  };
}

/** If the message at hand brings a server the term of a leader that was elected before the server's restart. */
export function tellJoining({ who, past, event }: Occasion): Words | undefined {
  const arrival = past.cause(event.id);
  if (arrival < 0 || !['AppendEntries', 'InstallSnapshot'].includes(past.word(arrival))) return undefined;
  const [before, now] = stepsIn('role', past, { process: who, latest: 2 });
  if (!before || !now || now.id < arrival || before.detail.term >= now.detail.term) return undefined;
  const won = rolesTaken('leader', past).findLast(({ detail }) => detail.term === now.detail.term);
  return won && hasSince(past, who, 'restart', won.id)
    ? reasons.joinsTerm(who, won.process, won.detail.term)
    : undefined;
}

export function ofTruncation(at: AtStep<{ readonly from: number }>): Telling | undefined {
  const { who, past } = at;
  const { from } = at.detail;
  const title = strings.titleTruncates(who);
  if (requestAt(at) === undefined) {
    const text = joined([
      strings.leaderTruncates(who, from),
      committedIndex(past) >= from && strings.wasCommitted(from),
    ]);
    const notes = firstCommit(past, from);
    return { text, title, weight: 'harm', focus: { ...NO_CHAIN, notes } };
  }
  const text = joined([strings.followerTruncates(who, from), tellHarmless(at)]);
  return { text, title, why: reasons.entriesConflict, weight: 'key', focus: LAST_MESSAGE };
}

/** A follower deletes no committed entry (§5.4.3). The proof does not cover lost disks, nor every initial state. */
export function tellHarmless({ isOriginal, scenario }: Occasion): string | false {
  const isProven = isOriginal && !hasWipe(scenario.faults) && Object.keys(scenario.initial).length === 0;
  return isProven && strings.neverCommitted;
}

/** A commit is news once: when the leader learns of it. */
export function ofCommit(at: AtStep<{ readonly index: number }>): Telling | undefined {
  const { who, past, scenario, event, world } = at;
  const { index } = at.detail;
  const state = requestAt(at) ? undefined : serverIn(world(), who);
  const plain = strings.commits(who, index);
  const bare = { text: plain, plain, title: strings.titleCommitted, focus: LAST_MESSAGE };
  if (state?.leader !== who) return at.departed(followerCommit, who)?.event === past.cause(event.id) ? bare : undefined;
  const having = state.self.processes.filter((_, place) => (state.matchIndex[place] ?? 0) >= index);
  // It went by its latest configuration, unless it has appended that one on committing.
  const ofEntry = configurationAt(state, index);
  const inForce = isQuorum(ofEntry, having) ? ofEntry : configurationOf(state);
  const holders = having.filter((one) => isVoter(inForce, one));
  const lost = ofLostLog(at, holders);
  if (lost !== undefined) return lost;
  const all = inForce.voters.length;
  const copies = state.self.processes.filter(
    (id) => isVoter(inForce, id) && hasEntry(serverIn(world(), id).log, index, termAt(state.log, index)),
  );
  if (!isQuorum(inForce, copies))
    return {
      text: strings.isCommittedAlone(index, copies, all, who),
      despite: [hasEnoughCopies, ...COPY_RULES],
      title: strings.titleNoMajority,
      rule: hasEnoughCopies,
      weight: 'harm',
      focus: { ...LAST_MESSAGE, also: [{ type: 'Reply', from: who, since: event.at }], key: 'Reply' },
    };
  if (!isQuorum(inForce, holders) || holders.some((id) => !copies.includes(id))) return bare;
  const where = (reply: AppendEntriesReply) => reply.success && reply.term === state.term && reply.match >= index;
  const focus = { counted: { type: 'AppendEntriesReply', from: holders, where }, chain: 2, effects: false };
  if (inForce.old !== undefined) {
    const text = strings.isCommittedJointly(index, holders, who);
    return { text, title: strings.titleBothMajorities, weight: 'key', focus };
  }
  const others = inForce.voters.filter((one) => !holders.includes(one));
  const slow = tellSlowMajority(at, index, holders, others);
  if (slow !== undefined) return { ...slow, plain, focus };
  // Where a fault does not cost the leader its office, the point of the run is that commits go on.
  const survivesFault =
    scenario.faults.some((fault) => fault.kind !== 'trigger' && !('message' in fault) && isInForce(fault, event.at)) &&
    rolesTaken('leader', past).length === 1;
  const without = survivesFault && others.length > 0 && strings.doesWithout(others);
  const hasOlder = termAt(state.log, index - 1) < state.term && committedIndex(past.prefix(event.id)) < index - 1;
  const more = tellNoOp(at, state, index) ?? (hasOlder ? strings.commitsOlder(index - 1) : without);
  return {
    text: joined([strings.isCommitted(index, holders, all, who), more]),
    plain,
    despite: [keepsLog],
    title: strings.titleCommitted,
    rule: hasEnoughCopies,
    weight: isBesideChange(state, index) ? 'detail' : survivesFault ? 'key' : 'turn',
    focus: { ...focus, chain: hasOlder ? 0 : 2 },
  };
}

/** A refusal is told when it is appended, and a no-op says nothing about the learner that is catching up. */
function isBesideChange({ change, log }: RaftContext, index: number): boolean {
  const entry = entryAt(log, index);
  const value = entry && describeEntry(entry);
  return value === null ? Boolean(change) : Boolean(value?.startsWith(REFUSAL));
}

/** A no-op brings along the last write that the leader did not know to be committed. */
function tellNoOp({ who, past }: Occasion, { log, term }: RaftContext, index: number): Words | undefined {
  const known = stepsIn('commit', past, { process: who, latest: 2 }).at(-2)?.detail.index ?? 0;
  const entries = entriesBetween(log, Math.max(known, compactedIndex(log)) + 1, index);
  const last = entries.at(-1);
  const write = entries.findLast((one) => one.term < term && one.command?.value);
  const value = last && write && describeEntry(last) === null && describeEntry(write);
  return value ? strings.commitsByNoOp(who, value) : undefined;
}

/** The leader learns that a majority has an entry of an older term, which is not enough (§5.4.2). */
export function ofOldEntry({
  who,
  payload,
  past,
  event,
  world,
  decided,
}: AtArrival<AppendEntriesReply>): Telling | undefined {
  // The request that this reply answers rules out most replies without a replay.
  const send = past.cause(past.cause(past.cause(event.id)));
  const request = payloadAt('AppendEntries', past, send);
  if (request === undefined || payload.match <= request.commit) return undefined;
  const { term, entries, prevTerm } = request;
  if (entries.length === 0 && past.kind(past.cause(send)) === 'timer') return undefined;
  const decision = (entries.at(-1)?.term ?? prevTerm) === term ? undefined : decided(isOfOwnTerm);
  if (decision === undefined || decision.result) return undefined;
  const state = serverIn(world(), who);
  const index = replicatedIndex(state);
  if (index === 0) return undefined;
  // A rival's entry is newer than the leader's whole log, so the rival could be elected.
  const lastTerm = termAt(state.log, lastIndex(state.log));
  const rival = state.self.peers.find((id) => termAt(serverIn(world(), id).log, index) > lastTerm);
  const where = (reply: AppendEntriesReply) => reply.success && reply.term === term;
  const isCommitted = stepsIn('apply', past, RECENT).some(
    ({ detail }) => detail.index >= index && termAt(state.log, detail.index) === detail.term,
  );
  const tell = isCommitted ? strings.missesCommit : strings.keepsOldEntry;
  return {
    text: joined([tell(index, decision.facts.entryTerm, who), rival && strings.mayOverwrite(rival)]),
    assumes: [hasEnoughCopies, ...COPY_RULES],
    // As in figure 8, the leader has spread the entry itself.
    weight: entries.length > 0 && payload.match === index ? 'key' : 'turn',
    title: strings.titleOldEntry,
    rule: isOfOwnTerm,
    focus: { ...LAST_MESSAGE, counted: { type: 'AppendEntriesReply', where } },
  };
}

/** A leader never lowers what a follower has confirmed, so it does not repair a lost disk. */
export function ofLostLog(
  { who, scenario, past, world, departed }: Occasion,
  followers: readonly ProcessId[],
): Telling | undefined {
  for (const id of followers.filter((one) => wipedAt({ scenario, trace: past }, one) >= 0 || departed(keepsLog, one))) {
    const { leader, matchIndex } = serverIn(world(), who);
    const index = matchIndex[scenario.processes.indexOf(id)] ?? 0;
    if (leader === who && lastIndex(serverIn(world(), id).log) < index)
      return {
        text: strings.lostConfirmed(id, index, who),
        despite: [keepsLog],
        title: strings.titleLostLog,
        weight: 'key',
        focus: LAST_MESSAGE,
      };
  }
  return undefined;
}
