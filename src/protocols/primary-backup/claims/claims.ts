/** What each setting promises. Where it promises nothing, a situation marks the lost write or the stale read. */
import type { Claim, EventId, LiveWorld, ProcessId, Situation, Step, TraceEvent } from '../../toolkit.ts';
import {
  broken,
  linearizabilityMonitor,
  PersistentMap,
  PersistentVector,
  present,
  situationAt,
  stateOf,
  undecided,
} from '../../toolkit.ts';
import { contains } from '../algorithm/log.ts';
import { misses, pairText, stepOf, steps } from '../algorithm/messages.ts';
import { isMonitor, VIEW_CHANGE } from '../algorithm/options.ts';
import { server } from '../algorithm/server.ts';

/** Why a claim is not promised; undefined if it is. */
type Exception = (world: LiveWorld, hasFailedOver: boolean) => string | undefined;

/** The claim is checked until `exception` gives a reason. From then on its memory is null. */
function unless<Inner>(exception: Exception, claim: Claim<Inner>): Claim<{ readonly inner: Inner } | null> {
  const notPromised = (reason: string) => undecided(`Not promised ${reason}.`);
  return {
    id: claim.id,
    claim: claim.claim,
    source: claim.source,
    on: [...new Set([...claim.on, 'role', 'promote'])],
    start: { inner: claim.start },
    observe(memory, world, event) {
      if (memory === null) return [null, undefined];
      const topic = event.kind === 'step' ? event.name : event.kind;
      const reason = exception(world, topic === 'promote');
      if (reason !== undefined) return [null, notPromised(reason)];
      if (!claim.on.includes(topic)) return [memory, undefined];
      const [inner, finding] = claim.observe(memory.inner, world, event);
      return [{ inner }, finding];
    },
    conclude(memory, world) {
      if (memory === null) return undefined;
      const reason = exception(world, false);
      return reason === undefined ? claim.conclude?.(memory.inner, world) : notPromised(reason);
    },
  };
}

type Primary = { readonly process: ProcessId; readonly epoch: number; readonly event: EventId };

/** The server that becomes primary in this event, also after a restart. */
function primaryIn(event: TraceEvent): Primary | undefined {
  if (event.kind !== 'step' || event.name !== 'role' || event.detail.role !== 'primary') return undefined;
  return {
    process: present(event.process, 'process of the event'),
    epoch: Number(event.detail.epoch),
    event: event.id,
  };
}

type Acknowledged = Step<typeof steps, 'seen'>['detail'] & { readonly client: ProcessId; readonly event: EventId };

interface Promises {
  /** The acknowledged writes that are not known to be lost. */
  readonly writes: PersistentVector<Acknowledged>;
  /** The primary of the newest epoch, once there has been a failover. */
  readonly newest: Primary | null;
}

const NO_PROMISES: Promises = { writes: PersistentVector.empty(), newest: null };

/** Finds the first acknowledged write that the newest primary lacks, at its promotion or when the client gets the ok. */
function findLoss(memory: Promises, world: LiveWorld, event: TraceEvent): readonly [Promises, Acknowledged?] {
  const promoted = primaryIn(event);
  if (promoted !== undefined && promoted.epoch > (memory.newest?.epoch ?? 1)) {
    const all = memory.writes.slice(0);
    const lost = all.find((write) => lacks(world, promoted, write));
    if (lost === undefined) return [{ ...memory, newest: promoted }];
    return [{ writes: PersistentVector.of(all.filter((one) => !lacks(world, promoted, one))), newest: promoted }, lost];
  }
  const step = stepOf(event);
  if (step?.name !== 'seen' || step.detail.op !== 'write') return [memory];
  const write = { ...step.detail, client: step.process, event: step.id };
  if (memory.newest !== null && lacks(world, memory.newest, write)) return [memory, write];
  return [{ ...memory, writes: memory.writes.push(write) }];
}

function lacks(world: LiveWorld, { process }: Primary, write: Acknowledged): boolean {
  const log = stateOf(server, world.snapshotOf(process))?.log;
  return log !== undefined && !contains(log, write);
}

function eventsOf(lost: Acknowledged, newest: Primary): readonly EventId[] {
  return [lost.event, newest.event].sort((one, other) => one - other);
}

export const acknowledgedSurvives = unless<Promises>(
  (world) =>
    world.option('ack') === 'primary' ? 'with ack=primary: a failover can lose acknowledged writes' : undefined,
  {
    id: 'acknowledged-survives',
    claim: 'With acknowledgement after a majority or all, the newest primary has every acknowledged write.',
    source: VIEW_CHANGE,
    on: ['seen', 'role'],
    start: NO_PROMISES,
    observe(memory, world, event) {
      const [next, lost] = findLoss(memory, world, event);
      if (lost === undefined || next.newest === null) return [next, undefined];
      const { process, epoch } = next.newest;
      const message = `${lost.client} got an ok for ${pairText(lost)}, but ${process}, the primary of epoch ${epoch}, lacks it.`;
      return [next, broken(eventsOf(lost, next.newest), message)];
    },
  },
);

