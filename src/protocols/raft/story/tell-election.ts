/** The sentences about candidates and votes. */

import { fromTrace, type Words } from '#say';
import { areDown } from '#strings/work.ts';
import { lackOfMajority, roleIn, whyNoLeader } from '../../common/leader.ts';
import { isForced, triggerOf } from '../../common/past-events.ts';
import { receivedSince } from '../../common/recent-history.ts';
import type { AtArrival, AtEvent, AtStep, Occasion, ProcessId, Reason, Telling, Trace } from '../../toolkit.ts';
import { isCut, joined, tellObstacles, withStatus } from '../../toolkit.ts';
import {
  hasEnoughVotes,
  isCurrentCandidate,
  isFreeToVote,
  isNewVoter,
  isUpToDate,
  voteCounts,
} from '../algorithm/election.ts';
import { grantsPreVote, preVoteCounts } from '../algorithm/extensions/pre-vote.ts';
import { lastIndex } from '../algorithm/log.ts';
import { payloadAt, type RequestVoteReply, stepsIn, type Vote } from '../algorithm/messages.ts';
import { configurationOf, isVoter, voterCount } from '../algorithm/quorum.ts';
import { isLaterTerm } from '../algorithm/state.ts';
import { votesOf } from '../figures/describe.ts';
import * as strings from '../strings.ts';
import { ELECTION_RULES, needsMajority } from './assumed.ts';
import { clusterOf, RECENT, rolesTaken, serverIn, tiedCandidates } from './cluster.ts';
import * as reasons from './reason-strings.ts';

export const NO_CHAIN = { chain: 0, effects: false };

/** Says that the server is not in touch with a majority, and who is down; undefined if it is. */
export function minorityOf({ who, scenario, world }: Occasion): Words | undefined {
  const wait = scenario.faults.length > 0 ? lackOfMajority(clusterOf(world()), who) : undefined;
  if (wait === undefined) return undefined;
  const { text, needs = [] } = wait;
  // To name only those that are down would blame them, although a cut may be the reason.
  const isAnyStopped = withStatus(world(), 'up', needs).length < needs.length;
  return joined([text, isAnyStopped && tellObstacles(world(), who, needs)]);
}

export function ofPreCandidate(at: Occasion): Telling {
  return { ...whyTimedOut(at), ...tellPreCandidate(at) };
}

export function ofCandidate(at: Occasion): Telling {
  const reason = whyTimedOut(at);
  return { ...reason, ...tellCandidate(at, reason) };
}

function whyTimedOut(at: Occasion): Reason | undefined {
  const isTimeout = triggerOf(at.past, at.event.id)?.kind === 'timer';
  return isTimeout ? whyNoLeader(at, rolesTaken('leader', at.past).at(-1)?.process) : undefined;
}

function tellPreCandidate(at: Occasion): Telling {
  const { who, world, scenario } = at;
  const state = serverIn(world(), who);
  const minority = needsMajority(state, 'votes') ? minorityOf(at) : undefined;
  // While others can elect a leader, the point is that asking deposes nobody.
  if (minority && withStatus(world(), 'up', scenario.processes).every((id) => lackOfMajority(clusterOf(world()), id)))
    return {
      text: joined([reasons.asksInVain(who), minority]),
      title: strings.titleCannotWin(who),
      why: joined([whyTimedOut(at)?.why, minority]),
      weight: 'key',
    };
  return { text: strings.asksForPreVotes(who, state.term), title: strings.titleAsksFirst(who), weight: 'key' };
}

function tellCandidate(at: Occasion, reason: Reason | undefined): Telling {
  const { who, event, world, past, scenario } = at;
  const state = serverIn(world(), who);
  const { term, self } = state;
  const asks = { title: strings.titleStands(who), focus: { key: 'RequestVote' } };
  if (past.word(past.cause(event.id)) === 'TimeoutNow')
    return { title: asks.title, text: strings.takesOver(who, term), focus: { chain: 1, effects: false } };
  if (self.options.preVote)
    return {
      ...asks,
      text: strings.winsPreVote(who, term),
      assumes: [grantsPreVote, preVoteCounts],
      plain: strings.stands(who, term),
      focus: { chain: 0 },
    };
  if (!isVoter(configurationOf(state), who)) return { ...asks, text: strings.stands(who, term) };
  const minority = needsMajority(state, 'votes') ? minorityOf(at) : undefined;
  if (minority !== undefined) {
    // Among several faults, or in a run about reads, this is only a side effect.
    const weight = scenario.faults.length === 1 && self.options.reads === 'log' ? 'harm' : 'turn';
    return {
      ...asks,
      text: joined([strings.stands(who, term), minority]),
      title: strings.titleCannotWin(who),
      why: joined([reason?.why, minority]),
      weight,
    };
  }
  const { needed } = votesOf(state);
  if (needed > voterCount(state)) return { ...asks, text: strings.stands(who, term) };
  const split = ofSplit(at, term, needed);
  if (split !== undefined)
    return { ...asks, ...split, assumes: [isLaterTerm, isFreeToVote, voteCounts, isNewVoter, hasEnoughVotes] };
  const isEarly = isForced(past, event.id);
  const silence = reason && tellSilentLeader(at, term, reason);
  return {
    ...asks,
    ...(silence ?? { text: strings.asksForVotes(who, !world().isHeld && isEarly, term, needed) }),
    title: strings.titleTimesOut(who),
    covers: (fault) => fault.kind === 'trigger' && fault.process === who && fault.at === event.at,
  };
}

