/** A fault of the whole network, or of a kind of message, is a thin bar above the lanes. */

import type { Fault } from '../../../core/model/scenario.ts';
import { hasBegun, hitsAllOfKind } from '../../../core/sim/staging/written.ts';
import { clipsOf } from './fault-clips.ts';

/** More bars at one time share these rows. */
const MAX_ROWS = 4;

export function isNetworkWide(fault: Fault): boolean {
  if (fault.kind === 'cut' || fault.kind === 'degrade') return fault.from === '*' && fault.to === '*';
  return fault.kind === 'hold' || hitsAllOfKind(fault);
}

/** The row of each bar, from 0. Bars that overlap in time have different rows. */
export function barRows(faults: readonly Fault[]): ReadonlyMap<Fault, number> {
  const bars = faults.filter((fault) => isNetworkWide(fault) && hasBegun(fault));
  return new Map(clipsOf(bars, Infinity).map(({ fault, row }) => [fault, row % MAX_ROWS]));
}
