/** What a measured duration must never be, and what a jump of the clock makes of one. */
import { broken, type Claim, type EventId, inMs, situationAt, stateOf, type TrueTime } from '../../toolkit.ts';
import { detailOf, steps } from '../algorithm/messages.ts';
import { measureProcess } from '../algorithm/process.ts';

/** The last jump of each process's clock, to point at. */
type Jumps = Readonly<Record<string, EventId>>;

export const neverNegative: Claim<Jumps> = {
  id: 'never-negative',
  claim: 'No duration that a process measures is negative.',
  source: 'Kleppmann, chapter 8, Monotonic versus time-of-day clocks',
  on: ['clock', 'measured'],
  start: {},
  observe(jumps, _world, event) {
    const { process = '' } = event;
    if (event.kind === 'clock') return [{ ...jumps, [process]: event.id }, undefined];
    const duration = detailOf('measured', event)?.duration ?? 0;
    if (duration >= 0) return [jumps, undefined];
    const jump = jumps[process];
    const message = `${process} measures that a job took ${inMs(duration, 3)}.`;
    return [jumps, broken([...(jump === undefined ? [] : [jump]), event.id], message)];
  },
  inapplicable: (_, { hasSeen }) =>
    hasSeen('backwards')
      ? 'the negative duration comes from the time of day, and the process does not measure with that. It uses its monotonic clock.'
      : undefined,
};

/** Readings are whole µs. */
const ROUNDING = 4;

/** Memory: by worker, when it asked for the time; undefined if its clock or the server's has been changed since. */
export const errorBound: Claim<Readonly<Record<string, TrueTime | undefined>>> = {
  id: 'error-bound',
  claim:
    'A corrected clock is within half the round trip of the server’s (plus drift), if neither is set during the exchange.',
  source: 'Cristian 1989',
  on: ['send', 'clock', 'adjust'],
  start: {},
  observe(asked, world, event) {
    const { process = '', at } = event;
    const [server = ''] = world.processes;
    if (event.kind === 'send') return [process === server ? asked : { ...asked, [process]: at }, undefined];
    if (event.kind === 'clock') return [process === server ? {} : { ...asked, [process]: undefined }, undefined];
    const since = asked[process];
    if (since === undefined) return [asked, undefined];
    const trip = at - since;
    const error = Number(event.clock) + (detailOf('adjust', event)?.by ?? 0) - world.clockOf(server);
    const drifted = (trip * (Math.abs(world.driftOf(process)) + Math.abs(world.driftOf(server)))) / 1_000_000;
    if (Math.abs(error) <= trip / 2 + drifted + ROUNDING) return [asked, undefined];
    const message = `After its correction, ${process} is ${inMs(Math.abs(error))} ${error < 0 ? 'behind' : 'ahead of'} ${server}: more than half the round trip of ${inMs(trip)}.`;
    return [asked, broken([event.id], message)];
  },
};

/** The clock that nobody sets says that the job was in time, the time of day that it was not: whoever uses that gives up. */
export const falseTimeout = situationAt(steps, 'measured', {
  id: 'false-timeout',
  title: 'The time of day shows a timeout that did not happen',
  when: ({ wall, monotonic }, { process }, world) => {
    const limit = stateOf(measureProcess, world.snapshotOf(process))?.options.limit ?? 0;
    return wall > limit && monotonic <= limit;
  },
});

export const backwards = situationAt(steps, 'measured', {
  id: 'backwards',
  title: 'The time of day shows a negative duration',
  when: ({ wall }) => wall < 0,
});
