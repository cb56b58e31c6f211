/** What the time to live promises, and that every lookup ends. */

import type { Claim, EventId, LiveWorld, ProcessId, Situation, Step, TrueTime } from '../../toolkit.ts';
import {
  allConnected,
  broken,
  connectedBothWays,
  highestOf,
  inMs,
  lowestOf,
  PersistentMap,
  present,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { isResolver } from '../algorithm/cast.ts';
import { stepOf, type steps } from '../algorithm/messages.ts';

interface Memory {
  /** By `R1 www`: when the time to live of its answer is over. */
  readonly expiries: PersistentMap<TrueTime>;
  /** Resolvers whose clocks have run at another rate: nothing is claimed about them. */
  readonly drifted: readonly ProcessId[];
}

export const boundedAge: Claim<Memory> = {
  id: 'bounded-age',
  claim:
    'A resolver gives no answer from its cache after the time to live is over, provided that its clock runs at the right rate.',
  source: 'RFC 1035 §3.2.1; RFC 2308 §5',
  on: ['store', 'answer', 'clock'],
  start: { expiries: PersistentMap.empty(), drifted: [] },
  observe(memory, _world, event) {
    if (event.kind === 'clock' && event.drift !== 0)
      return [{ ...memory, drifted: [...memory.drifted, present(event.process, 'process of the event')] }, undefined];
    const step = stepOf(event);
    if (step?.name !== 'store' && step?.name !== 'answer') return [memory, undefined];
    const { process, at, detail } = step;
    const entry = `${process} ${detail.name}`;
    if (step.name === 'store')
      return [{ ...memory, expiries: memory.expiries.set(entry, at + step.detail.ttl) }, undefined];
    const late = at - (memory.expiries.get(entry) ?? at);
    // One µs for clocks that round.
    if (late <= 1 || memory.drifted.includes(process)) return [memory, undefined];
    const message = `${process} still gives its answer for ${detail.name} ${inMs(late, 0)} after the time to live is over.`;
    return [memory, broken([event.id], message)];
  },
  inapplicable: ({ drifted }) =>
    drifted.some(isResolver) ? 'the clock of a resolver runs at the wrong rate.' : undefined,
};

/** Lookups without an answer, by client. */
interface Waiting {
  readonly open: Readonly<Record<ProcessId, { readonly at: TrueTime; readonly event: EventId }>>;
  /** When a process or the network last changed. */
  readonly disturbedAt: TrueTime;
}

export const lookupsEnd = whileTimely<Waiting>(
  {
    id: 'lookups-end',
    claim: 'Every lookup ends: with an answer, or because a name server does not answer.',
    source: 'RFC 1034 §5.3.3; RFC 1035 §7.2',
    on: ['invoke', 'respond', 'give-up', 'crash', 'restart', 'pause', 'resume', 'fault'],
    start: { open: {}, disturbedAt: 0 },
    observe({ open, disturbedAt }, _world, { kind, id, at, process = '' }) {
      const { [process]: _, ...others } = open;
      if (kind === 'invoke') return [{ open: { ...others, [process]: { at, event: id } }, disturbedAt }, undefined];
      if (kind === 'respond' || kind === 'step') return [{ open: others, disturbedAt }, undefined];
      return [{ open: kind === 'crash' ? others : open, disturbedAt: at }, undefined];
    },
    conclude({ open, disturbedAt }, world) {
      const all = Object.entries(open);
      if (all.length === 0) return upheld('Every lookup has ended.');
      const late = all.find(([client, { at }]) => isLate(world, client, Math.max(at, disturbedAt)));
      if (late === undefined) return undefined;
      const [client, { event }] = late;
      return broken([event], `${client} still waits, with everything up and connected.`);
    },
  },
  (world) => lowestOf(world, 'timeout'),
);

/** A lookup has three steps, each tried three times, and the client asks twice. */
function longestLookup(world: LiveWorld): number {
  return 12 * highestOf(world, 'timeout') + 2 * highestOf(world, 'requestTimeout');
}

function isLate(world: LiveWorld, client: ProcessId, since: TrueTime): boolean {
  const reaches =
    world.statusOf(client) === 'up' && world.processes.every((one) => connectedBothWays(world, client, one));
  return reaches && allConnected(world) && world.now - since > longestLookup(world);
}

/** The answer was right when it was stored, and is not any more. */
export const stale: Situation<PersistentMap<EventId>, Step<typeof steps, 'change' | 'answer'>> = {
  id: 'stale',
  title: 'A client gets an old answer',
  on: ['change', 'answer'],
  start: PersistentMap.empty(),
  observe(changes, _world, step) {
    if (step.name === 'change')
      return [changes.set(`${step.detail.name} ${step.detail.version - 1}`, step.id), undefined];
    const change = changes.get(`${step.detail.name} ${step.detail.version}`);
    return [changes, change === undefined ? undefined : [change, step.id]];
  },
};

/** Memory: by name, the authority's version; by `R1 www`, when the time to live is over. */
export const staleBeyondTtl: Situation<PersistentMap<number>, Step<typeof steps, 'change' | 'store' | 'answer'>> = {
  id: 'stale-beyond-ttl',
  title: 'A client gets an old answer after the time to live is over',
  on: ['change', 'store', 'answer'],
  start: PersistentMap.empty(),
  observe(memory, _world, step) {
    const { name, version } = step.detail;
    const entry = `${step.process} ${name}`;
    if (step.name === 'change') return [memory.set(name, version), undefined];
    if (step.name === 'store') return [memory.set(entry, step.at + step.detail.ttl), undefined];
    const isLate = step.at > (memory.get(entry) ?? step.at) + 1;
    return [memory, isLate && version < (memory.get(name) ?? version) ? [step.id] : undefined];
  },
};
