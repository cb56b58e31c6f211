/** The sentences about leaders: how one takes office, keeps it and loses it. */

import { lackOfMajority, roleIn } from '../../common/leader.ts';
import { tellOldLeader } from '../../common/old-leader.ts';
import { isForced } from '../../common/past-events.ts';
import type { AtEvent, AtStep, EventId, Occasion, Telling, Trace } from '../../toolkit.ts';
import { isInForce, joined, partitionedLinks, statesIn, withStatus } from '../../toolkit.ts';
import { hasEnoughVotes, isCurrentLeader, isNewVoter, isUpToDate, voteCounts } from '../algorithm/election.ts';
import { hasEntry, lastIndex, termAt } from '../algorithm/log.ts';
import { raftProcess } from '../algorithm/machine.ts';
import { type AppendEntries, payloadAt, type RequestVoteReply, stepsIn } from '../algorithm/messages.ts';
import { configurationOf, isVoter, voterCount } from '../algorithm/quorum.ts';
import { followerCommit } from '../algorithm/replication.ts';
import { isLaterTerm, type RaftContext } from '../algorithm/state.ts';
import { votesOf } from '../figures/describe.ts';
import * as strings from '../strings.ts';
import { ELECTION_RULES } from './assumed.ts';
import { clusterOf, lostEntry, rolesTaken, serverIn } from './cluster.ts';
import * as reasons from './reason-strings.ts';
import { NO_CHAIN } from './tell-election.ts';
import { firstCommit, LAST_MESSAGE, tellHarmless, tellJoining } from './tell-log.ts';

export function ofLeader({ who, world, past }: Occasion): Telling {
  const state = serverIn(world(), who);
  const { term, log } = state;
  const servers = statesIn(raftProcess, world());
  const where = (vote: RequestVoteReply) => vote.granted && vote.term === term;
  const votes = { type: 'RequestVoteReply', to: who, where };
  const rival = servers.find(({ self, leader, term: its }) => self.id !== who && leader === self.id && its === term);
  if (rival !== undefined && withStatus(world(), 'crashed', [rival.self.id]).length === 0) {
    const other = rival.self.id;
    const [theirs, own] = [voterCount(rival), voterCount(state)];
    const why = theirs !== own && strings.countsOtherVoters(other, theirs, who, own);
    const focus = { ...NO_CHAIN, counted: { ...votes, to: [other, who] } };
    const text = joined([strings.twoLeaders(other, term, who), why]);
    return {
      text,
      title: strings.titleTwoLeaders,
      despite: ELECTION_RULES,
      rule: hasEnoughVotes,
      weight: 'harm',
      focus,
    };
  }
  const later = rolesTaken('leader', past).findLast(({ detail }) => detail.term > term);
  if (later !== undefined) {
    const text = strings.winsTooLate(who, term, later.process, later.detail.term);
    return { text, title: strings.titleWinsTooLate(who), focus: { ...NO_CHAIN, counted: votes } };
  }
  const title = strings.titleLeads(who);
  const plain = strings.endsWithLeader(who, term);
  const twice = ofCountingTwice(state);
  if (twice !== undefined) return { ...twice, title, plain, focus: { counted: votes } };
  const lost = lostEntry(state, servers, past);
  if (lost !== undefined) {
    const text = strings.winsWithout(who, votesOf(state).granted.length, voterCount(state), lost.index, lost.term);
    const notes = firstCommit(past, lost.index);
    const focus = { ...NO_CHAIN, counted: votes, notes };
    const assumes = [voteCounts, isNewVoter, followerCommit];
    return { text, assumes, plain, despite: [hasEnoughVotes], title, rule: isUpToDate, weight: 'harm', focus };
  }
  const others = servers
    .filter((one) => one.term <= term && !hasEntry(log, lastIndex(one.log), termAt(one.log, lastIndex(one.log))))
    .map(({ self }) => self.id);
  if (others.length > 2) return { text: strings.findsOtherLogs(who, others), title, weight: 'key', focus: NO_CHAIN };
  const voters = state.votes.filter((id) => id !== who);
  const hasOwn = isVoter(configurationOf(state), who) && voters.length > 0 && voters.length < 5;
  const former = rolesTaken('leader', past).at(-2)?.process ?? '';
  const reason = withStatus(world(), 'crashed', [former]).map(strings.leaderIsDown);
  return {
    text: joined([...reason, hasOwn ? strings.winsWith(who, voters, voters.length, term) : strings.wins(who, term)]),
    assumes: [voteCounts, isNewVoter],
    plain,
    title,
    weight: 'key',
    rule: hasEnoughVotes,
    focus: { counted: votes, context: [votes], chain: 2, effects: false },
  };
}

function ofCountingTwice(state: RaftContext) {
  const { self, votes, term } = state;
  const voter = votes.find((id, place) => votes.indexOf(id) < place);
  if (voter === undefined) return undefined;
  const text = strings.winsByCountingTwice(self.id, voter, new Set(votes).size, voterCount(state), term);
  return { text, despite: [isNewVoter], assumes: [voteCounts], rule: isNewVoter, weight: 'key' } as const;
}

/** Only a leader's first heartbeats are told, and only if it has sent no entry before them. */
export function ofHeartbeat({ who, past, event, scenario }: AtEvent<'timer'>): Telling | undefined {
  const election = past.cause(event.id);
  if (event.timer !== 'heartbeat' || election < 0 || past.kind(election) !== 'receive') return undefined;
  if (past.steps('append', election).length > 0) return undefined;
  return {
    text: strings.sendsHeartbeats(who),
    assumes: [isCurrentLeader],
    title: strings.titleHeartbeats,
    weight: scenario.faults.length === 0 ? 'turn' : 'detail',
    focus: { also: [{ type: 'AppendEntries', from: who, since: event.at }] },
  };
}

