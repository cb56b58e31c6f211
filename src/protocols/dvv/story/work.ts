/** The work of the replicas: to answer clients, and to spread each write. */

import { finalValue, type Progress, type Replication, replicationWork, replicaWait } from '../../common/replication.ts';
import { storeClients } from '../../common/store-clients.ts';
import type { EndedRun, ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { abridged, harmMeasure, livingStates, operationWork } from '../../toolkit.ts';
import { payloadAt, stepAt } from '../algorithm/messages.ts';
import { heldAt, type Replica, replica } from '../algorithm/replica.ts';
import { judge, noHistory } from '../claims/history.ts';

export const { tellClient, clientWait } = storeClients();

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [...operationWork(run), ...replicationWork(world, replicationOf(run), survivorsAgree(world))];
}

export function measures(world: World, { trace, verdicts }: EndedRun): readonly RunResult[] {
  const wrong = { lost: new Set<string>(), 'false-sibling': new Set<string>() };
  let history = noHistory;
  // Judging costs as much as the run, and finds nothing where the claims hold.
  const end = verdicts.some(({ holds }) => holds === false) ? trace.length : 0;
  for (let id = 0; id < end; id += 1) {
    const [next, mistakes] = judge(history, trace.seen(id));
    for (const one of mistakes) if (one.answers) wrong[one.kind].add(one.id);
    history = next;
  }
  return [
    { ...harmMeasure('lost-writes', 'The number of writes discarded by mistake', wrong.lost.size), needsClaims: true },
    {
      ...harmMeasure('false-siblings', 'The number of writes kept by mistake', wrong['false-sibling'].size),
      needsClaims: true,
    },
    ...finalValue(livingStates(replica, world).map(contentOf)),
  ];
}

function contentOf(state: Replica): string {
  const valuesOf = (key: string) => heldAt(state, key).versions.map(({ value }) => value);
  const keys = Object.keys(state.keys).sort();
  return abridged(keys.map((key) => `${key}={${valuesOf(key).sort().join(', ')}}`).join(', '), 60) || 'empty';
}

export function survivorsAgree(world: World): boolean {
  const idsOf = (state: Replica) =>
    Object.keys(state.keys).flatMap((key) => heldAt(state, key).versions.map(({ id }) => id));
  return new Set(livingStates(replica, world).map((state) => idsOf(state).sort().join())).size === 1;
}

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
