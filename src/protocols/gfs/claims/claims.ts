/** What GFS promises, checked against the replicas' disks and true time. Duplicates and holes are allowed. */
import type { Claim, EventId, LiveWorld, ProcessId, TrueTime } from '../../toolkit.ts';
import { broken, listOf, PersistentMap, situationAt, stateOf, undecided, whileClocksAgree } from '../../toolkit.ts';
import { holds, isSame, NO_REPLICA, type Placed, quoted } from '../algorithm/chunk.ts';
import { chunkserver } from '../algorithm/chunkserver.ts';
import { type StepNamed, stepOf, steps } from '../algorithm/messages.ts';
import { isMaster, PAPER, serversOf } from '../algorithm/options.ts';

type Acknowledged = PersistentMap<StepNamed<'acknowledge'>>;

/** A chunkserver that has lost its disk is not a replica any more. */
function lacks(world: LiveWorld, server: ProcessId, placed: Placed): boolean {
  const state = stateOf(chunkserver, world.snapshotOf(server));
  return state !== undefined && state.version !== NO_REPLICA && !holds(state.chunk, placed);
}

/** The memory becomes null when the master loses its disk. */
function whileMasterKeepsLog<Memory>({
  observe,
  ...claim
}: Pick<Claim<Memory>, 'id' | 'claim' | 'source' | 'on' | 'start' | 'observe'>): Claim<Memory | null> {
  return {
    ...claim,
    on: [...claim.on, 'restart'],
    observe(memory, world, event) {
      if (event.kind === 'restart' && event.wiped && isMaster(event.process ?? ''))
        return [
          null,
          undecided('Nothing is promised: the master has lost its log, which GFS keeps on several machines.'),
        ];
      return memory === null ? [null, undefined] : observe(memory, world, event);
    },
  };
}

/** Memory: the acknowledgements, by offset. */
export const acknowledgedEverywhere = whileMasterKeepsLog<Acknowledged>({
  id: 'acknowledged-everywhere',
  claim: 'A successful append is at the same offset on every current replica, and is never overwritten.',
  source: `${PAPER}, §3.3`,
  on: ['acknowledge', 'write'],
  start: PersistentMap.empty(),
  observe(acknowledged, world, event) {
    const step = stepOf(event);
    if (step?.name === 'acknowledge') {
      const { record, offset, replicas } = step.detail;
      const without = replicas.filter((id) => lacks(world, id, step.detail));
      if (without.length === 0) return [acknowledged.set(String(offset), step), undefined];
      const message = `${step.process} reports success, but ${quoted(record)} is not at offset ${offset} on ${listOf(without)}.`;
      return [acknowledged, broken([step.id], message)];
    }
    if (step?.name !== 'write') return [acknowledged, undefined];
    const { offset, replaced, version } = step.detail;
    const earlier = acknowledged.get(String(offset));
    if (!earlier || version < earlier.detail.version || !isSame(replaced, earlier.detail.record))
      return [acknowledged, undefined];
    const message = `${step.process} overwrites ${quoted(earlier.detail.record)}, whose append had succeeded.`;
    return [acknowledged, broken([earlier.id, step.id], message)];
  },
});

/** Memory: for each replica, the first successful append that it lacks. */
export const noStaleLocation = whileMasterKeepsLog<Acknowledged>({
  id: 'no-stale-location',
  claim: 'The master never lists a replica that has missed a successful append.',
  source: `${PAPER}, §2.7.1, §4.5`,
  on: ['acknowledge', 'locate'],
  start: PersistentMap.empty(),
  observe(missed, world, event) {
    const step = stepOf(event);
    const stale = missed.entries().filter(([id, { detail }]) => lacks(world, id, detail));
    if (step?.name === 'acknowledge') {
      const behind = serversOf(world.processes).filter(
        (id) => lacks(world, id, step.detail) && !stale.some(([other]) => other === id),
      );
      return [behind.reduce((all, id) => all.set(id, step), missed), undefined];
    }
    const listed = step?.name === 'locate' && stale.find(([id]) => step.detail.replicas.includes(id));
    if (!listed) return [missed, undefined];
    const [server, { id, detail }] = listed;
    const message = `${event.process} lists ${server}, which has missed ${quoted(detail.record)}.`;
    return [missed, broken([id, event.id], message)];
  },
});

/** Memory: for each replica, its latest lease. */
export const onePrimary = whileClocksAgree<PersistentMap<{ readonly event: EventId; readonly until: TrueTime }>>(
  {
    id: 'one-primary',
    type: 'safety',
    claim: 'At most one replica holds a valid lease at a time.',
    source: `${PAPER}, §3.1`,
    on: ['lease'],
    start: PersistentMap.empty(),
    observe(leases, world, event) {
      const step = stepOf(event);
      if (step?.name !== 'lease') return [leases, undefined];
      const rival = leases
        .entries(({ until }) => until > world.now)
        .find(
          ([id]) =>
            id !== step.process &&
            world.statusOf(id) !== 'crashed' &&
            stateOf(chunkserver, world.snapshotOf(id))?.lease,
        );
      const next = leases.set(step.process, { event: step.id, until: world.now + step.detail.left });
      if (rival === undefined) return [next, undefined];
      const message = `${step.process} became primary while the lease of ${rival[0]} was still valid.`;
      return [next, broken([rival[1].event, step.id], message)];
    },
  },
  (world) => world.processes.some((id) => world.driftOf(id) !== 0),
  'Nothing is promised: a clock drifts, and these leases have no margin for that.',
);

export const situations = [
  situationAt(steps, 'write', {
    id: 'duplicate',
    title: 'A replica stores a record again',
    when: ({ copies }) => copies > 1,
  }),
  situationAt(steps, 'write', { id: 'hole', title: 'A replica skips an offset', when: ({ holes }) => holes > 0 }),
  situationAt(steps, 'stale', { id: 'stale-replica', title: 'The master finds a stale replica' }),
];