/** Why the leader of this term or the one before no longer reaches the candidate. */
function tellSilentLeader(
  { who, past, world, scenario }: Occasion,
  term: number,
  { blames }: Reason,
): Telling | undefined {
  const [elected, former] = rolesTaken('leader', past).toReversed();
  const isCurrent = elected?.detail.term === term - 1 || elected?.detail.term === term;
  if (!elected || !isCurrent || roleIn(world(), elected.process) !== 'leader') return undefined;
  const leader = elected.process;
  const kinds = blames.map((index) => scenario.faults[index]?.kind);
  if (kinds.includes('pause') && withStatus(world(), 'paused', [leader]).length > 0)
    return { text: reasons.missesPausedLeader(who, leader, term) };
  if (
    !kinds.some((kind) => kind === 'cut' || kind === 'partition' || kind === 'isolate') ||
    !isCut(world(), leader, who)
  )
    return undefined;
  const wasReplaced = former?.process === who && former.detail.term === term - 2 && elected.detail.term < term;
  // If it has followed the new leader since, its own time as leader has no part in this timeout.
  const isRevenge =
    wasReplaced && !receivedSince(past, who, 'AppendEntries', elected.at).some(({ from }) => from === leader);
  return isRevenge
    ? { text: reasons.deposesInTurn(who, leader), weight: 'key' }
    : { text: reasons.missesCutLeader(who, leader, term) };
}

/** Too many candidates stand at once. Or in the term before, one has reached a majority that has voted, but not all for it. */
function ofSplit({ who, past, scenario, world }: Occasion, term: number, needed: number): Telling | undefined {
  const weight = scenario.faults.every(({ kind }) => kind === 'trigger') ? 'harm' : 'turn';
  const tied = tiedCandidates(past, voterCount(serverIn(world(), who)));
  if (tied.length > 0 && needsMajority(serverIn(world(), who), 'votes'))
    return { text: strings.timeOutAtOnce(tied, term), title: strings.titleSplit(term), weight, focus: NO_CHAIN };
  const { votes, counts } = tally(past, term - 1);
  const hasWinner = rolesTaken('leader', past).some(({ detail }) => detail.term === term - 1);
  if (hasWinner || votes.size < needed || Math.max(...counts) >= needed) return undefined;
  const rivals = contestedBy(past, term - 1, votes, needed);
  if (rivals < 2) return undefined;
  return { text: strings.splitVote(rivals, term - 1, who, term), title: strings.titleSplit(term - 1), weight };
}

/** The number of candidates with votes among `needed` voters that one request reached. A cut-off one takes no vote. */
function contestedBy(past: Trace, term: number, votes: ReadonlyMap<ProcessId, ProcessId>, needed: number): number {
  const reached = new Map([...votes.values()].map((candidate) => [candidate, new Set([candidate])]));
  const first = stepsIn('vote', past, RECENT).find(({ detail }) => detail.term === term)?.id ?? past.length;
  for (let id = past.next('receive', first); id < past.length; id = past.next('receive', id + 1)) {
    const voter = past.lanes[past.to(id)] ?? '';
    if (payloadAt('RequestVote', past, id)?.term === term && votes.has(voter))
      reached.get(past.lanes[past.from(id)] ?? '')?.add(voter);
  }
  const voters = [...reached.values()].flatMap((group) => (group.size >= needed ? [...group] : []));
  return new Set(voters.flatMap((id) => votes.get(id) ?? [])).size;
}

/** The vote of each voter in a term, and the number of votes that each candidate got. */
function tally(past: Trace, term: number): { votes: ReadonlyMap<ProcessId, ProcessId>; counts: readonly number[] } {
  const cast = stepsIn('vote', past, RECENT).filter(({ detail }) => detail.term === term);
  const votes = new Map(cast.map(({ process, detail }) => [process, detail.candidate]));
  const chosen = [...votes.values()];
  return { votes, counts: [...new Set(chosen)].map((candidate) => chosen.filter((one) => one === candidate).length) };
}

export function ofSecondVote({ who, past, detail: { term, candidate } }: AtStep<Vote>): Telling | undefined {
  const first = stepsIn('vote', past, { process: who, latest: 2 })[0]?.detail;
  if (first?.term !== term || first.candidate === candidate) return undefined;
  const where = (vote: RequestVoteReply) => vote.granted && vote.term === term;
  const also = [first.candidate, candidate].map((to) => ({ type: 'RequestVoteReply', from: who, to, where }));
  return {
    text: strings.forgetsVote(who, first.candidate, candidate),
    assumes: [isLaterTerm, isFreeToVote],
    plain: fromTrace(strings.votedTwice(who, first.candidate, candidate, term)),
    title: strings.titleVotes(who),
    rule: isFreeToVote,
    weight: 'harm',
    focus: { ...NO_CHAIN, also, fault: also[1] },
  };
}

