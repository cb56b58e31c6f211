/** Which replica still lacks which update, and why a fault costs little. */

import { eventsOfKind, type ProcessId, type RunSoFar, type Wait, type World } from '../../../core/sim/define.ts';
import { type Progress, type Replication, replicaWait } from '../../common/replication.ts';
import { storeClients } from '../../common/store-clients.ts';
import { isLater, payloadAt, stepsIn, type Version } from '../algorithm/messages.ts';
import { writeText } from './losses.ts';

export const { tellClient, clientWait } = storeClients();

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
