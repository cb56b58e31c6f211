/** What the tests of failure detectors ask a run. */
import type { Simulation } from '../../../src/core/sim/engine/simulation.ts';

export interface Opinion {
  readonly who: string;
  readonly verb: string;
  readonly whom: string;
  /** Seconds. */
  readonly at: number;
}

/** Who suspected or trusted whom, in order. */
export function opinions({ trace }: Simulation): Opinion[] {
  return Array.from({ length: trace.length }, (_, id) => trace.event(id)).flatMap((event) =>
    event.kind === 'step' && (event.name === 'suspect' || event.name === 'trust')
      ? [{ who: event.process ?? '', verb: event.name, whom: String(event.detail.process), at: event.at / 1e6 }]
      : [],
  );
}
