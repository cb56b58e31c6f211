/** The claim that somebody gets the lease at all: what a time to live is for. */
import type { Claim, EventId, Finding, LiveWorld, ProcessId, TraceEvent, TrueTime } from '../../toolkit.ts';
import {
  broken,
  connectedBothWays,
  highestOf,
  lowestOf,
  timeText,
  undecided,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { playing, storesOf } from '../algorithm/cast.ts';
import { detailOf } from '../algorithm/messages.ts';

/** So many times the longest way to a lease may pass before it counts as “never”. */
const TOLERANCE = 10;

interface Waiting {
  readonly holder: ProcessId | null;
  readonly since: { readonly at: TrueTime; readonly event: EventId } | null;
  readonly progress: 'held' | 'awaited' | 'impossible' | 'overdue' | null;
}

const grantedInTime: Claim<Waiting> = {
  id: 'granted',
  claim: 'While a process can reach the store, some running process has the lease or gets it.',
  source: 'Kleppmann, “Fencing tokens”: availability',
  on: ['grant', 'expire', 'release', 'crash', 'restart', 'pause', 'resume', 'fault'],
  start: { holder: null, since: null, progress: null },
  observe: look,
  conclude: (waiting, world) => look(waiting, world, undefined)[1],
};

export const granted = whileTimely(grantedInTime, (world) => lowestOf(world, 'requestTimeout'));

function look(
  before: Waiting,
  world: LiveWorld,
  event: TraceEvent | undefined,
): readonly [Waiting, Finding | undefined] {
  const waiting = follow(before, world, event);
  return waiting.progress === before.progress ? [waiting, undefined] : [waiting, say(waiting, world)];
}

function follow(before: Waiting, world: LiveWorld, event: TraceEvent | undefined): Waiting {
  const holder = holderAfter(before.holder, event);
  if (holder !== null && canTalk(world, holder)) return { holder, since: null, progress: 'held' };
  if (!playing('holder', world.processes).some((process) => canTalk(world, process)))
    return { holder, since: null, progress: 'impossible' };
  const since = before.since ?? { at: world.now, event: event?.id ?? 0 };
  return { holder, since, progress: world.now - since.at > timeoutOf(world) ? 'overdue' : 'awaited' };
}

function holderAfter(holder: ProcessId | null, event: TraceEvent | undefined): ProcessId | null {
  if (event?.kind !== 'step') return holder;
  return detailOf('grant', event)?.client ?? null;
}

/** Up, and connected both ways with a majority of the stores: with the only one where there is one. */
function canTalk(world: LiveWorld, process: ProcessId): boolean {
  if (world.statusOf(process) !== 'up') return false;
  const stores = storesOf(world.processes);
  const reached = stores.filter((store) => world.statusOf(store) === 'up' && connectedBothWays(world, process, store));
  return reached.length * 2 > stores.length;
}

function timeoutOf(world: LiveWorld): number {
  return TOLERANCE * (highestOf(world, 'ttl') / 4 + highestOf(world, 'retry') + highestOf(world, 'requestTimeout'));
}

function say({ since, progress }: Waiting, world: LiveWorld): Finding {
  const from = timeText(since?.at ?? 0);
  switch (progress) {
    case 'held':
      return upheld('A running process has the lease.');
    case 'awaited':
      return undecided(`Since ${from} no running process has the lease, though the store can be reached.`);
    case 'overdue':
      return broken(
        since === null ? [] : [since.event],
        `No running process had the lease from ${from} to ${timeText(world.now)}, though the store could be reached.`,
      );
    default:
      return undecided('No running process can reach the store.');
  }
}
