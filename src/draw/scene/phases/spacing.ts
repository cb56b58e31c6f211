/** Spaces the stops of one band: each is right of the one before it on its lane, and of the sends that it receives. */
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Stop } from './bands.ts';

export interface Place {
  readonly x: number;
  /** The room for its badges and tally. */
  readonly left: number;
  readonly right: number;
}

export interface Spacing {
  readonly places: ReadonlyMap<Stop, Place>;
  readonly width: number;
}

/** All lengths are in ems. */
const MARGIN = 0.5;
const GAPS = { send: 1.1, arrival: 0.8, loss: 1.1, step: 0.5, status: 1.4 };
/** An arrival after a send or a badge must not look like its cause. */
const LATE_GAP = 1.8;
/** A badge keeps clear of the arrow that leaves or arrives before it. */
const CLEARANCE = { send: 1.2, arrival: 0.2, loss: 0, step: 0, status: 0 };

/** `way`: the least width of an arrow. */
export function spaceStops(stops: readonly Stop[], widthOf: (stop: Stop) => number, way: number): Spacing {
  const places = new Map<Stop, Place>();
  const ends = new Map<ProcessId, { readonly x: number; readonly isBusy: boolean }>();
  let latest = GAPS.status;
  let width = 0;
  for (const stop of stops) {
    const { kind, process, sources } = stop;
    const end = ends.get(process);
    const x = Math.max(
      end ? end.x + (end.isBusy && kind === 'arrival' ? LATE_GAP : GAPS[kind]) : MARGIN,
      ...sources.map((source) => (places.get(source)?.x ?? -way) + way),
      // No arrow ties a crash to the other lanes, so it follows all that has happened on them.
      kind === 'status' ? latest : 0,
    );
    const own = kind === 'status' ? 1 : widthOf(stop);
    const left = own > 0 ? x + CLEARANCE[kind] : x;
    places.set(stop, { x, left, right: left + own });
    ends.set(process, { x: left + own, isBusy: own > 0 || kind === 'send' });
    if (kind !== 'status') latest = Math.max(latest, x + (kind === 'send' ? 0.7 * way : GAPS.status));
    width = Math.max(width, left + own, kind === 'send' ? x + way : 0);
  }
  return { places, width: width + MARGIN };
}
