/** A process that reads its clock again and again, says between which two times it must be, and tells a neighbour. */
import { type ProcessId, type ProcessInput, type Reaction, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type DriftEvent, type Reading, send, step } from './messages.ts';
import type { DriftOptions } from './options.ts';

const MILLION = 1_000_000;

export interface DriftState extends Pick<ProcessInput<DriftOptions>, 'options' | 'rules'> {
  /** Whom it tells: the next one in the ring. */
  readonly next: ProcessId;
  /** What the monotonic clock read when the time of day was last known to be right. Survives a crash: the clock runs on. */
  readonly setAt: number;
  readonly readings: number;
  readonly last: Reading | undefined;
  /** How long the last message from its neighbour took, by their two clocks, µs. */
  readonly took: number | undefined;
}

export const driftProcess = reducer<DriftState, DriftEvent>({
  id: 'drift-skew',
  create: (input: ProcessInput<DriftOptions>) => {
    const { id, processes, options, rules, reading } = input;
    return {
      next: processes[(processes.indexOf(id) + 1) % processes.length] ?? id,
      options,
      setAt: reading.monotonic,
      readings: 0,
      last: undefined,
      took: undefined,
      rules,
    };
  },
  start: (state) => [state, [startTimer('interval', state.options.interval)]],
  on: { interval: readClock, Time: compare },
});

function readClock(state: DriftState, { reading }: DriftEvent): Reaction<DriftState> {
  const { wall, monotonic } = reading;
  const half = uncertainty(state, monotonic);
  const last = { wall, earliest: wall - half, latest: wall + half };
  return [
    { ...state, readings: state.readings + 1, last },
    [step('read', last), send(state.next, 'Time', { wall }), startTimer('interval', state.options.interval)],
  ];
}

/** It can only subtract one clock from the other: the delay and the difference of the two come out as one number. */
function compare(state: DriftState, event: Extract<DriftEvent, { type: 'Time' }>): Reaction<DriftState> {
  const { from, payload, reading } = event;
  const took = reading.wall - payload.wall;
  return [{ ...state, took }, [step('heard', { from, sent: payload.wall, took })]];
}

const rule = rulesOver(({ rules }: DriftState) => rules, {
  accuracy: ['time', 'the largest error of the clock when it was set', ({ options }) => options.accuracy],
  drift: ['time', 'the most that it can have drifted since then'],
});

export const errorOf = rule('error', {
  says: 'The error that it allows for grows with the time since the clock was set.',
  source: 'Kleppmann, chapter 8, Clock readings have a confidence interval',
  facts: ['accuracy', 'drift'],
  gives: 'time',
  is: 'accuracy + drift',
});

/**
 * Half the width of the interval, rounded up. A clock that runs at rate 1 + d shows M while M / (1 + d) passes, so that
 * its error is d / (1 + d) of what it shows: at most bound / (1 − bound), for a slow one.
 */
export function uncertainty(state: DriftState, monotonic: number): number {
  const { bound } = state.options;
  const drift = Math.ceil(((monotonic - state.setAt) * bound) / (MILLION - bound));
  // One more: a reading is cut off to whole µs.
  return Math.max(0, errorOf(state, { drift })) + 1;
}

/** How early or late the interval may run out on a clock that keeps its promise, µs. */
export function slackOf({ interval, bound }: DriftOptions): number {
  return 1 + Math.ceil((interval * bound) / MILLION);
}
