/**
 * What Chord promises. Zave showed that the invariants claimed for the published protocol do not hold, and proved the
 * corrected one under the premises that are named here.
 */
import type { Claim, EventId, LiveWorld, ProcessId, Situation, Step, TraceEvent } from '../../toolkit.ts';
import {
  broken,
  connectedBothWays,
  highestOf,
  lowestOf,
  notPromised,
  situationAt,
  undecided,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { ownerOf } from '../algorithm/identifiers.ts';
import { stepOf, steps } from '../algorithm/messages.ts';
import { firstMembers, STOICA, ZAVE } from '../algorithm/options.ts';
import { liveSuccessor, type Members, membersAmong, ringDefect, withWrongSuccessor } from './ring.ts';

function membersOf(world: LiveWorld): Members {
  return membersAmong(world.processes.map((id) => ({ status: world.statusOf(id), snapshot: world.snapshotOf(id) })));
}

export const rightOwner: Claim<null, Step<typeof steps, 'found'>> = {
  id: 'right-owner',
  claim: 'While every node has the right successor, a lookup names the owner of its key, whatever the fingers are.',
  source: `${STOICA}, §IV-D and §IV-E`,
  on: ['found'],
  start: null,
  observe(_, world, { id, process, detail: { key, owner } }) {
    const members = membersOf(world);
    const right = ownerOf(key, [...members.keys()]);
    if (owner === right || withWrongSuccessor(members) !== undefined) return [null, undefined];
    return [null, broken([id], `${process} names ${owner} as the owner of key ${key}, but that is ${right}.`)];
  },
};

/** What has happened that bears on Zave's premises. */
interface Premises {
  readonly crashed: readonly ProcessId[];
  /** The first one that was seen to fail. */
  readonly failed: string | null;
}

const ALL_HOLD: Premises = { crashed: [], failed: null };
const RING_EVENTS = ['crash', 'suspect', 'successors', 'join'];

function notePremises(before: Premises, world: LiveWorld, event: TraceEvent): Premises {
  if (before.failed !== null) return before;
  const step = stepOf(event);
  const members = membersOf(world);
  if (step?.name === 'suspect' && members.has(step.detail.node))
    return { crashed: [], failed: `${step.process} took ${step.detail.node} for dead, but it was alive` };
  const crashed = world.processes.filter((id) => before.crashed.includes(id) || world.statusOf(id) === 'crashed');
  const length = Number(world.option('successors'));
  const base = firstMembers(world.processes, Number(world.option('spares'))).filter((id) => !crashed.includes(id));
  if (base.length <= length)
    return { crashed: [], failed: `fewer than r + 1 = ${length + 1} nodes have been in the ring from the start` };
  // Fewer than r crashes cannot use up a list of r nodes, so they excuse nothing.
  const stranded = members.keys().find((id) => liveSuccessor(members, id) === undefined);
  if (stranded !== undefined && crashed.length >= length)
    return { crashed: [], failed: `all successors of ${stranded} failed before it could replace them` };
  return { crashed, failed: null };
}

export const oneRing: Claim<Premises> = {
  id: 'one-ring',
  claim:
    'The first live successors form one ordered ring, provided that no live node is taken for dead, no node loses all r successors, and r + 1 of the first nodes never fail.',
  source: ZAVE,
  on: RING_EVENTS,
  start: ALL_HOLD,
  observe(before, world, event) {
    const premises = notePremises(before, world, event);
    const defect = ringDefect(membersOf(world));
    if (defect === undefined) return [premises, undefined];
    const { failed } = premises;
    return [premises, failed === null ? broken([event.id], `The ring is broken: ${defect}.`) : notPromised(failed)];
  },
};

/** Memory: also the last event that disturbed the ring. */
const healing: Claim<{ readonly premises: Premises; readonly at: number; readonly event: EventId }> = {
  id: 'ring-heals',
  claim: 'Under the premises for one ring, every node has the right successor some time after the last join or crash.',
  source: ZAVE,
  on: [...RING_EVENTS, 'fault'],
  start: { premises: ALL_HOLD, at: 0, event: 0 },
  observe(before, world, event) {
    const premises = notePremises(before.premises, world, event);
    const disturbs = event.kind !== 'step' || event.name === 'join';
    return [disturbs ? { premises, at: world.now, event: event.id } : { ...before, premises }, undefined];
  },
  conclude({ premises, at, event }, world) {
    const members = membersOf(world);
    const wrong = withWrongSuccessor(members);
    if (wrong === undefined) return upheld();
    if (premises.failed !== null) return notPromised(premises.failed);
    const ids = [...members.keys()];
    const isCalm = ids.every(
      (id) => world.statusOf(id) === 'up' && ids.every((other) => other === id || connectedBothWays(world, id, other)),
    );
    const message = `${wrong.id} does not have the right successor at the end of the run.`;
    return isCalm && world.duration - at > timeToHeal(world) ? broken([event], message) : undecided(message);
  },
};

/** Generous: two rounds for each node, in each of which it may ask every other one, on clocks at half speed. */
function timeToHeal(world: LiveWorld): number {
  const nodes = world.processes.length;
  return 2 * 2 * nodes * (highestOf(world, 'stabilizeEvery') + nodes * highestOf(world, 'replyTimeout'));
}

function roundTrip(world: LiveWorld): number {
  return lowestOf(world, 'replyTimeout');
}

export const ringHeals = whileTimely(healing, roundTrip);

/** Memory: whether the ring is broken now. */
const ringBroken: Situation<boolean> = {
  id: 'ring-broken',
  title: 'The ring breaks, or splits into several',
  on: RING_EVENTS,
  start: false,
  observe(wasBroken, world, { id }) {
    const isBroken = ringDefect(membersOf(world)) !== undefined;
    return [isBroken, isBroken && !wasBroken ? [id] : undefined];
  },
};

export const situations = [
  situationAt(steps, 'found', {
    id: 'wrong-owner',
    title: 'A client is told a node that does not own the key',
    when: ({ key, owner, purpose }, _, world) =>
      purpose === 'client' && owner !== ownerOf(key, [...membersOf(world).keys()]),
  }),
  ringBroken,
];
