/** A fault map as plain data, as far as it is known. */

import type { MapPlan, Target } from './map-plan.ts';
import type { MapPlace } from './places.ts';
import { COARSE_SAMPLES, type Sample } from './sample-places.ts';

export type MapSample = Sample<MapPlace>;

export interface MapRow {
  readonly target: Target;
  readonly samples: readonly MapSample[];
  readonly isDone: boolean;
}

export interface FaultMap extends MapPlan {
  readonly rows: readonly MapRow[];
}

export function isFinished({ rows }: FaultMap): boolean {
  return rows.every(({ isDone }) => isDone);
}

export function isCoarselyKnown({ rows }: FaultMap): boolean {
  return rows.every(({ isDone, samples }) => isDone || samples.length >= COARSE_SAMPLES);
}

export function runsOf({ rows }: FaultMap): number {
  return rows.flatMap(({ samples }) => samples).filter(({ cost, severity }) => cost > 0 && severity !== 'unknown')
    .length;
}