/** The last running server gives its vote to another, and no candidate has a majority. */
export function ofLastVote({ who, past, world, detail: { term, candidate } }: AtStep<Vote>): Telling | undefined {
  const { votes, counts } = tally(past, term);
  if (counts.length < 2 || candidate === who) return undefined;
  const state = serverIn(world(), who);
  const { voters, old } = configurationOf(state);
  const { needed } = votesOf(state);
  const isOpen = withStatus(world(), 'up', voters).some((id) => !votes.has(id));
  if (old || isOpen || !needsMajority(state, 'votes') || Math.max(...counts) >= needed) return undefined;
  const given = [...votes].flatMap(([voter, to]) => (voter === to ? [] : [strings.hasVoted(voter, to)]));
  const text = joined([...given.slice(-3), strings.votesAreSplit(term, counts.join(':'), needed)]);
  return { text, assumes: [isLaterTerm, isFreeToVote], title: strings.titleVotesSplit, focus: { chain: 1 } };
}

/** The event sends a no. */
export function ofRefusal({ who, event: { to }, world, decided }: AtEvent<'send'>): Telling | undefined {
  const focus = { chain: 1, key: 'RequestVoteReply' };
  const byLog = decided(isUpToDate);
  const plain = strings.refusesVote(who, to);
  if (byLog?.departs) return { text: plain, plain, title: strings.titleVoteRefused, focus };
  if (byLog !== undefined) {
    // A late request shows a log that the candidate no longer has.
    if (byLog.facts.lastIndex !== lastIndex(serverIn(world(), to).log)) return undefined;
    return { text: strings.refusesOldLog(who, to), title: strings.titleOldLog, rule: isUpToDate, focus };
  }
  const current = decided(isCurrentCandidate);
  if (current === undefined) return undefined;
  const refuses = current.result ? strings.refusesSecondVote : strings.refusesOldTerm;
  return {
    text: refuses(who, to, current.facts.currentTerm),
    plain,
    title: strings.titleVoteRefused,
    rule: current.result ? isFreeToVote : isCurrentCandidate,
    weight: 'detail',
    focus,
  };
}

export function ofVote({ who, from, world, scenario, decided }: AtArrival<RequestVoteReply>): Telling | undefined {
  // The vote that made it leader is told by its new role.
  if (!decided(voteCounts)?.result || roleIn(world(), who) !== 'candidate') return undefined;
  const state = serverIn(world(), who);
  const { granted, needed } = votesOf(state);
  if (needed > voterCount(state)) return undefined;
  return {
    text: needsMajority(state, 'votes')
      ? strings.getsVote(from, who, granted.length, needed)
      : strings.hasVotes(who, granted.length, needed),
    assumes: [voteCounts, isNewVoter],
    despite: [hasEnoughVotes],
    title: strings.titleVotes(from),
    rule: hasEnoughVotes,
    // The sentence names no term, so after several elections it would seem to belong to an earlier one.
    weight: scenario.faults.length === 0 && state.term === 1 ? 'turn' : 'detail',
    focus: { chain: 2 },
  };
}

/** The refusal after which too few running voters are left, if some have refused because of the candidate's log. */
export function ofLostElection(at: AtArrival<RequestVoteReply>): Telling | undefined {
  const { who, from, payload, past, world, decided } = at;
  const [stood] = stepsIn('role', past, { process: who, latest: 1 });
  if (stood?.detail.role !== 'candidate' || stood.detail.term !== payload.term) return undefined;
  const { term } = payload;
  const where = (reply: RequestVoteReply | undefined) => reply?.granted === false && reply.term === term;
  const refusals = receivedSince(past, who, 'RequestVoteReply', stood.at).filter(({ id }) =>
    where(payloadAt('RequestVoteReply', past, id)),
  );
  const state = serverIn(world(), who);
  const { voters, old } = configurationOf(state);
  const down = withStatus(world(), 'crashed', voters).filter((id) => tally(past, term).votes.get(id) !== who);
  const isOut = (id: ProcessId, among: typeof refusals) => down.includes(id) || among.some((one) => one.from === id);
  const left = voters.filter((id) => !isOut(id, refusals)).length;
  if (old || left !== votesOf(state).needed - 1 || isOut(from, refusals.slice(0, -1))) return undefined;
  const byLog = refusals.flatMap((one) => {
    const decision = decided(isUpToDate, past.cause(one.id));
    return decision?.result === false ? { ...decision.facts, voter: one.from } : [];
  });
  const [first] = byLog;
  if (first === undefined) return undefined;
  const refusers = [...new Set(byLog.map(({ voter }) => voter))].sort();
  const why = reasons.refusedForLog(refusers, refusers.length, first.myLastIndex, first.myLastTerm);
  return {
    text: joined([reasons.cannotWin(who, term), why, down.length > 0 && areDown(down, down.length)]),
    title: strings.titleCannotWin(who),
    why,
    assumes: ELECTION_RULES,
    weight: 'key',
    focus: { ...NO_CHAIN, counted: { type: 'RequestVoteReply', where } },
  };
}