export function ofOldLeader(at: AtEvent<'timer'>): Telling | undefined {
  const { who, world, isOriginal } = at;
  return tellOldLeader(at, { role: 'leader', epoch: 'term' }, (leader, term) =>
    joined([
      reasons.stillLeadsTerm(who, leader, term),
      isOriginal && lackOfMajority(clusterOf(world()), who) && reasons.commitsNothing,
    ]),
  );
}

/** A follower is news at the start, after a restart, and if it was the leader. */
export function ofFollower(at: Occasion): Telling | undefined {
  const { who, event, past, world } = at;
  if (event.at === 0) {
    const { length } = withStatus(world(), 'up', configurationOf(serverIn(world(), who)).voters);
    return length > 1 ? { text: strings.waitForLeader(length), title: strings.titleNoLeader } : undefined;
  }
  const [before, now] = stepsIn('role', past, { process: who, latest: 2 }).map(({ detail }) => detail);
  if (before === undefined || now === undefined || before.term >= now.term) return undefined;
  if (before.role !== 'leader') {
    const text = tellJoining(at);
    return text ? { text, title: reasons.titleJoins(who, now.term), weight: 'key', focus: LAST_MESSAGE } : undefined;
  }
  const deposed = ofNewerTerm(at, before.term, now.term);
  return {
    ...deposed,
    title: strings.titleStepsDown(who),
    why: reasons.hearsNewerTerm(now.term),
    rule: isLaterTerm,
    weight: 'key',
  };
}

function ofNewerTerm(at: Occasion, old: number, term: number): Telling {
  const { who, past, event, world } = at;
  const send = past.cause(past.cause(event.id));
  const from = past.lanes[past.lane(send)] ?? '';
  const request = payloadAt('RequestVote', past, send);
  if (request === undefined || request.transfer || roleIn(world(), from) !== 'candidate') {
    const { leader } = serverIn(world(), who);
    const news = leader ? { counted: { type: ['AppendEntries', 'InstallSnapshot'], from: leader } } : { sends: [send] };
    const missed = missedElection(at, term);
    const text = missed && strings.missedElection(who, missed.isPaused, missed.winner, term);
    if (text === undefined && hasStoodInVain(past, send, old, term)) {
      const isPreventable = !serverIn(world(), from).self.options.preVote;
      return {
        text: joined([reasons.bringsRaisedTerm(from, term, who), isPreventable && reasons.preVotePrevents]),
        assumes: ELECTION_RULES,
        plain: reasons.isDeposedBy(who, old, term, from),
        focus: { ...NO_CHAIN, sends: [send] },
      };
    }
    return { text: text ?? reasons.isDeposedBy(who, old, term, from), focus: { ...NO_CHAIN, ...news } };
  }
  const isFast = world().processes.some(({ id, clock }) => id === from && clock.drift > 0);
  const where = (one: AppendEntries) => one.term === old;
  const missing = { type: 'AppendEntries', to: from, until: past.at(send), where };
  return {
    text: isForced(past, send) ? strings.deposesEarly(from, term, who) : strings.deposes(from, isFast, term, who),
    assumes: [isCurrentLeader],
    plain: strings.isDeposed(who, old, term),
    focus: { ...NO_CHAIN, sends: [send], key: 'RequestVote', missing },
  };
}

/** The sender of this reply stood in `term` and in the term before, and nobody has won a term after `old`. */
function hasStoodInVain(past: Trace, send: EventId, old: number, term: number): boolean {
  if (past.word(send) !== 'AppendEntriesReply') return false;
  const stood = rolesTaken('candidate', past).filter(({ process }) => process === past.lanes[past.lane(send)]);
  return (
    [term - 1, term].every((one) => one > old && stood.some(({ detail }) => detail.term === one)) &&
    rolesTaken('leader', past).every(({ detail }) => detail.term <= old)
  );
}

/** The message that deposes a leader also replaces entries of its log. */
export function ofDeposedLog(at: AtStep<{ readonly from: number }>): Telling | undefined {
  const { who, past, event, detail } = at;
  const [before, now] = stepsIn('role', past, { process: who, latest: 2 });
  if (before?.detail.role !== 'leader' || now?.detail.role !== 'follower' || now.at !== event.at) return undefined;
  const missed = missedElection(at, now.detail.term);
  return {
    text: joined([
      missed && strings.wasAway(who, missed.isPaused, missed.winner),
      strings.oldLeaderTruncates(who, detail.from),
      tellHarmless(at),
    ]),
    title: strings.titleStepsDown(who),
    why: reasons.hearsNewerTerm(now.detail.term),
    weight: 'key',
    focus: LAST_MESSAGE,
  };
}

function missedElection({ who, past, scenario }: Occasion, term: number) {
  const won = rolesTaken('leader', past).find(({ detail }) => detail.term === term);
  if (won === undefined) return undefined;
  const isPaused = scenario.faults.some((one) => one.kind === 'pause' && one.process === who && isInForce(one, won.at));
  const link = scenario.processes.filter((id) => id === who || id === won.process).join('-');
  return isPaused || partitionedLinks(scenario, won.at).has(link) ? { isPaused, winner: won.process } : undefined;
}
