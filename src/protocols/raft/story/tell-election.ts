/** The sentences about elections and leaders. */

import { joined } from '../../../core/base/words.ts';
import { stateOf, statesIn } from '../../../core/sim/define/kind.ts';
import { tellObstacles, withStatus } from '../../../core/sim/define/obstacles.ts';
import type { Fault, ProcessId, Scenario, Telling, TraceEvent, World } from '../../../core/sim/define.ts';
import type { Decided, EventNote } from '../../../core/sim/protocol/telling.ts';
import type { Trace } from '../../../core/sim/trace/trace.ts';
import { isInForce, partitionedLinks } from '../../../draw/scene/partitions.ts';
import { lackOfMajority, roleIn } from '../../common/leader.ts';
import { isForced } from '../../common/past-events.ts';
import { hasEnoughVotes, isCurrentCandidate, isFreeToVote, isUpToDate, voteCounts } from '../algorithm/election.ts';
import { hasEntry, lastIndex, termAt } from '../algorithm/log.ts';
import { raftProcess } from '../algorithm/machine.ts';
import type { AppendEntries, RequestVoteReply } from '../algorithm/messages.ts';
import { configurationOf, isVoter } from '../algorithm/quorum.ts';
import { isLaterTerm, type RaftContext } from '../algorithm/state.ts';
import { votesOf } from '../figures/describe.ts';
import { lostEntry } from '../figures/logs-scene.ts';
import * as strings from '../strings.ts';
import { clusterOf, serverIn } from './work.ts';

/** An event at a process, with the run up to it. */
export interface Told {
  readonly event: TraceEvent;
  readonly process: ProcessId;
  readonly world: () => World;
  readonly scenario: Scenario;
  readonly past: Trace;
  readonly decided: Decided;
}

interface RoleChange {
  readonly id: number;
  readonly process: ProcessId | undefined;
  readonly role: string;
  readonly term: number;
}

export const NO_CHAIN = { chain: 0, effects: false };

/** Bounds the cost of a sentence in a long run. */
const MAX_CHANGES = 100;

export function roleChanges(past: Trace, most = MAX_CHANGES): readonly RoleChange[] {
  return past
    .steps('role')
    .slice(-most)
    .map((id) => {
      const { role, term } = Object(past.extra(id));
      return { id, process: past.lanes[past.lane(id)], role, term };
    });
}

/** From this many deposed leaders on, a run is told as unstable. */
export const MANY_DEPOSED = 5;

/** How often a leader has stepped down because it heard of a newer term. */
export function deposedLeaders(past: Trace): number {
  const ledTerms = new Map<number, number>();
  let count = 0;
  for (const id of past.steps('role')) {
    const { role, term } = Object(past.extra(id));
    if (term > (ledTerms.get(past.lane(id)) ?? Infinity)) count += 1;
    ledTerms.set(past.lane(id), role === 'leader' ? term : Infinity);
  }
  return count;
}

/** Marks where an entry was first committed. */
export function commitOf(past: Trace, index: number): readonly EventNote[] {
  const event = past.steps('commit').find((id) => Object(past.extra(id)).index >= index);
  return event === undefined ? [] : [{ event, words: strings.commitsEntry(index), tone: 'settled' }];
}

export function serverOf({ world, process }: Told): RaftContext {
  return serverIn(world(), process);
}

/** Says that the server is not in touch with a majority, and who is down; undefined if it is. */
export function minorityOf({ process, scenario, event, world }: Told): string | undefined {
  const wait = scenario.faults.some((fault) => isInForce(fault, event.at))
    ? lackOfMajority(clusterOf(world()), process)
    : undefined;
  return wait && joined([wait.text, tellObstacles(world(), undefined, wait.needs ?? [])]);
}

export function ofRole(told: Told, role: unknown, term: number): Telling | undefined {
  const { process, event, past } = told;
  if (role === 'pre-candidate')
    return { text: strings.asksForPreVotes(process, term), title: strings.titleAsksFirst(process), weight: 'key' };
  if (role === 'candidate') return ofCandidate(told, term);
  if (role === 'leader') return ofLeader(told, term);
  if (event.at === 0) {
    const { length } = withStatus(told.world(), 'up', configurationOf(serverOf(told)).voters);
    return length > 1 ? { text: strings.waitForLeader(length), title: strings.titleNoLeader } : undefined;
  }
  const before = roleChanges(past)
    .filter((one) => one.process === process)
    .at(-2);
  if (before?.role !== 'leader' || before.term >= term) return undefined;
  if (past.steps('role').length <= MAX_CHANGES && deposedLeaders(past) === MANY_DEPOSED)
    return {
      text: strings.isDeposedAgain(process, term, MANY_DEPOSED),
      title: strings.titleDeposedAgain,
      weight: 'harm',
      focus: { chain: 1, effects: false },
    };
  return {
    ...ofNewerTerm(told, before.term, term),
    title: strings.titleStepsDown(process),
    rule: isLaterTerm,
    weight: 'key',
  };
}

