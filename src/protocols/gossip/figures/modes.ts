/** One scenario in each mode: the same nodes, faults and random choices. */

import { advance, begin, type ProtocolDefinition, type Scenario, scanned } from '../../toolkit.ts';
import { intervalOf, options } from '../algorithm/options.ts';
import { type Spread, scanSpread } from './spread.ts';

/** Keeps the three runs within a frame or two. It is enough for 40 rounds of 16 nodes. */
const MAX_EVENTS = 3000;

export interface ModeSpread {
  readonly mode: string;
  readonly spread: Spread;
}

export function spreadByMode(scenario: Scenario, protocol: ProtocolDefinition): readonly ModeSpread[] {
  const nodes = scenario.processes.length;
  return options.mode.choices.map((mode) => {
    const start = begin({ ...scenario, options: { ...scenario.options, mode } }, protocol);
    const { trace, reached } = advance(start, scenario.duration, MAX_EVENTS);
    const spread = scanned(scanSpread(intervalOf(scenario), nodes), trace);
    // A round that was cut short has no totals.
    return { mode, spread: spread.slice(0, Math.floor(reached / intervalOf(scenario)) + 1) };
  });
}
