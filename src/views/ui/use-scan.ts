/** Reads a figure's data off the trace, incrementally, as a task of the scheduler. */
import { useMemo } from 'react';
import { followScan, type Scan } from '../../core/model/trace/scan.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import { timeLeft } from '../../scheduling/scheduler.ts';
import { useTask } from '../../scheduling/use-task.ts';

/**
 * The result of `begin(...settings)` for the first `events`; until the scan has caught up, that of another moment of
 * the same run. Other settings, compared by identity, restart the scan.
 */
export function useScan<Settings extends readonly unknown[], Result>(
  trace: Trace,
  events: number,
  begin: (...settings: Settings) => Scan<Result>,
  ...settings: Settings
): Result {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a result for other lanes must not be shown
  const follow = useMemo(() => followScan(() => begin(...settings)), [begin, trace.lanes.join(), ...settings]);
  useTask([follow, trace, events], function* () {
    while (follow(trace, events, () => timeLeft() > 0).isBehind) yield;
  });
  return follow(trace, events, () => false).result;
}
