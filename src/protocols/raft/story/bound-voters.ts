/** Why a server that hears a leader gives no vote: a lease, PreVote or CheckQuorum binds it. */

import { lackOfMajority, roleIn, workingLeader } from '../../common/leader.ts';
import { currentOperation } from '../../common/retries.ts';
import type { AtArrival, ProcessId, RunSoFar, Telling, Wait, World } from '../../toolkit.ts';
import { inReach, isCut, optionsGiven, withStatus } from '../../toolkit.ts';
import { hasEnoughVotes, hearsLeader, isUpToDate, wouldElect } from '../algorithm/election.ts';
import { ignoresCandidate } from '../algorithm/extensions/check-quorum.ts';
import { ignoresOutsider } from '../algorithm/extensions/membership.ts';
import { grantsPreVote } from '../algorithm/extensions/pre-vote.ts';
import { type RequestVote, type RequestVoteReply, stepsIn } from '../algorithm/messages.ts';
import { isPromised, keepsPromise } from '../algorithm/reads.ts';
import * as strings from '../strings.ts';
import { clusterOf, serverIn } from './cluster.ts';

export function ofIgnoredRequest({ who, from, scenario, world, decided }: AtArrival<RequestVote>): Telling | undefined {
  const { reads, checkQuorum } = optionsGiven(scenario, who);
  if (reads !== 'lease' && !checkQuorum && scenario.workload.every(({ args }) => !args)) return undefined;
  const told = { title: strings.titleIgnored, focus: { chain: 1 } };
  if (decided(ignoresOutsider)?.result)
    return { ...told, text: strings.ignoresOutsider(who, from), rule: ignoresOutsider };
  const isLeased = decided(keepsPromise)?.result;
  if (!isLeased && !decided(ignoresCandidate)?.result) return undefined;
  const { leader } = serverIn(world(), who);
  const weight = blockedElection(world()) ? 'key' : 'turn';
  if (!isLeased)
    return { ...told, weight, text: strings.ignoresForLeader(who, from, leader === who), rule: ignoresCandidate };
  const text = leader ? strings.ignoresForLease(who, from, leader) : strings.ignoresForOldLease(who, from);
  return { ...told, weight, text, rule: keepsPromise };
}

export function ofPreVoteReply({
  who,
  from,
  payload,
  past,
  event,
  decided,
}: AtArrival<RequestVoteReply>): Telling | undefined {
  if (payload.granted) return undefined;
  const plain = strings.refusesPreVote(from, who);
  const told = { text: plain, plain, title: strings.titleRefused, weight: 'key' } as const;
  const asked = past.cause(event.id);
  const facts = decided(grantsPreVote, asked)?.facts;
  if (facts === undefined) return told;
  const leads = stepsIn('role', past, { process: from, events: asked, latest: 1 })[0]?.detail.role === 'leader';
  if (facts.hearsLeader) return { ...told, text: strings.refusesPreVoteForLeader(from, who, leads) };
  if (facts.upToDate) return { ...told, text: strings.refusesPreVoteByTerm(from, who, facts.currentTerm) };
  return { ...told, text: strings.refusesPreVoteForLog(from, who), assumes: [isUpToDate] };
}

/** A process that is cut off has a nearer reason, and a read from a follower needs no leader. */
export function waitForBoundVoters(
  process: ProcessId,
  world: World,
  { scenario: { processes, options } }: RunSoFar,
): Wait | undefined {
  const operation = currentOperation(world, process);
  if (operation?.op === 'read' && String(options.reads).endsWith('-follower')) return undefined;
  const isConcerned = operation
    ? inReach(world, process, processes).length > 0
    : processes.includes(process) && !lackOfMajority(clusterOf(world), process);
  return isConcerned ? blockedElection(world) : undefined;
}

/** A leader has no majority, and the others would have one but for the servers that still hear it. */
function blockedElection(world: World): Wait | undefined {
  const cluster = clusterOf(world);
  const { servers } = cluster;
  const running = withStatus(world, 'up', servers);
  const leader = servers.find((id) => running.includes(id) && roleIn(world, id) === 'leader');
  if (leader === undefined || workingLeader(cluster) || !lackOfMajority(cluster, leader)) return undefined;
  const others = running.filter((id) => id !== leader);
  const bound = others.filter((id) => isBound(world, id, leader));
  const free = others.filter((id) => !bound.includes(id));
  const couldWin = (voters: readonly ProcessId[]) =>
    free.some((id) => wouldElect(serverIn(world, id), inReach(world, id, voters)));
  if (couldWin(free) || !couldWin(others)) return undefined;
  const tell = serverIn(world, leader).self.options.reads === 'lease' ? strings.leaseBinds : strings.leaderBinds;
  return {
    text: tell(leader, bound),
    assumes: [keepsPromise, grantsPreVote, ignoresCandidate, hasEnoughVotes],
    plain: lackOfMajority(clusterOf(world), leader)?.text,
    needs: servers,
    via: leader,
  };
}

function isBound(world: World, id: ProcessId, leader: ProcessId): boolean {
  const state = serverIn(world, id);
  const clock = world.processes.find((one) => one.id === id)?.clock;
  if (clock === undefined || state.leader !== leader || isCut(world, leader, id)) return false;
  const now = { reading: { wall: clock.reading, monotonic: clock.monotonic } };
  const { reads, checkQuorum } = state.self.options;
  if (reads === 'lease') return isPromised(state, now);
  const allAskFirst = state.self.processes.every((one) => serverIn(world, one).self.options.preVote);
  return (checkQuorum || allAskFirst) && hearsLeader(state, now);
}
