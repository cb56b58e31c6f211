/** The usual kinds of measure. */

import type { Micros } from '../../model/scenario.ts';
import type { Cost, Measure } from '../protocol/work.ts';

export function countMeasure(id: string, name: string, value: number, cost?: Cost): Measure {
  return { id, name, value, unit: 'count', cost };
}

/** A count of things that should not happen. */
export function harmMeasure(id: string, name: string, value: number, cost?: Omit<Cost, 'kind'>): Measure {
  return countMeasure(id, name, value, { kind: 'harm', ...cost });
}

export function timeMeasure(id: string, name: string, value: Micros, cost?: Cost): Measure {
  return { id, name, value, unit: 'time', cost };
}
