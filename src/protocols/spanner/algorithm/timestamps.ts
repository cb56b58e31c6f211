/** TrueTime (Spanner §3). Timestamps are whole milliseconds, so that a reader can compare them at a glance. */
import { type Micros, MS, type WithReading } from '../../../core/sim/define.ts';
import { intervalAt } from '../../truetime/shared.ts';
import type { Settings } from './options.ts';

/** TT.now().latest, rounded up. */
export function latest({ options }: Settings, { reading }: WithReading): number {
  return Math.floor((intervalAt(reading.wall, options.epsilon).latest + MS - 1) / MS);
}

/** The local time until TT.after(timestamp) is true, or 0 if it is. */
export function untilPast(timestamp: number, { options }: Settings, { reading }: WithReading): Micros {
  return Math.max(0, timestamp * MS + 1 - intervalAt(reading.wall, options.epsilon).earliest);
}
