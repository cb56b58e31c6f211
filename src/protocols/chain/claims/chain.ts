/** Claims about the chain itself: one an epoch, histories that are prefixes, acknowledgements that mean what they say. */
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import type { EventId, Finding, LiveWorld, Monitor, ProcessId, Step, TraceEvent } from '../../../core/sim/define.ts';
import { broken } from '../../../core/sim/define.ts';
import { chainOf, predecessorOf } from '../algorithm/configuration.ts';
import { detailOf, type steps, type Update } from '../algorithm/messages.ts';
import { serverOf } from '../algorithm/server.ts';
import { lastSeq, type ServerState } from '../algorithm/state.ts';

const SOURCE = 'van Renesse, Schneider: Chain Replication, 2004';

/** By epoch: the chain that was heard of first, and where. */
type Chains = PersistentMap<{ readonly chain: string; readonly event: EventId; readonly process: ProcessId }>;

export const oneChain: Monitor<Chains, Step<typeof steps, 'configure'>> = {
  id: 'one-chain-an-epoch',
  claim: 'All servers in an epoch agree on the chain.',
  type: 'safety',
  source: `${SOURCE}, §3`,
  on: ['configure'],
  start: PersistentMap.empty(),
  observe(chains, _world, step) {
    const epoch = String(step.detail.epoch);
    const chain = step.detail.chain.join(' → ');
    const first = chains.get(epoch);
    if (first === undefined) return [chains.set(epoch, { chain, event: step.id, process: step.process }), undefined];
    if (first.chain === chain) return [chains, undefined];
    const message = `${step.process} takes on ${chain} as epoch ${epoch}, which is ${first.chain} for ${first.process}.`;
    return [chains, broken([first.event, step.id], message)];
  },
};

/** By process: the event of its latest update. Under `wipeKey`: its latest restart with an empty disk. */
type Latest = PersistentMap<EventId>;
type Restart = TraceEvent & { readonly kind: 'restart' };

const wipeKey = (process: ProcessId | undefined): string => `wiped ${process}`;

function withRestart(latest: Latest, { id, process, wiped }: Restart): Latest {
  return wiped ? latest.set(wipeKey(process), id) : latest;
}

export const updatePropagation: Monitor<Latest, Step<typeof steps, 'update' | 'sync'> | Restart> = {
  id: 'update-propagation',
  claim: 'In one epoch each server has only updates that its predecessor has, in the same order.',
  type: 'safety',
  source: `${SOURCE}, §3: Update Propagation Invariant`,
  on: ['update', 'sync', 'restart'],
  start: PersistentMap.empty(),
  observe(latest, world, step) {
    if (step.kind === 'restart') return [withRestart(latest, step), undefined];
    const next = step.name === 'sync' ? latest : latest.set(step.process, step.id);
    return [next, atUpdate(latest, world, step, step.process)];
  },
};

function atUpdate(latest: Latest, world: LiveWorld, event: TraceEvent, process: ProcessId): Finding | undefined {
  const own = serverOf(world.snapshotOf(process));
  if (own === undefined) return undefined;
  const neighbour = predecessorOf(own.configuration, process);
  const before = neighbour === undefined ? undefined : serverOf(world.snapshotOf(neighbour));
  if (neighbour === undefined || before === undefined) return undefined;
  if (before.configuration.epoch !== own.configuration.epoch) return undefined;
  // Update for update only where a server joins the others of its epoch; then the newest is enough.
  const from = detailOf('sync', event) === undefined ? own.history.length - 1 : 0;
  const strange = firstStrange(own, before, Math.max(0, from));
  if (strange === undefined) return undefined;
  const isWiped = world.processes.some((id) => latest.get(wipeKey(id)) !== undefined);
  // After a wipe, two writes can have the same version.
  const name = ({ key, value, version }: Update) => (isWiped ? `${key}=${value}` : `version ${version} of ${key}`);
  const { here, there, place } = strange;
  const message = `${process} has ${name(here)} as its update ${place}, and ${neighbour} before it has ${there ? `${name(there)} there` : 'no such update'}.`;
  return broken([latest.get(neighbour) ?? event.id, event.id], message);
}

function firstStrange(own: ServerState, before: ServerState, from: number) {
  for (let index = from; index < own.history.length; index += 1) {
    const [here, there] = [own.history.get(index), before.history.get(index)];
    if (here === undefined || isSame(here, there)) continue;
    return { here, there, place: index + 1 };
  }
  return undefined;
}

function isSame(one: Update, other: Update | undefined): boolean {
  return other !== undefined && one.seq === other.seq && one.client === other.client && one.request === other.request;
}

export const inProcessRequests: Monitor<Latest, Step<typeof steps, 'clean' | 'update' | 'sync'> | Restart> = {
  id: 'in-process',
  claim: 'If a server counts an update as acknowledged, every server after it has the update.',
  type: 'safety',
  source: `${SOURCE}, §3: Inprocess Requests Invariant`,
  on: ['clean', 'update', 'sync', 'restart'],
  start: PersistentMap.empty(),
  observe(latest, world, step) {
    if (step.kind === 'restart') return [withRestart(latest, step), undefined];
    const { process } = step;
    const next = step.name === 'clean' ? latest : latest.set(process, step.id);
    if (step.name === 'sync' || (step.name === 'update' && step.detail.state === 'dirty')) return [next, undefined];
    const { seq } = step.detail;
    const own = serverOf(world.snapshotOf(process));
    if (own === undefined) return [next, undefined];
    const chain = chainOf(own.configuration);
    const lacking = chain.slice(chain.indexOf(process) + 1).find((other) => lacks(world, own, other, seq));
    if (lacking === undefined) return [next, undefined];
    const lack = latest.get(wipeKey(lacking)) === undefined ? 'has never had it' : 'does not have it';
    const message = `${process} counts update ${seq} as acknowledged, and ${lacking} after it ${lack}.`;
    return [next, broken([latest.get(lacking) ?? step.id, step.id], message)];
  },
};

/** Only of its own epoch can a server say anything; one that joins has nothing to answer for until it is brought up to date. */
function lacks(world: LiveWorld, own: ServerState, other: ProcessId, seq: number): boolean {
  const after = serverOf(world.snapshotOf(other));
  if (after === undefined || after.synced !== own.configuration.epoch) return false;
  if (lastSeq(after) < seq) return true;
  for (let index = after.history.length - 1; index >= 0; index -= 1) {
    const there = after.history.get(index)?.seq ?? 0;
    if (there <= seq) return there !== seq;
  }
  return true;
}
