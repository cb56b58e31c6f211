/** The work of the replicas: to answer clients, and to spread each write. */

import { finalValue, type Progress, type Replication, replicationWork, replicaWait } from '../../common/replication.ts';
import { storeClients } from '../../common/store-clients.ts';
import type { ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { count, eventsOfKind, harmMeasure, listOf, livingStates, operationWork, timeMeasure } from '../../toolkit.ts';
import { isLater, payloadAt, stepsIn, type Version } from '../algorithm/messages.ts';
import { tickOf } from '../algorithm/options.ts';
import { type Replica, replica } from '../algorithm/replica.ts';
import { isHybrid, largestLead, NOTABLE_LEAD } from './lead.ts';
import { lostWrites, writeText } from './stamps.ts';

const MAX_NAMED = 2;

export const { tellClient, clientWait } = storeClients();

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), ...replicationWork(world, replicationOf(run), survivorsAgree(world))];
}

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  const lead = timeMeasure(
    'timestamp-lead',
    'The largest lead of a timestamp over all clocks',
    largestLead(run)?.lead ?? 0,
    { kind: 'harm', tolerance: Math.max(NOTABLE_LEAD, tickOf(run.scenario.options) / 2) },
  );
  const values = livingStates(replica, world).map((state) => named(contentOf(state), 'key') || 'empty');
  return [
    harmMeasure('lost-writes', 'The number of lost writes', lostWrites(world, run.trace).length),
    ...(isHybrid(run) ? [lead] : []),
    ...finalValue(values),
  ];
}

export function waitsFor(process: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  return clientWait(process, world, run.trace) ?? replicaWait(process, world, replicationOf(run));
}

/** A version makes all those of its key with a lower timestamp needless. */
export function replicationOf({ trace, scenario }: RunSoFar): Replication {
  const writes = stepsIn('accept', trace);
  const ordered = writes.map(({ detail }) => detail).sort((a, b) => (isLater(a.stamp, b.stamp) ? 1 : -1));
  const ranks = new Map(ordered.map(({ write }, index) => [write, index + 1]));
  const progress = (id: number, { key, write }: Version): Progress => ({
    process: trace.lanes[trace.lane(id)] ?? '',
    at: trace.at(id),
    stream: key,
    rank: ranks.get(write) ?? 0,
  });
  return {
    scenario,
    updates: writes.map(({ id, detail }) => ({ ...progress(id, detail), name: writeText(detail) })),
    arrivals: eventsOfKind(trace, 'receive').flatMap(
      (id) => payloadAt('Spread', trace, id)?.versions.map((version) => progress(id, version)) ?? [],
    ),
  };
}

export function survivorsAgree(world: World): boolean {
  return new Set(livingStates(replica, world).map((state) => contentOf(state).map(writeText).join())).size === 1;
}

export function contentOf({ store }: Replica): readonly Version[] {
  return store.entries().map(([, version]) => version);
}

export function named(versions: readonly Version[], noun: string): string {
  return versions.length > MAX_NAMED ? count(versions.length, noun) : listOf(versions.map(writeText));
}
