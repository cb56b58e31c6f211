/**
 * Whether the world has kept its side: a timeout can only be right where delays and pauses have a bound.
 * Read from the trace, not from the scenario, so that a run counts by what happened in it.
 */
import type { Address, EventId, Micros, ProcessId, TraceEvent, TrueTime } from '../../toolkit.ts';
import { PersistentMap, PersistentVector } from '../../toolkit.ts';

/** One way between two processes, as addresses name it: `S1-S2`. */
type Link = string;

/** What is known of one link's messages: as little as can be, for each keyframe keeps it. */
interface Traffic {
  /** When each was sent, by its number from 1; undefined: it has ended out of turn. Where links are cut or slow, thousands are under way. */
  readonly times: PersistentVector<TrueTime | undefined>;
  /** How many of the first have all ended. */
  readonly ended: number;
  /** What took how long and ended when. One that a later one outlasts says nothing more, so they are few. */
  readonly trouble: readonly { readonly at: TrueTime; readonly took: Micros }[];
}

const QUIET: Traffic = { times: PersistentVector.empty(), ended: 0, trouble: [] };

export interface Premises {
  readonly links: PersistentMap<Traffic>;
  /** When a process last started, stopped or stood still. */
  readonly interrupted: Readonly<Record<ProcessId, TrueTime>>;
  /** Clocks that have run at another rate than true time. */
  readonly drifted: readonly ProcessId[];
  /** The last fault, and the last timer that a fault let run out. */
  readonly fault: EventId;
  readonly triggered: EventId;
}

export const noPremises: Premises = {
  links: PersistentMap.empty(),
  interrupted: {},
  drifted: [],
  fault: -1,
  triggered: -1,
};

/** Kinds of event that `premisesAfter` must see. */
export const PREMISE_KINDS = [
  'send',
  'receive',
  'lost',
  'crash',
  'restart',
  'pause',
  'resume',
  'clock',
  'timer',
  'fault',
] as const;

/** Longest that the past is looked back at, µs. */
const MEMORY = 600_000_000;

export function premisesAfter(premises: Premises, event: TraceEvent): Premises {
  switch (event.kind) {
    case 'send': {
      const [link] = linkAndNumber(event.message);
      const { times, ended, trouble } = premises.links.get(link) ?? QUIET;
      return { ...premises, links: premises.links.set(link, { times: times.push(event.at), ended, trouble }) };
    }
    case 'receive':
    case 'lost': {
      const [link, number] = linkAndNumber(event.message);
      const before = premises.links.get(link) ?? QUIET;
      const sentAt = number > before.ended ? before.times.get(number - 1) : undefined;
      // Another copy of one that has ended.
      if (sentAt === undefined) return premises;
      const took = event.kind === 'lost' ? MEMORY : event.at - sentAt;
      const trouble = before.trouble.filter((earlier) => earlier.took > took).concat({ at: event.at, took });
      return { ...premises, links: premises.links.set(link, withoutOne(before, number, trouble)) };
    }
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return event.process === undefined
        ? premises
        : { ...premises, interrupted: { ...premises.interrupted, [event.process]: event.at } };
    case 'clock':
      return event.process === undefined || event.drift === 0
        ? premises
        : { ...premises, drifted: [...new Set([...premises.drifted, event.process])] };
    case 'fault':
      return { ...premises, fault: event.id };
    case 'timer':
      return event.cause !== undefined && event.cause === premises.fault
        ? { ...premises, triggered: event.id }
        : premises;
    default:
      return premises;
  }
}

function linkAndNumber(message: Address): readonly [Link, number: number] {
  const point = message.lastIndexOf('.');
  return [message.slice(0, point), Number(message.slice(point + 1))];
}

function withoutOne({ times, ended }: Traffic, number: number, trouble: Traffic['trouble']): Traffic {
  if (number > ended + 1) return { times: times.set(number - 1, undefined), ended, trouble };
  // Most end in turn, and for those nothing is copied.
  let first = number;
  while (first < times.length && times.get(first) === undefined) first += 1;
  return { times, ended: first, trouble };
}

/** Between the two: every message of the last `back` µs took less than `bound`, both ran on, and their clocks are right. */
export function keptBetween(
  { links, interrupted, drifted }: Premises,
  [a, b]: readonly [ProcessId, ProcessId],
  now: TrueTime,
  bound: Micros,
  back: Micros,
): boolean {
  const stopped = [a, b].some(
    (process) => now - (interrupted[process] ?? -MEMORY) <= back || drifted.includes(process),
  );
  if (stopped) return false;
  return [`${a}-${b}`, `${b}-${a}`].every((link) => {
    const { times, ended, trouble } = links.get(link) ?? QUIET;
    const slow = trouble.some(({ at, took }) => took >= bound && now - at <= back);
    const oldest = times.get(ended);
    return !slow && (oldest === undefined || now - oldest < bound);
  });
}
