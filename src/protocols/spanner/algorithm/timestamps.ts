/** TrueTime (Spanner §3). Timestamps are whole milliseconds, so that a reader can compare them at a glance. */
import { capped, type Micros, MS, rulesOver, type WithReading } from '../../toolkit.ts';
import { intervalAt } from '../../truetime/shared.ts';
import type { Settings } from './options.ts';

export const rule = rulesOver(({ rules }: Settings) => rules, {
  earliest: ['number', 'its clock minus ε'],
  latest: ['number', 'its clock plus ε'],
  audit: ['number', 'the audit’s timestamp'],
  safe: ['number', 'the leader’s safe time'],
  newest: ['number', 'the timestamp of the newest version'],
  prepared: ['number', 'the other group’s prepare timestamp'],
  arrival: ['number', 'its clock plus ε when the new balance arrived'],
  commit: ['number', 'the commit timestamp'],
  began: ['time', 'when the waiting transfer began'],
  holderBegan: ['time', 'when the lock’s holder began'],
  winsTie: ['condition', 'the waiting client’s name comes first'],
});

/** Keeps the timestamps of a changed rule within exact arithmetic. */
const MAX_TIMESTAMP = 1e12;

export function bounded(timestamp: number): number {
  return capped(timestamp, MAX_TIMESTAMP);
}

/** TT.now().earliest, rounded up, so that it is above a timestamp exactly if that is past. */
export function earliest({ options }: Settings, { reading }: WithReading): number {
  return Math.ceil(intervalAt(reading.wall, options.epsilon).earliest / MS);
}

/** TT.now().latest, rounded up. */
export function latest({ options }: Settings, { reading }: WithReading): number {
  return Math.floor((intervalAt(reading.wall, options.epsilon).latest + MS - 1) / MS);
}

/** The local time until TT.after(timestamp) is true, or 0 if it is. */
export function untilPast(timestamp: number, { options }: Settings, { reading }: WithReading): Micros {
  return Math.max(0, timestamp * MS + 1 - intervalAt(reading.wall, options.epsilon).earliest);
}
