/** What an interval around a reading promises, and what timers do on a clock that runs wrong. */
import type { Claim, EventId, ProcessId, Situation, Step } from '../../toolkit.ts';
import { broken, inMs, stateOf } from '../../toolkit.ts';
import { detailOf, type Reading, type steps } from '../algorithm/messages.ts';
import { driftProcess, slackOf } from '../algorithm/process.ts';

/**
 * By process: how often the rate of its clock changed; null once it has broken its promise, for then nothing is claimed
 * about it any more. A clock counts whole µs, and each change of its rate can cut off one.
 */
type Changes = Readonly<Record<ProcessId, number | null>>;

export const withinBand: Claim<Changes> = {
  id: 'within-band',
  claim:
    'True time is always within the error that a process allows for, if its clock drifts by at most the bound and nobody sets it.',
  source: 'Kleppmann, chapter 8, Clock readings have a confidence interval',
  on: ['clock', 'read'],
  start: {},
  observe(changes, world, event) {
    const { process } = event;
    const before = process === undefined ? null : (changes[process] ?? (Object.hasOwn(changes, process) ? null : 0));
    if (process === undefined || before === null) return [changes, undefined];
    if (event.kind === 'clock') {
      const isAccurate = event.at === 0 && Math.abs(event.offset) <= Number(world.option('accuracy'));
      const promised =
        (event.reason !== 'skew' || isAccurate) && Math.abs(event.drift) <= Number(world.option('bound'));
      return [{ ...changes, [process]: promised ? before + 1 : null }, undefined];
    }
    const reading = detailOf('read', event);
    if (reading === undefined || !misses(reading, event.at, before)) return [changes, undefined];
    const message = `${process} computes a time between ${inMs(reading.earliest, 3)} and ${inMs(reading.latest, 3)}; true time is ${inMs(event.at, 3)}.`;
    return [changes, broken([event.id], message)];
  },
  inapplicable: (changes) =>
    Object.values(changes).includes(null) ? 'a clock was set, or drifts by more than the bound.' : undefined,
};

export function misses({ earliest, latest }: Reading, at: number, slack = 0): boolean {
  return at < earliest - slack || at > latest + slack;
}

/** By process: whether its last interval missed true time. */
type Missing = Readonly<Record<ProcessId, boolean>>;

/** Told once when it begins: the process itself has no way to notice. */
export const surelyWrong: Situation<Missing, Step<typeof steps, 'read'>> = {
  id: 'surely-wrong',
  title: 'A clock is more wrong than its process allows for',
  on: ['read'],
  start: {},
  observe(missing, _world, step) {
    const { process, detail: reading } = step;
    const now = misses(reading, step.at);
    const before = missing[process] ?? false;
    if (now === before) return [missing, undefined];
    return [{ ...missing, [process]: now }, now ? [step.id] : undefined];
  },
};

/** By process: the reading before. */
type Before = Readonly<Record<ProcessId, { readonly at: number; readonly event: EventId }>>;

function timerSituation(
  id: string,
  title: string,
  isOff: (gained: number, slack: number) => boolean,
): Situation<Before> {
  return {
    id,
    title,
    on: ['read', 'crash'],
    start: {},
    observe(before, world, event) {
      const { process } = event;
      if (process === undefined) return [before, undefined];
      const { [process]: last, ...others } = before;
      if (event.kind === 'crash') return [others, undefined];
      const options = stateOf(driftProcess, world.snapshotOf(process))?.options;
      const off =
        last !== undefined && options !== undefined && isOff(event.at - last.at - options.interval, slackOf(options));
      const next = { ...others, [process]: { at: event.at, event: event.id } };
      return [next, off && last !== undefined ? [last.event, event.id] : undefined];
    },
  };
}

export const earlyTimer = timerSituation(
  'early-timer',
  'A timer runs out earlier than the bound allows',
  (gained, slack) => gained < -slack,
);
export const lateTimer = timerSituation(
  'late-timer',
  'A timer runs out later than the bound allows',
  (gained, slack) => gained > slack,
);

/** By the two clocks the message arrived before it was sent. */
export const fromTheFuture: Situation<null, Step<typeof steps, 'heard'>> = {
  id: 'from-the-future',
  title: 'A message from the future',
  on: ['heard'],
  start: null,
  observe(_, _world, step) {
    const { took } = step.detail;
    return [null, took < 0 ? [...(step.cause === undefined ? [] : [step.cause]), step.id] : undefined];
  },
};