function ofNewerTerm(told: Told, old: number, term: number): Telling {
  const { process, past, event, scenario, world } = told;
  const send = past.cause(past.cause(event.id));
  const from = past.lanes[past.lane(send)] ?? '';
  const { leader } = serverOf(told);
  if (past.word(send) !== 'RequestVote' || Object(past.extra(send)).transfer || roleIn(world(), from) !== 'candidate')
    return {
      text: tellMissedElection(told, term) ?? strings.isDeposed(process, old, term),
      focus: leader
        ? { ...NO_CHAIN, counted: { type: ['AppendEntries', 'InstallSnapshot'], from: leader } }
        : { ...NO_CHAIN, sends: [send] },
    };
  const isFast = scenario.faults.some(
    (one) => one.kind === 'drift' && one.process === from && one.ppm > 0 && isInForce(one, past.at(send)),
  );
  return {
    text: isForced(past, send)
      ? strings.deposesEarly(from, term, process)
      : strings.deposes(from, isFast, term, process),
    phrases: { now: strings.phraseAsks },
    focus: {
      ...NO_CHAIN,
      sends: [send],
      key: 'RequestVote',
      missing: {
        type: 'AppendEntries',
        to: from,
        until: past.at(send),
        where: (one: AppendEntries) => one.term === old,
      },
    },
  };
}

function tellMissedElection({ process, past, scenario }: Told, term: number): string | undefined {
  const won = roleChanges(past).find((one) => one.role === 'leader' && one.term === term);
  if (won?.process === undefined) return undefined;
  const at = past.at(won.id);
  const isPaused = scenario.faults.some((one) => one.kind === 'pause' && one.process === process && isInForce(one, at));
  const link = scenario.processes.filter((id) => id === process || id === won.process).join('-');
  return isPaused || partitionedLinks(scenario, at).has(link)
    ? strings.missedElection(process, isPaused, won.process, term)
    : undefined;
}

export function ofSecondVote(told: Told, term: unknown, candidate: ProcessId): Telling | undefined {
  const { process, past, scenario } = told;
  // Only a fault makes a server forget its vote, and the search below reads the whole past.
  if (scenario.faults.length === 0) return undefined;
  const first = past
    .steps('vote')
    .slice(-MAX_CHANGES)
    .filter((id) => past.lanes[past.lane(id)] === process)
    .map((id) => Object(past.extra(id)))
    .find((vote) => vote.term === term && vote.candidate !== candidate);
  if (first === undefined) return undefined;
  const also = [first.candidate, candidate].map((to) => ({
    type: 'RequestVoteReply',
    from: process,
    to,
    where: (vote: RequestVoteReply) => vote.granted && vote.term === term,
  }));
  return {
    text: strings.forgetsVote(process, first.candidate, candidate),
    title: strings.titleVotes(process),
    rule: isFreeToVote,
    weight: 'harm',
    focus: { ...NO_CHAIN, also, fault: also[1] },
  };
}

/** The last running server gives its vote to another, and no candidate has a majority. */
export function ofLastVote(told: Told, term: number): Telling | undefined {
  const { past, world } = told;
  const votes = new Map<ProcessId, ProcessId>();
  for (const id of past.steps('vote').slice(-MAX_CHANGES)) {
    const vote = Object(past.extra(id));
    if (vote.term === term) votes.set(past.lanes[past.lane(id)] ?? '', vote.candidate);
  }
  const chosen = [...votes.values()];
  const counts = [...new Set(chosen)].map((candidate) => chosen.filter((one) => one === candidate).length);
  if (counts.length < 2 || votes.get(told.process) === told.process) return undefined;
  const { voters, old } = configurationOf(serverOf(told));
  const { needed } = votesOf(serverOf(told));
  const isOpen = withStatus(world(), 'up', voters).some((id) => !votes.has(id));
  if (old || isOpen || Math.max(...counts) >= needed) return undefined;
  const given = [...votes].flatMap(([voter, to]) => (voter === to ? [] : [strings.hasVoted(voter, to)]));
  const text = joined([...given.slice(-3), strings.votesAreSplit(term, counts.join(':'), needed)]);
  return { text, title: strings.titleVotesSplit, focus: { chain: 1 } };
}

