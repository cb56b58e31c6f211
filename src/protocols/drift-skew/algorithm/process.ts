/** A process that reads its clock again and again, says between which two times it must be, and tells a neighbour. */
import { type ProcessId, type ProcessInput, type Reaction, reducer, startTimer } from '../../../core/sim/define.ts';
import { type DriftEvent, type Reading, send, step } from './messages.ts';
import type { DriftOptions } from './options.ts';

const MILLION = 1_000_000;

export interface DriftState {
  /** Whom it tells: the next one in the ring. */
  readonly next: ProcessId;
  readonly options: DriftOptions;
  /** What the monotonic clock read when the time of day was last known to be right. Survives a crash: the clock runs on. */
  readonly setAt: number;
  readonly readings: number;
  readonly last: Reading | undefined;
  /** How long the last message from its neighbour took, by their two clocks, µs. */
  readonly took: number | undefined;
  readonly ignoresDrift: boolean;
}

export const driftProcess = reducer<DriftState, DriftEvent>({
  id: 'drift-skew',
  create: (input: ProcessInput<DriftOptions>) => {
    const { id, processes, options, flaws, reading } = input;
    return {
      next: processes[(processes.indexOf(id) + 1) % processes.length] ?? id,
      options,
      setAt: reading.monotonic,
      readings: 0,
      last: undefined,
      took: undefined,
      ignoresDrift: flaws.includes('ignore-drift'),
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

/**
 * Half the width of the interval, rounded up. A clock that runs at rate 1 + d shows M while M / (1 + d) passes, so that
 * its error is d / (1 + d) of what it shows: at most bound / (1 − bound), for a slow one.
 */
export function uncertainty({ options, setAt, ignoresDrift }: DriftState, monotonic: number): number {
  const { accuracy, bound } = options;
  const drifted = ignoresDrift ? 0 : Math.ceil(((monotonic - setAt) * bound) / (MILLION - bound));
  // One more: a reading is cut off to whole µs.
  return accuracy + drifted + 1;
}

/** How early or late the interval may run out on a clock that keeps its promise, µs. */
export function slackOf({ interval, bound }: DriftOptions): number {
  return 1 + Math.ceil((interval * bound) / MILLION);
}
