/** How a run of Raft ended for its clients. */
import { lastLeader, nobody, noLeader } from '#strings/cluster.ts';
import type { EndedRun, Measure, OutcomeTelling, Trace, World } from '../../../core/sim/define.ts';
import type { Operation } from '../../../core/sim/trace/trace-event.ts';
import { hasWipe } from '../../common/has-wipe.ts';
import { workingLeader } from '../../common/leader.ts';
import { hasEntry } from '../algorithm/log.ts';
import * as strings from '../strings.ts';
import { deposedLeaders, MANY_DEPOSED } from './tell-election.ts';
import { clusterOf, serverIn } from './work.ts';

const READS_WITHOUT_QUORUM = ['lease', 'leader-local', 'pinned-follower', 'any-follower'];

export function outcome(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling {
  const { operations } = trace;
  const reads = String(scenario.options.reads);
  const isUnpromised = verdicts.some(({ claim, holds }) => claim === 'linearizable' && holds === null);
  if (isUnpromised && READS_WITHOUT_QUORUM.includes(reads) && scenario.flaws.length === 0) {
    const stale = operations.find((one) => missedWrite(one, operations));
    if (stale !== undefined)
      return {
        result: 'harm',
        text:
          reads === 'lease'
            ? strings.endsStaleByLease(stale.client, stale.key)
            : strings.endsStale(stale.client, stale.key, reads),
      };
  }
  const isWiped = scenario.flaws.length === 0 && hasWipe(scenario.faults);
  const lost = isWiped ? lostEntries(world, trace) : 0;
  if (lost > 0) return { result: 'harm', text: strings.endsWithLoss(lost) };
  const deposed = deposedLeaders(trace);
  if (deposed >= MANY_DEPOSED && verdicts.every(({ holds }) => holds !== false))
    return { result: 'harm', text: strings.endsUnstable(deposed) };
  const leader = workingLeader(clusterOf(world));
  if (leader === undefined) return { result: 'open', text: noLeader };
  const office = strings.endsWithLeader(leader, serverIn(world, leader).term);
  return { result: 'fine', text: operations.length === 0 ? office : `${office} ${strings.allAnswered}` };
}

/** Counting stale reads takes quadratic time. */
const MAX_OPERATIONS = 2000;

export function measures(world: World, { trace }: EndedRun): readonly Measure[] {
  const { operations } = trace;
  const leader = workingLeader(clusterOf(world));
  const harm = (name: string, count: number, value = count): Measure => ({
    name,
    text: String(count),
    cost: { value, kind: 'harm' },
  });
  const deposed = deposedLeaders(trace);
  return [
    harm(strings.lostCount, lostEntries(world, trace)),
    ...(operations.length > MAX_OPERATIONS
      ? []
      : [harm(strings.staleCount, operations.filter((one) => missedWrite(one, operations)).length)]),
    { name: lastLeader, text: leader ? strings.inTerm(leader, serverIn(world, leader).term) : nobody },
    harm(strings.deposedCount, deposed, deposed < MANY_DEPOSED ? 0 : deposed),
  ];
}

/** Counts the applied entries that the leader of the newest term lacks, or that another replaced in a state machine. */
function lostEntries(world: World, trace: Trace): number {
  const cluster = clusterOf(world);
  const id = workingLeader(cluster);
  const leader = id === undefined ? undefined : serverIn(world, id);
  const isNewest = cluster.servers.every((one) => serverIn(world, one).term <= (leader?.term ?? 0));
  const applied = new Map<number, string>();
  const lost = new Set<number>();
  for (const step of trace.steps('apply')) {
    const { index, term, value } = Object(trace.extra(step));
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
