/** How a run of Raft ended for its clients. */

import { hasWipe } from '../../common/has-wipe.ts';
import { tellNoLeader, workingLeader } from '../../common/leader.ts';
import type {
  EndedRun,
  Operation,
  OutcomeTelling,
  ProcessId,
  Risk,
  Scenario,
  Sentence,
  Trace,
  World,
} from '../../toolkit.ts';
import { isCut, joined, optionsGiven } from '../../toolkit.ts';
import { compactedIndex, hasEntry, termAt } from '../algorithm/log.ts';
import { lastReceived, stepsIn } from '../algorithm/messages.ts';
import { followersOf } from '../algorithm/quorum.ts';
import { followerCommit, stepBack } from '../algorithm/replication.ts';
import { staleRead } from '../claims/stale-read.ts';
import * as strings from '../strings.ts';
import { COPY_RULES, ELECTION_RULES, READ_RULES } from './assumed.ts';
import { clusterOf, RECENT, rolesTaken, serverIn } from './cluster.ts';
import { tellReadCost } from './read-cost.ts';
import * as reasons from './reason-strings.ts';

/** From this many deposed leaders on, a run is told as unstable. */
export const MANY_DEPOSED = 5;

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const harm = tellHarm(world, run);
  if (harm) return { ...harm, result: 'allowed' };
  const leader = workingLeader(clusterOf(world));
  if (leader === undefined) return { result: 'open', text: tellNoLeader(clusterOf(world)) };
  const { term, log } = serverIn(world, leader);
  const { trace, verdicts } = run;
  const applied = stepsIn('apply', trace, RECENT);
  const tookOver = rolesTaken('leader', trace).at(-1)?.id ?? 0;
  const hasInherited =
    applied.some(({ id }) => id < tookOver) && applied.every(({ detail }) => hasEntry(log, detail.index, detail.term));
  const isSound = verdicts.every(({ holds }) => holds !== false);
  return {
    result: 'fine',
    text: joined([
      isSound && tellReadCost(run),
      strings.endsWithLeader(leader, term),
      isSound && hasInherited && reasons.hasAllCommitted,
      trace.operations.length > 0 && strings.allAnswered,
    ]),
    risk: isSound ? (diskRisk(run) ?? readRisk(run)) : undefined,
  };
}

/** A disk that is still empty is no loss. */
function diskRisk({ scenario, trace }: EndedRun): Risk | undefined {
  for (const fault of scenario.faults) {
    if (fault.kind !== 'wipe' || fault.at > scenario.duration) continue;
    const { process, at } = fault;
    const saved = [...stepsIn('vote', trace, { process }), ...stepsIn('append', trace, { process })];
    if (Object.hasOwn(scenario.initial, process) || saved.some((step) => step.at < at))
      return { text: reasons.diskIsNeeded(process) };
  }
  return undefined;
}

function readRisk({ scenario, trace: { operations }, verdicts }: EndedRun): Risk | undefined {
  if (readsAskMajority(scenario) || !verdicts.some(({ claim, holds }) => claim === 'linearizable' && holds === null))
    return undefined;
  const written = new Set(operations.flatMap(({ op, key }) => (op === 'write' ? key : [])));
  if (!operations.some(({ op, key }) => op === 'read' && written.has(key))) return undefined;
  const reads = String(scenario.options.reads);
  if (reads !== 'lease') return { text: reasons.readsMayBeOld(reads), damage: staleRead.id };
  const drifts = scenario.faults.some(({ kind }) => kind === 'drift');
  // A single client goes on with the server that took its write.
  const isExposed =
    new Set(operations.map(({ client }) => client)).size > 1 || operations.some((one) => missedWrite(one, operations));
  const differ = new Set(scenario.processes.map((id) => optionsGiven(scenario, id).leaderLease)).size > 1;
  const text = differ ? reasons.leasesDiffer : reasons.leaseMayOutlast;
  return (drifts || differ) && isExposed ? { text, damage: staleRead.id } : undefined;
}

function tellHarm(world: World, run: EndedRun): (Sentence & Pick<OutcomeTelling, 'risk'>) | undefined {
  const { scenario, trace, verdicts } = run;
  const lost = hasWipe(scenario.faults) ? lostEntries(world, trace) : 0;
  const isBroken = verdicts.some(({ holds }) => holds === false);
  if (lost > 0) return { text: strings.endsWithLoss(lost), risk: isBroken ? undefined : diskRisk(run) };
  // A broken claim says more than the harm that Raft allows.
  if (isBroken) return undefined;
  const { operations } = trace;
  const risk = readRisk(run);
  const stale = risk && operations.find((one) => missedWrite(one, operations));
  if (stale)
    return {
      text: joined([strings.readOutdated(stale.client, stale.key), risk.text]),
      risk,
      assumes: [...ELECTION_RULES, ...COPY_RULES, ...READ_RULES, followerCommit, stepBack],
      plain: strings.readOutdated(stale.client, stale.key),
    };
  const deposed = deposedLeaders(trace);
  if (deposed >= MANY_DEPOSED) {
    const plain = strings.wasDeposed(deposed);
    const deaf = deafCandidate(world, trace);
    const text = deaf ? joined([reasons.isDeaf(deaf), plain, reasons.preVotePrevents]) : strings.endsUnstable(deposed);
    return { text, assumes: ELECTION_RULES, plain };
  }
  // The leader's next snapshot refills an empty disk.
  const compacts = scenario.processes.some((id) => optionsGiven(scenario, id).snapshotEvery);
  return hasWipe(scenario.faults) && compacts ? undefined : tellStranded(world, trace);
}

