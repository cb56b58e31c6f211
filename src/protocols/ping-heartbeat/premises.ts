/**
 * Whether the world has kept its side: a timeout can only be right where delays and pauses have a bound.
 * Read from the trace, not from the scenario, so that a run counts by what happened in it.
 */
import { PersistentMap } from '../../base/persistent-map.ts';
import { PersistentVector } from '../../base/persistent-vector.ts';
import type { Address, EventId, Micros, ProcessId, TraceEvent, TrueTime } from '../../sim/define.ts';

/** One way between two processes, as addresses name it: `S1-S2`. */
type Link = string;

/** The messages of one link by their numbers, which are counted from 1. */
interface Sent {
  /** When each was sent; undefined: it has ended. */
  readonly times: PersistentVector<TrueTime | undefined>;
  /** How many of the first have all ended. */
  readonly ended: number;
}

const NONE_SENT: Sent = { times: PersistentVector.empty(), ended: 0 };

export interface Premises {
  /** Where links are cut or slow, thousands are under way. */
  readonly sent: PersistentMap<Sent>;
  /** By link: what took how long and ended when. One that a later one outlasts says nothing more, so they are few. */
  readonly trouble: PersistentMap<readonly { readonly at: TrueTime; readonly took: Micros }[]>;
  /** When a process last started, stopped or stood still. */
  readonly interrupted: Readonly<Record<ProcessId, TrueTime>>;
  /** Clocks that have run at another rate than true time. */
  readonly drifted: readonly ProcessId[];
  /** The last fault, and the last timer that a fault let run out. */
  readonly fault: EventId;
  readonly triggered: EventId;
}

export const noPremises: Premises = {
  sent: PersistentMap.empty(),
  trouble: PersistentMap.empty(),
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
      const { times, ended } = premises.sent.get(link) ?? NONE_SENT;
      return { ...premises, sent: premises.sent.set(link, { times: times.push(event.at), ended }) };
    }
    case 'receive':
    case 'lost': {
      const [link, number] = linkAndNumber(event.message);
      const before = premises.sent.get(link) ?? NONE_SENT;
      const sentAt = before.times.get(number - 1);
      // Another copy of one that has ended.
      if (sentAt === undefined) return premises;
      const took = event.kind === 'lost' ? MEMORY : event.at - sentAt;
      const slower = (premises.trouble.get(link) ?? []).filter((earlier) => earlier.took > took);
      return {
        ...premises,
        sent: premises.sent.set(link, withoutOne(before, number)),
        trouble: premises.trouble.set(link, [...slower, { at: event.at, took }]),
      };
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

function withoutOne({ times, ended }: Sent, number: number): Sent {
  const left = times.set(number - 1, undefined);
  let first = ended;
  while (first < left.length && left.get(first) === undefined) first += 1;
  return { times: left, ended: first };
}

/** Between the two: every message of the last `back` µs took less than `bound`, both ran on, and their clocks are right. */
export function keptBetween(
  { sent, trouble, interrupted, drifted }: Premises,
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
    const slow = trouble.get(link)?.some(({ at, took }) => took >= bound && now - at <= back) === true;
    const { times, ended } = sent.get(link) ?? NONE_SENT;
    const oldest = times.get(ended);
    return !slow && (oldest === undefined || now - oldest < bound);
  });
}