/** Memory: by epoch, its first primary. */
export const onePrimaryAnEpoch: Claim<PersistentMap<Primary>> = {
  id: 'one-primary-an-epoch',
  claim: 'Each epoch has at most one primary.',
  source: VIEW_CHANGE,
  on: ['role'],
  start: PersistentMap.empty(),
  observe(primaries, _, event) {
    const now = primaryIn(event);
    if (now === undefined) return [primaries, undefined];
    const first = primaries.get(String(now.epoch));
    if (first === undefined) return [primaries.set(String(now.epoch), now), undefined];
    if (first.process === now.process) return [primaries, undefined];
    const message = `Epoch ${now.epoch} has two primaries: ${first.process} and ${now.process}.`;
    return [primaries, broken([first.event, now.event], message)];
  },
};

/** Memory: by client, the highest index that it has written or read. */
export const readsInOrder = unless<PersistentMap<{ readonly index: number; readonly event: EventId }>>(
  (world, hasFailedOver) => {
    const reads = world.option('reads');
    if (reads === 'primary' || reads === 'backup') return `with reads=${reads}`;
    return hasFailedOver && world.option('ack') === 'primary' ? 'after a failover with ack=primary' : undefined;
  },
  {
    id: 'reads-in-order',
    claim: 'With session or sync reads, a client reads its own writes, and never sees less than it has seen before.',
    source: 'Terry et al. 1994: session guarantees',
    on: ['seen'],
    start: PersistentMap.empty(),
    observe(seen, _, event) {
      const step = stepOf(event);
      if (step?.name !== 'seen') return [seen, undefined];
      const { process, id, detail } = step;
      const before = seen.get(process);
      if (before === undefined || detail.index >= before.index)
        return [seen.set(process, { index: detail.index, event: id }), undefined];
      const message = `${process} reads the log up to index ${detail.index}, but has seen it up to ${before.index}.`;
      return [seen, broken([before.event, id], message)];
    },
  },
);

export const linearizable = unless(
  (world, hasFailedOver) => {
    const reads = world.option('reads');
    if (reads === 'backup' || reads === 'session') return `with reads=${reads}: a backup can be behind`;
    return hasFailedOver ? 'after a failover: the old primary may still answer' : undefined;
  },
  linearizabilityMonitor('Budhiraja, Marzullo, Schneider, Toueg: The Primary-Backup Approach, 1993', {
    claim: 'With primary or sync reads, clients see one up-to-date copy until the first failover.',
  }),
);

/** It matches once in each epoch. */
const acknowledgedLost: Situation<{ readonly promises: Promises; readonly matchedIn: number }> = {
  id: 'acknowledged-lost',
  title: 'The new primary lacks an acknowledged write',
  on: ['seen', 'role'],
  start: { promises: NO_PROMISES, matchedIn: 0 },
  observe(memory, world, event) {
    const [promises, lost] = findLoss(memory.promises, world, event);
    const { newest } = promises;
    if (lost === undefined || newest === null || newest.epoch === memory.matchedIn)
      return [{ ...memory, promises }, undefined];
    return [{ promises, matchedIn: newest.epoch }, eventsOf(lost, newest)];
  },
};

interface Freshness {
  /** By key: the write that was acknowledged last. */
  readonly written: PersistentMap<Acknowledged>;
  /** By client: that write, when its latest operation began. */
  readonly due: PersistentMap<Acknowledged | undefined>;
}

const staleRead: Situation<Freshness> = {
  id: 'stale-read',
  title: 'A read misses a write that was acknowledged before it began',
  on: ['invoke', 'seen'],
  start: { written: PersistentMap.empty(), due: PersistentMap.empty() },
  observe(memory, world, event) {
    const { written, due } = memory;
    if (event.kind === 'invoke') {
      const { client, key } = world.asked(event.operation);
      return [{ written, due: due.set(client, written.get(key)) }, undefined];
    }
    const step = stepOf(event);
    if (step?.name !== 'seen') return [memory, undefined];
    const { process, id, detail } = step;
    if (detail.op === 'write')
      return [{ due, written: written.set(detail.key, { ...detail, client: process, event: id }) }, undefined];
    const missed = due.get(process);
    return [memory, missed !== undefined && misses(detail, missed) ? [missed.event, id] : undefined];
  },
};

const twoPrimaries: Situation<null> = {
  id: 'two-primaries',
  title: 'Split brain: two servers act as the primary',
  on: ['role'],
  start: null,
  observe(_, world, event) {
    if (primaryIn(event) === undefined) return [null, undefined];
    const acts = (id: ProcessId) =>
      !isMonitor(id) && world.statusOf(id) !== 'crashed' && stateOf(server, world.snapshotOf(id))?.primary === id;
    return [null, world.processes.filter(acts).length > 1 ? [event.id] : undefined];
  },
};

export const situations = [
  acknowledgedLost,
  staleRead,
  twoPrimaries,
  situationAt(steps, 'rollback', { id: 'rollback', title: 'A server rolls back writes' }),
  situationAt(steps, 'diverge', { id: 'diverged', title: 'A server cannot follow the new primary: their logs differ' }),
];
