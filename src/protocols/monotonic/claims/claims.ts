/** What a measured duration must never be, and what a jump of the clock makes of one. */
import { inMs } from '../../../core/base/words.ts';
import { broken, type Claim, type EventId, situationAt, stateOf } from '../../../core/sim/define.ts';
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
