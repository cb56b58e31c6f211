/** Which replica still lacks which update, and why a fault costs little. */

import type { ProcessId, RunSoFar, Wait, World } from '../../../core/sim/define.ts';
import { type Progress, type Replication, replicaWait } from '../../common/replication.ts';
import { storeClients } from '../../common/store-clients.ts';
import { payloadAt, stepAt } from '../algorithm/messages.ts';

export const { tellClient, clientWait } = storeClients();

export function waitsFor(process: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  return clientWait(process, world, run.trace) ?? replicaWait(process, world, replicationOf(run));
}

/** Gossip carries all that its sender knows. The replicas' own vectors are not used, because a flaw can spoil them. */
export function replicationOf({ trace, scenario }: RunSoFar): Replication {
  const updates: Replication['updates'][number][] = [];
  const arrivals: Progress[] = [];
  const known = new Map<ProcessId, Readonly<Record<ProcessId, number>>>();
  const sent = new Map<number, Readonly<Record<ProcessId, number>>>();
  const learn = (one: Progress) => known.set(one.process, { ...known.get(one.process), [one.stream]: one.rank });
  for (let id = 0; id < trace.length; id += 1) {
    const place = { process: trace.lanes[trace.lane(id)] ?? '', at: trace.at(id) };
    if (trace.kind(id) === 'restart' && trace.word(id) === 'wiped') known.delete(place.process);
    const own = known.get(place.process) ?? {};
    const step = stepAt(trace, id);
    if (step?.name === 'state' && step.detail.because === 'put') {
      const name = `${step.detail.key}=${payloadAt('Put', trace, trace.cause(id))?.value}`;
      const update = { ...place, stream: place.process, rank: (own[place.process] ?? 0) + 1, name };
      updates.push(update);
      learn(update);
    }
    if (payloadAt('Sync', trace, id) === undefined) continue;
    if (trace.kind(id) === 'send') sent.set(id, own);
    else
      for (const [stream, rank] of Object.entries(sent.get(trace.cause(id)) ?? {})) {
        if (rank <= (own[stream] ?? 0)) continue;
        arrivals.push({ ...place, stream, rank });
        learn({ ...place, stream, rank });
      }
  }
  return { scenario, updates, arrivals };
}
