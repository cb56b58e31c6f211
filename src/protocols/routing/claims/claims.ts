/** What routing promises. Neither distances nor paths promise that no packet ever loops. */
import type { Claim, EventId, LiveWorld, Micros, Step, TraceEvent, TrueTime } from '../../toolkit.ts';
import { broken, highestOf, judgedBeforeFaults, situationAt, undecided, upheld, whileTimely } from '../../toolkit.ts';
import { detailOf, steps } from '../algorithm/messages.ts';
import { routerOf, wrongTable } from './tables.ts';

export const noCounting: Claim<null, Step<typeof steps, 'route'>> = {
  id: 'no-counting',
  claim: 'With paths, no router counts to infinity: a route has fewer hops than there are routers.',
  source: 'RFC 4271 §9.1.2',
  on: ['route'],
  start: null,
  observe(_, world, { id, process, detail: { hops } }) {
    const { length } = world.processes;
    if (world.option('mode') !== 'path' || (hops ?? 0) < length) return [null, undefined];
    return [null, broken([id], `${process} counts ${hops} hops among ${length} routers, so its path has a loop`)];
  },
  inapplicable: (_, run) => (run.option('mode') === 'path' ? undefined : 'the routers announce only distances'),
};

interface Calm {
  readonly since: TrueTime;
  readonly events: readonly EventId[];
  /** A `delay` fault can deliver an old update at any later time. */
  readonly hasDelays: boolean;
}

const convergence: Claim<Calm> = {
  id: 'converges',
  claim: 'Once the network stops changing, each router finds a shortest route or learns that it has none.',
  source: 'RFC 2453 §3.4',
  on: ['fault', 'restart', 'lost', 'forget'],
  start: { since: 0, events: [], hasDelays: false },
  observe(calm, world, event) {
    if (!disturbs(event, world)) return [calm, undefined];
    const hasDelays = calm.hasDelays || (event.kind === 'fault' && world.faultKind?.(event.fault) === 'delay');
    return [{ since: event.at, events: [event.id], hasDelays }, undefined];
  },
  conclude({ since, events, hasDelays }, world) {
    const routers = world.processes
      .filter((id) => world.statusOf(id) === 'up')
      .map((id) => routerOf(world.snapshotOf(id)));
    const connected: LiveWorld['connected'] = (from, to) => world.connected(from, to);
    const wrong = wrongTable({ routers, connected });
    if (wrong === undefined) return upheld();
    if (routers.some(({ id, neighbors }) => neighbors.some((to) => connected(id, to) !== connected(to, id))))
      return undecided('Nothing is promised: a link works in one direction only.');
    if (hasDelays) return undecided('Nothing is promised: messages were delayed.');
    return world.duration - since > timeToConverge(world) ? broken(events, wrong) : undecided(`${wrong}.`);
  },
};

export const converges = judgedBeforeFaults(whileTimely(convergence, longestInterval));

/** A loss or a timeout that a lasting fault explains is no new change of the network. */
function disturbs(event: TraceEvent, world: LiveWorld): boolean {
  if (event.kind === 'lost') return event.reason !== 'cut' && event.reason !== 'crashed';
  const silent = detailOf('forget', event)?.neighbor;
  return silent === undefined || (world.statusOf(silent) === 'up' && world.connected(silent, event.process ?? ''));
}

/** A timeout, then one update for each hop up to infinity. Clocks may run at half speed, and a delay is below an interval. */
function timeToConverge(world: LiveWorld): Micros {
  return 2 * highestOf(world, 'timeout') + 3 * longestInterval(world) * (Number(world.option('infinity')) + 1);
}

function longestInterval(world: LiveWorld): Micros {
  return highestOf(world, 'interval');
}

export const situations = [
  situationAt(steps, 'loop', { id: 'packet-loops', title: 'A packet goes round in a loop' }),
  situationAt(steps, 'discard', { id: 'packet-dropped', title: 'A router drops a packet' }),
  situationAt(steps, 'route', {
    id: 'counts-up',
    title: 'A router counts more hops than any path has',
    when: ({ hops }, _, world) => (hops ?? 0) >= world.processes.length,
  }),
];
