/**
 * Strong completeness: every crashed process is eventually suspected by every correct one (Chandra & Toueg 1996, §2.2).
 */
import { inMs } from '../../base/words.ts';
import type { Micros, ProcessId, TrueTime } from '../../model/scenario.ts';
import type { EventId, TraceEvent } from '../../model/trace/trace-event.ts';
import type { Finding, LiveWorld, Monitor } from '../../sim/protocol/claims.ts';
import { type Opinions, opinionsAfter } from './opinions.ts';

interface Moment {
  readonly at: TrueTime;
  readonly event: EventId;
}

interface Memory {
  readonly opinions: Opinions;
  /** Each process's last status change. */
  readonly changed: Readonly<Record<ProcessId, Moment>>;
  /** The last arrival, by observer and sender. A late message renews trust for a while. */
  readonly heard: Readonly<Record<ProcessId, Readonly<Record<ProcessId, TrueTime>>>>;
  /**
   * The longest gap between arrivals, by observer and sender, µs. An adaptive detector may have learned to wait that
   * long.
   */
  readonly gaps: Readonly<Record<ProcessId, Readonly<Record<ProcessId, Micros>>>>;
  /** The last status reported, so that the verdict changes only when the status does. */
  readonly status: Status;
}

type Status = 'nobody down' | 'awaited' | 'suspected' | 'overdue';

interface Overlooked {
  readonly observer: ProcessId;
  readonly down: ProcessId;
  readonly since: TrueTime;
}

/**
 * `timeLimit` gives the time an observer may take, µs, which must be at least the algorithm's own bound. `gap` is the
 * longest silence it has seen.
 */
export function completeness(
  timeLimit: (world: LiveWorld, observer: ProcessId, down: ProcessId, gap: Micros) => Micros,
): Monitor<Memory> {
  const judge = (memory: Memory, world: LiveWorld): readonly [Memory, Finding | undefined] => {
    const down = world.processes.filter((process) => world.statusOf(process) === 'crashed');
    const overlooked = overlookedIn(memory, world, down);
    const overdue = overlooked.find(
      ({ observer, down: who, since }) =>
        world.now - since > timeLimit(world, observer, who, memory.gaps[observer]?.[who] ?? 0),
    );
    const status = statusOf(down.length, overlooked.length, overdue !== undefined);
    if (status === memory.status) return [memory, undefined];
    return [{ ...memory, status }, findingFor(status, memory, overdue, world)];
  };
  return {
    id: 'completeness',
    claim: 'Every process that has crashed is eventually suspected by every process that is up.',
    type: 'liveness',
    source: 'Chandra & Toueg 1996, §2.2 (strong completeness)',
    on: ['suspect', 'trust', 'crash', 'restart', 'pause', 'resume', 'receive'],
    start: { opinions: {}, changed: {}, heard: {}, gaps: {}, status: 'awaited' },
    observe(memory, world, event) {
      const now = update(memory, event);
      return event.kind === 'receive' ? [now, undefined] : judge(now, world);
    },
    conclude: (memory, world) => judge(memory, world)[1],
  };
}

function update(memory: Memory, event: TraceEvent): Memory {
  const opinions = opinionsAfter(memory.opinions, event);
  const { process } = event;
  if (process === undefined || event.kind === 'step') return { ...memory, opinions };
  if (event.kind === 'receive') {
    const { [process]: heard = {} } = memory.heard;
    const { [process]: gaps = {} } = memory.gaps;
    const gap = Math.max(gaps[event.from] ?? 0, event.at - (heard[event.from] ?? 0));
    return {
      ...memory,
      heard: { ...memory.heard, [process]: { ...heard, [event.from]: event.at } },
      gaps: gap === gaps[event.from] ? memory.gaps : { ...memory.gaps, [process]: { ...gaps, [event.from]: gap } },
    };
  }
  return { ...memory, opinions, changed: { ...memory.changed, [process]: { at: event.at, event: event.id } } };
}

/** The pairs in which a running observer does not suspect a crashed process. */
function overlookedIn(
  { opinions, changed, heard }: Memory,
  world: LiveWorld,
  down: readonly ProcessId[],
): Overlooked[] {
  const observers = world.processes.filter((process) => world.statusOf(process) === 'up');
  return observers.flatMap((observer) =>
    down
      .filter((who) => opinions[observer]?.[who] === undefined)
      .map((who) => ({
        observer,
        down: who,
        since: Math.max(changed[who]?.at ?? 0, changed[observer]?.at ?? 0, heard[observer]?.[who] ?? 0),
      })),
  );
}

function statusOf(down: number, overlooked: number, overdue: boolean): Status {
  if (overdue) return 'overdue';
  if (down === 0) return 'nobody down';
  return overlooked === 0 ? 'suspected' : 'awaited';
}

function findingFor(status: Status, { changed }: Memory, overdue: Overlooked | undefined, world: LiveWorld): Finding {
  switch (status) {
    case 'overdue': {
      const { observer = '', down = '', since = 0 } = overdue ?? {};
      const crash = changed[down];
      return {
        holds: false,
        events: crash === undefined ? [] : [crash.event],
        message: `${down} is down, and ${observer} had ${inMs(world.now - since, 0)} of silence without suspecting it.`,
      };
    }
    case 'suspected':
      return { holds: true, events: [], message: 'Everybody who is up suspects everybody who is down.' };
    case 'nobody down':
      return { holds: true, events: [], message: 'Nobody is down.' };
    default:
      return { holds: null, events: [], message: 'Awaited: somebody is down and not suspected by all yet.' };
  }
}
