/** What chain replication promises, in the order of the paper. */

import type { EventId, Finding, LiveWorld, Monitor, ProcessId, Step, TraceEvent } from '../../toolkit.ts';
import {
  broken,
  highestOf,
  linearizabilityMonitor,
  lowestOf,
  PersistentMap,
  PersistentVector,
  rateOf,
  situationAt,
  versionOf,
  whileClocksAgree,
} from '../../toolkit.ts';
import { chainOf, headOf, isController, predecessorOf } from '../algorithm/configuration.ts';
import { isTimedOut } from '../algorithm/control.ts';
import { earlierWrites } from '../algorithm/initial.ts';
import { describeCommand, detailOf, steps, type Update } from '../algorithm/messages.ts';
import { countVersions } from '../algorithm/objects.ts';
import { serverOf } from '../algorithm/server.ts';
import { lastSeq, leaseOf, type ServerState } from '../algorithm/state.ts';

const SOURCE = 'van Renesse, Schneider: Chain Replication, 2004';

/** By epoch: the chain that was heard of first, and where. */
type Chains = PersistentMap<{ readonly chain: string; readonly event: EventId; readonly process: ProcessId }>;

const oneChain: Monitor<Chains, Step<typeof steps, 'configure'>> = {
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

const updatePropagation: Monitor<Latest, Step<typeof steps, 'update' | 'sync'> | Restart> = {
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
  const message = `${process} and its predecessor ${neighbour} differ at update ${place}: ${process} has ${name(here)}, but ${neighbour} has ${there ? name(there) : 'none'}.`;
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

const inProcessRequests: Monitor<Latest, Step<typeof steps, 'clean' | 'update' | 'sync'> | Restart> = {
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

interface Acknowledged {
  /** `C1/7`: the client's seventh request, as updates name it. */
  readonly request: string;
  readonly operation: number;
  readonly event: EventId;
}

interface Promises {
  /** By client: operations begun. A client numbers its requests as it begins them, restarts included. */
  readonly begun: PersistentMap<number>;
  /** By operation: its request. */
  readonly requests: PersistentVector<string>;
  readonly acknowledged: PersistentVector<Acknowledged>;
}

/**
 * Looked at when an answer arrives, against the head of the latest epoch that a server knows, and whenever a server
 * becomes head, against everything acknowledged so far: the head's history is the longest there is.
 */
const acknowledgedSurvives: Monitor<Promises> = {
  id: 'acknowledged-survives',
  claim: 'Every later head has all acknowledged writes.',
  type: 'safety',
  source: `${SOURCE}, §3`,
  on: ['invoke', 'respond', 'role'],
  start: { begun: PersistentMap.empty(), requests: PersistentVector.empty(), acknowledged: PersistentVector.empty() },
  observe(promises, world, event) {
    if (event.kind === 'invoke') {
      const { client } = world.asked(event.operation);
      const number = (promises.begun.get(client) ?? 0) + 1;
      const begun = promises.begun.set(client, number);
      const requests = promises.requests.set(event.operation, `${client}/${number}`);
      return [{ begun, requests, acknowledged: promises.acknowledged }, undefined];
    }
    if (event.kind === 'respond') return acknowledge(promises, world, event);
    const { process } = event;
    if (!process || event.kind !== 'step' || !['head', 'alone'].includes(String(event.detail.role)))
      return [promises, undefined];
    const head = serverOf(world.snapshotOf(process));
    if (head === undefined || latestHead(world) !== head) return [promises, undefined];
    const missing = firstMissing(promises, head);
    return [promises, missing === undefined ? undefined : lost(world, missing, process, [missing.event, event.id])];
  },
};

function acknowledge(
  promises: Promises,
  world: LiveWorld,
  { id, operation }: { readonly id: EventId; readonly operation: number },
): readonly [Promises, Finding | undefined] {
  if (world.asked(operation).op === 'read') return [promises, undefined];
  const { begun, requests, acknowledged } = promises;
  const made = { request: requests.get(operation) ?? '', operation, event: id };
  const next = { begun, requests, acknowledged: acknowledged.push(made) };
  const head = latestHead(world);
  if (head === undefined || holds(head, made.request)) return [next, undefined];
  const before = acknowledged.get(acknowledged.length - 1);
  return [next, lost(world, made, head.self.id, before ? [before.event, id] : [id])];
}

function firstMissing({ acknowledged }: Promises, { history }: ServerState): Acknowledged | undefined {
  const there = new Set(history.slice(0).map(({ client, request }) => `${client}/${request}`));
  return acknowledged.slice(0).find(({ request }) => !there.has(request));
}

function lost(world: LiveWorld, made: Acknowledged, head: ProcessId, events: readonly EventId[]) {
  const { value = null, expected = null, ...asked } = world.asked(made.operation);
  const text = describeCommand({ ...asked, value, expected });
  return broken(events, `${head} is the head and does not have ${text}, which ${asked.client} was told is done.`);
}

/** The head of the latest epoch that any server has taken on, if it has done so itself. */
function latestHead(world: LiveWorld): ServerState | undefined {
  const servers = world.processes.flatMap((process) => serverOf(world.snapshotOf(process)) ?? []);
  const latest = Math.max(0, ...servers.map(({ configuration }) => configuration.epoch));
  return servers.find(({ configuration, self }) => configuration.epoch === latest && headOf(configuration) === self.id);
}

function holds(head: ServerState, request: string): boolean {
  for (let index = head.history.length - 1; index >= 0; index -= 1) {
    const update = head.history.get(index);
    if (`${update?.client}/${update?.request}` === request) return true;
  }
  return false;
}

export const SLOW_CLOCK =
  'The clock of a server is so slow that its lease can last too long: from here on nothing is promised.';

const linearizable = whileClocksAgree(
  linearizabilityMonitor(`${SOURCE}, §2; Gray and Cheriton 1989 (leases)`, {
    claim:
      'Clients see one up-to-date copy: every operation takes effect at one moment between its call and its answer. Nothing is promised if a slow clock makes a lease last too long.',
    earlier: earlierWrites,
  }),
  leaseOutlives,
  SLOW_CLOCK,
);

export const chainMonitors = [oneChain, updatePropagation, inProcessRequests, acknowledgedSurvives, linearizable];

/** A server answers reads under a lease by its own clock, which must be over when the control plane gives it up by its own. */
function leaseOutlives(world: LiveWorld): boolean {
  const timeout = lowestOf(world, 'detectAfter');
  const lease = leaseOf({ lease: highestOf(world, 'lease'), detectAfter: timeout });
  const fastest = Math.max(...world.processes.filter(isController).map((process) => rateOf(world, process)));
  const silences = world.processes
    .filter((process) => !isController(process))
    .map((server) => (Math.min(lease, Number(world.option('lease', server))) * fastest) / rateOf(world, server));
  const silence = Math.max(...silences);
  // A rule that waits longer allows more drift. One that waits less is no excuse.
  const { definition } = isTimedOut;
  const changed = world.processes.filter(isController).map((process) => world.rulesOf(process)[definition.id]);
  return [definition.is, ...changed].every((text) => versionOf(definition, text).evaluate({ silence, timeout, lease }));
}

export const outdatedRead = situationAt(steps, 'read', {
  id: 'outdated-read',
  title: 'A server that is out of the chain answers a read with an old value',
  when: ({ key, version }, { process }, world) => {
    const head = latestHead(world);
    if (head === undefined || chainOf(head.configuration).includes(process)) return false;
    return countVersions(head.objects, key, head.acked).clean > version;
  },
});