function ofCandidate(told: Told, term: number): Telling {
  const { process, world, past, scenario } = told;
  const state = serverOf(told);
  const asks = {
    title: strings.titleStands(process),
    phrases: { now: strings.phraseAsks },
    focus: { key: 'RequestVote' },
  };
  if (world().processes.find(({ id }) => id === process)?.lastEvent?.type === 'TimeoutNow')
    return { title: asks.title, text: strings.takesOver(process, term), focus: { chain: 1, effects: false } };
  if (state.self.options.preVote) return { ...asks, text: strings.winsPreVote(process, term), focus: { chain: 0 } };
  if (!isVoter(configurationOf(state), process)) return { ...asks, text: strings.standsThoughRemoved(process, term) };
  const minority = minorityOf(told);
  if (minority !== undefined) {
    // Among several faults, or in a run about reads, this is only a side effect.
    const weight = scenario.faults.length === 1 && state.self.options.reads === 'log' ? 'harm' : 'turn';
    return { ...asks, text: joined([strings.stands(process, term), minority]), title: strings.titleCannotWin, weight };
  }
  // A server whose term lags needs the whole history.
  const lags = statesIn(raftProcess, world()).some((one) => one.term > term);
  const last = roleChanges(past, lags ? Infinity : MAX_CHANGES).filter((one) => one.term === term - 1);
  const rivals = last.filter(({ role }) => role === 'candidate');
  if (rivals.length === 0 || last.some(({ role }) => role === 'leader')) {
    const covers = (fault: Fault) =>
      fault.kind === 'trigger' && fault.process === process && fault.at === told.event.at;
    const text = strings.asksForVotes(
      process,
      !world().isHeld && isForced(past, told.event.id),
      term,
      votesOf(state).needed,
    );
    return { ...asks, text, title: strings.titleTimesOut(process), covers };
  }
  if (!isSplit(past, rivals, votesOf(state).needed))
    return { ...asks, text: strings.triesAgain(term - 1, process, term), title: strings.titleNoMajority };
  const weight = scenario.faults.every(({ kind }) => kind === 'trigger') ? 'harm' : 'turn';
  const all = scenario.processes.length;
  const isAtOnce = (ones: readonly RoleChange[]) =>
    ones.length === all && new Set(ones.map(({ id, role, term }) => `${past.at(id)} ${role} ${term}`)).size === 1;
  if (isAtOnce(rivals) && isAtOnce(roleChanges(past, all)))
    return { text: strings.splitsAgain(all, term), title: strings.titleSplit(term - 1), weight, focus: NO_CHAIN };
  return {
    ...asks,
    text: strings.splitVote(rivals.length, term - 1, process, term),
    title: strings.titleSplit(term - 1),
    weight,
  };
}

/** No candidate was given a majority, although one of them heard from a majority that had voted. */
function isSplit(past: Trace, rivals: readonly RoleChange[], needed: number): boolean {
  const [first] = rivals;
  if (first === undefined || rivals.length < 2) return false;
  const start = past.countAt(past.at(first.id) - 1);
  const votes = past.steps('vote', start).filter((id) => Object(past.extra(id)).term === first.term);
  const heard = new Set<string>();
  for (let id = past.next('receive', start); id < past.length; id = past.next('receive', id + 1))
    if (past.word(id) === 'RequestVoteReply' && Object(past.extra(past.cause(id))).term === first.term)
      heard.add(`${past.from(id)} ${past.lane(id)}`);
  const hasMajority = (counts: (vote: number, rival: RoleChange) => boolean) =>
    rivals.some((rival) => votes.filter((vote) => counts(vote, rival)).length >= needed);
  return (
    !hasMajority((vote, { process }) => Object(past.extra(vote)).candidate === process) &&
    hasMajority((vote, { id }) => past.lane(vote) === past.lane(id) || heard.has(`${past.lane(vote)} ${past.lane(id)}`))
  );
}

/** The event sends a no. */
export function ofRefusal(told: Told, candidate: ProcessId): Telling | undefined {
  const { process, decided } = told;
  const shared = {
    title: strings.titleVoteRefused,
    weight: 'detail',
    focus: { chain: 1, key: 'RequestVoteReply' },
  } as const;
  const { term } = serverOf(told);
  if (decided(isCurrentCandidate)?.result === false)
    return { ...shared, rule: isCurrentCandidate, text: strings.refusesOldTerm(process, candidate, term) };
  if (decided(isFreeToVote)?.result === false)
    return { ...shared, rule: isFreeToVote, text: strings.refusesSecondVote(process, candidate, term) };
  // A late request shows a log that the candidate no longer has.
  if (decided(isUpToDate)?.facts.lastIndex !== lastIndex(serverIn(told.world(), candidate).log)) return undefined;
  const text = strings.refusesOldLog(process, candidate);
  return { ...shared, rule: isUpToDate, text, title: strings.titleOldLog, weight: 'turn' };
}

