/**
 * Local clocks in integer arithmetic. A clock reads `offset + (1 + drift) × true time`. Timers use the monotonic
 * reading, so drift affects them but a jump of the offset does not.
 */
import type { Micros, TrueTime } from '../../model/scenario.ts';

const MILLION = 1_000_000;

export interface Clock {
  /** How far the reading is ahead of `(1 + drift) × true time`, µs. */
  readonly offset: Micros;
  /** Parts per million gained; above −1,000,000. */
  readonly drift: number;
  /** The offset without jumps. Timers use it. */
  readonly monotonicOffset: Micros;
}

export const TRUE_CLOCK: Clock = { offset: 0, drift: 0, monotonicOffset: 0 };

/** The time-of-day reading at true time `at`, µs. */
export function reading(clock: Clock, at: TrueTime): number {
  return clock.offset + at + gained(clock.drift, at);
}

export function monotonicReading(clock: Clock, at: TrueTime): number {
  return clock.monotonicOffset + at + gained(clock.drift, at);
}

export function skewed(clock: Clock, by: Micros): Clock {
  return { ...clock, offset: clock.offset + by };
}

/** Changes the rate at `at` and keeps the reading continuous. */
export function drifting(clock: Clock, drift: number, at: TrueTime): Clock {
  const correction = gained(clock.drift, at) - gained(drift, at);
  return { offset: clock.offset + correction, drift, monotonicOffset: clock.monotonicOffset + correction };
}

/** The first true time at which the monotonic reading has reached `deadline`. */
export function trueTimeOf(clock: Clock, deadline: number): TrueTime {
  const elapsed = deadline - clock.monotonicOffset;
  return clock.drift === 0 ? elapsed : Math.ceil((elapsed * MILLION) / (MILLION + clock.drift));
}

function gained(drift: number, at: TrueTime): Micros {
  return drift === 0 ? 0 : Math.floor((at * drift) / MILLION);
}
