/** Perfetto drops a slice that begins inside another one of its thread and ends after it. */

import type { Simulation } from '../../src/core/sim/engine/simulation.ts';
import { toPerfetto } from '../../src/interop/exports/to-perfetto.ts';

export function slicesOf({ trace, protocol, scenario }: Simulation) {
  const { traceEvents } = JSON.parse([...toPerfetto(trace, protocol, '', scenario.duration)].join(''));
  const entries: { ph: string; tid: number; ts: number; dur: number; name: string; cat: string }[] = traceEvents;
  return entries.filter(({ ph }) => ph === 'X');
}

/** Slices that begin together are taken in the order of the file. */
export function crossingSlices(run: Simulation): readonly string[] {
  const open = new Map<number, number[]>();
  return slicesOf(run)
    .sort((a, b) => a.ts - b.ts)
    .flatMap(({ tid, ts, dur, name }) => {
      const ends = (open.get(tid) ?? []).filter((end) => end > ts);
      open.set(tid, [...ends, ts + dur]);
      return ts + dur > (ends.at(-1) ?? Infinity) ? [`${name} at ${ts}`] : [];
    });
}