function ofLeader(told: Told, term: number): Telling {
  const { process, world } = told;
  const where = (vote: RequestVoteReply) => vote.granted && vote.term === term;
  const votes = { type: 'RequestVoteReply', to: process, where };
  const focus = { counted: votes, context: [votes], chain: 2, effects: false };
  const other = world().processes.find(
    ({ id, status, snapshot }) =>
      id !== process &&
      status !== 'crashed' &&
      snapshot.value === 'leader' &&
      stateOf(raftProcess, snapshot)?.term === term,
  );
  if (other !== undefined) {
    const to = [other.id, process];
    const [theirs = 0, own = 0] = to.map((id) => configurationOf(serverIn(world(), id)).voters.length);
    const why = theirs === own ? '' : strings.countsOtherVoters(other.id, theirs, process, own);
    const text = joined([strings.twoLeaders(other.id, term, process), why]);
    return { text, title: strings.titleTwoLeaders, weight: 'harm', focus: { ...NO_CHAIN, counted: { ...votes, to } } };
  }
  const state = serverOf(told);
  const title = strings.titleLeads(process);
  const servers = statesIn(raftProcess, world());
  const lost = lostEntry(state, servers, told.past);
  if (lost !== undefined) {
    const { voters, old = [] } = configurationOf(state);
    const text = strings.winsWithout(
      process,
      votesOf(state).granted.length,
      new Set([...voters, ...old]).size,
      lost.index,
      lost.term,
    );
    return {
      text,
      title,
      weight: 'harm',
      focus: { ...NO_CHAIN, counted: votes, notes: commitOf(told.past, lost.index) },
    };
  }
  const others = servers
    .filter((one) => one.term <= term && !hasEntry(state.log, lastIndex(one.log), termAt(one.log, lastIndex(one.log))))
    .map(({ self }) => self.id);
  if (others.length > 2)
    return { text: strings.findsOtherLogs(process, others), title, weight: 'key', focus: NO_CHAIN };
  const voters = state.votes.filter((id) => id !== process);
  const hasOwn = isVoter(configurationOf(state), process) && voters.length > 0 && voters.length < 5;
  const former =
    roleChanges(told.past)
      .filter(({ role }) => role === 'leader')
      .at(-2)?.process ?? '';
  const reason = withStatus(world(), 'crashed', [former]).map(strings.leaderIsDown);
  return {
    text: joined([...reason, hasOwn ? strings.winsWith(process, voters, term) : strings.wins(process, term)]),
    title,
    weight: 'key',
    rule: hasEnoughVotes,
    phrases: { settled: strings.phraseLeader(term), ...(hasOwn && { now: strings.phraseVotes(voters) }) },
    focus,
  };
}

export function ofVote(told: Told, from: ProcessId): Telling | undefined {
  // The vote that made it leader is told by its new role.
  if (!told.decided(voteCounts)?.result || roleIn(told.world(), told.process) !== 'candidate') return undefined;
  const { granted, needed } = votesOf(serverOf(told));
  const text = strings.getsVote(from, told.process, granted.length, needed);
  return {
    text,
    title: strings.titleVotes(from),
    rule: hasEnoughVotes,
    weight: told.scenario.faults.length === 0 ? 'turn' : 'detail',
    focus: { chain: 2 },
  };
}

/** Only a leader's first heartbeat timer is told. */
export function ofHeartbeat({ process, past, event, scenario }: Told): Telling | undefined {
  const last = past.length - 1;
  for (let id = last - 1; id >= 0; id -= 1) {
    if (past.lane(id) !== past.lane(last)) continue;
    if (past.kind(id) === 'timer' || (past.kind(id) === 'step' && past.word(id) === 'append')) return undefined;
    if (past.kind(id) === 'step' && past.word(id) === 'role') break;
  }
  return {
    text: strings.sendsHeartbeats(process),
    title: strings.titleHeartbeats,
    weight: scenario.faults.length === 0 ? 'turn' : 'detail',
    focus: { also: [{ type: 'AppendEntries', from: process, since: event.at }] },
  };
}
