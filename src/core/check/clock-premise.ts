/** Wraps safety claims that assume bounded clock drift, such as those of leases. */
import type { LiveWorld, Monitor } from '../sim/protocol/claims.ts';

interface Memory<Inner> {
  readonly inner: Inner;
  /** Permanent, because the effects of the drift can show later. */
  readonly excused: boolean;
}

/** The claim becomes undecided once `apart` reports that the clocks drift too far apart. */
export function whileClocksAgree<Inner>(
  monitor: Omit<Monitor<Inner>, 'afterStep' | 'inapplicable' | 'judgeInitial'>,
  apart: (world: LiveWorld) => boolean,
  message: string,
): Monitor<Memory<Inner>> {
  const { conclude } = monitor;
  return {
    ...monitor,
    on: [...new Set([...monitor.on, 'clock'])],
    start: { inner: monitor.start, excused: false },
    observe(memory, world, event) {
      if (memory.excused) return [memory, undefined];
      if (event.kind === 'clock' && apart(world)) {
        // A check that was put off until the end may find a violation from before the drift.
        const earlier = conclude?.(memory.inner, world);
        return [
          { ...memory, excused: true },
          earlier?.holds === false ? earlier : { holds: null, events: [event.id], message },
        ];
      }
      if (!monitor.on.includes(event.kind === 'step' ? event.name : event.kind)) return [memory, undefined];
      const [inner, finding] = monitor.observe(memory.inner, world, event);
      return [inner === memory.inner ? memory : { inner, excused: false }, finding];
    },
    conclude: (memory, world) => (memory.excused ? undefined : conclude?.(memory.inner, world)),
  };
}

/** The rate of a process's clock; 1,000,000 is true time. */
export function rateOf(world: LiveWorld, process: string): number {
  return 1_000_000 + world.driftOf(process);
}

/** Whether the slowest of `slow` lags the fastest of `fast` by more than `assumedPpm`. Takes rates from `rateOf`. */
export function lagsTooFar(slow: readonly number[], fast: readonly number[], assumedPpm: number): boolean {
  return Math.min(...slow) * 1_000_000 < Math.max(...fast) * (1_000_000 - assumedPpm);
}