/** A server that has stood again and again since it last heard another, and whose requests for votes arrive. */
function deafCandidate(world: World, trace: Trace): ProcessId | undefined {
  const { servers } = clusterOf(world);
  return servers.find((id) => {
    const others = servers.filter((other) => other !== id);
    const stood = stepsIn('role', trace, { process: id, latest: MANY_DEPOSED });
    return (
      others.every((other) => isCut(world, other, id)) &&
      others.some((other) => !isCut(world, id, other)) &&
      stood.filter(({ detail }) => detail.role === 'candidate').length === MANY_DEPOSED
    );
  });
}

/** A follower has rightly refused entries, and the leader has not stepped back. */
function tellStranded(world: World, trace: Trace): Sentence | undefined {
  const id = workingLeader(clusterOf(world));
  if (id === undefined) return undefined;
  const leader = serverIn(world, id);
  const { log, term, nextIndex, self } = leader;
  for (const follower of followersOf(leader)) {
    const index = (nextIndex[self.processes.indexOf(follower)] ?? 1) - 1;
    if (index <= compactedIndex(log) || hasEntry(serverIn(world, follower).log, index, termAt(log, index))) continue;
    const reply = lastReceived('AppendEntriesReply', trace, ({ from, to }) => from === follower && to === id);
    const isToLeader = reply && reply.at > (stepsIn('role', trace, { process: id, latest: 1 })[0]?.at ?? 0);
    if (isToLeader && !reply.payload.success && reply.payload.term === term && reply.payload.prevIndex === index)
      return { text: strings.endsStranded(follower, index, id) };
  }
  return undefined;
}

export function readsAskMajority({ options: { reads = 'log' } }: Scenario): boolean {
  return reads === 'log' || reads === 'read-index';
}

/** How often a leader has stepped down because it heard of a newer term. */
export function deposedLeaders(trace: Trace): number {
  const ledTerms = new Map<ProcessId, number>();
  let count = 0;
  for (const { process, detail } of stepsIn('role', trace)) {
    if (detail.term > (ledTerms.get(process) ?? Infinity)) count += 1;
    ledTerms.set(process, detail.role === 'leader' ? detail.term : Infinity);
  }
  return count;
}

/** Counts the applied entries that the leader of the newest term lacks, or that another replaced in a state machine. */
export function lostEntries(world: World, trace: Trace): number {
  const cluster = clusterOf(world);
  const id = workingLeader(cluster);
  const leader = id === undefined ? undefined : serverIn(world, id);
  const isNewest = cluster.servers.every((one) => serverIn(world, one).term <= (leader?.term ?? 0));
  const applied = new Map<number, string>();
  const lost = new Set<number>();
  for (const { detail } of stepsIn('apply', trace)) {
    const { index, term, value } = detail;
    const entry = `${term} ${value}`;
    if ((applied.get(index) ?? entry) !== entry || (leader && isNewest && !hasEntry(leader.log, index, term)))
      lost.add(index);
    applied.set(index, entry);
  }
  return lost.size;
}

/** A write that had certainly replaced the value that a read returned, before the read began. */
export function missedWrite(read: Operation, operations: readonly Operation[]): Operation | undefined {
  if (read.op !== 'read' || read.status !== 'ok') return undefined;
  const changes = operations.filter(
    ({ op, key, invoke }) => op !== 'read' && key === read.key && invoke <= (read.return ?? 0),
  );
  const sources = changes.filter(({ op, value }) => read.result !== null && (op === 'append' || value === read.result));
  return changes.findLast(
    (one) =>
      one.op === 'write' &&
      one.status === 'ok' &&
      precedes(one, read) &&
      sources.findLast((source) => !precedes(source, one)) === undefined,
  );
}

/** A client can begin its next operation in the instant in which one returns. */
function precedes({ status, client, return: end }: Operation, later: Operation): boolean {
  return (
    status !== 'unknown' && ((end ?? Infinity) < later.invoke || (end === later.invoke && client === later.client))
  );
}
