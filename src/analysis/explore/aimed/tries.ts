/** Tries that watch their own run and aim faults at its events (docs/dev/adr/search.md). */

import type { Scenario } from '../../../core/model/scenario.ts';
import { advance, begin, rewind } from '../../../core/sim/engine/simulation.ts';
import { RandomSource } from '../../../core/sim/random-source.ts';
import { isAllowed } from '../space.ts';
import { firstHitIn, MAX_EVENTS, runUpTo } from '../target.ts';
import { InjectionPoints } from './injection-points.ts';
import { Nemesis } from './nemesis.ts';
import { type Aiming, planner } from './plan.ts';

/** Work between two looks at the run, and between keyframes. A fault takes the run back by about this much. */
const SLICE = 64;
/** A scenario in which little happens by itself counts as having this many injection points. */
const MIN_POINTS = 8;

/** For the number of a try, its scenario if that shows a target. Try 0 is the scenario as it is. */
export function aimedTries(aiming: Aiming): (number: number) => Scenario | undefined {
  const planOf = planner(aiming);
  const points = Math.max(weightOfPoints(aiming), MIN_POINTS);
  return (number) => {
    if (number === 0) return play(aiming, aiming.base, undefined);
    const random = new RandomSource(number);
    const plan = planOf(random);
    const scenario = play(aiming, plan.scenario, new Nemesis(aiming, plan, plan.pace / points, random));
    return scenario !== undefined && isAllowed(scenario, aiming.protocol) ? scenario : undefined;
  };
}

/** The injection points of the scenario's own run, each counted by its rarity. */
function weightOfPoints({ base, protocol }: Aiming): number {
  const run = runUpTo(base, protocol, MAX_EVENTS);
  const points = new InjectionPoints();
  let weight = 0;
  for (let id = 0; id < Math.min(run.trace.length, MAX_EVENTS); id += 1) {
    const point = points.read(run.trace, id);
    if (point !== undefined) weight += points.rarity(point);
  }
  return weight;
}

/**
 * Runs the scenario while the nemesis adds to it, until it shows a target. Where a slice ends must not matter, since the
 * work that code costs depends on what ran before. So a hit counts only when every event before it has had its chance.
 */
function play(aiming: Aiming, scenario: Scenario, nemesis: Nemesis | undefined): Scenario | undefined {
  const { protocol, targets, keepsMisses } = aiming;
  let run = begin(scenario, protocol, SLICE);
  let watched = -1;
  for (;;) {
    run = advance(run, scenario.duration, SLICE);
    const { trace } = run;
    const hitAt = firstHitIn(run, targets)?.at ?? Number.POSITIVE_INFINITY;
    const until = Math.min(run.reached, hitAt - 1);
    let changed: Scenario | undefined;
    for (let id = trace.countAt(watched), end = trace.countAt(until); id < end && !changed; id += 1) {
      if (id >= MAX_EVENTS) return undefined;
      changed = nemesis?.after(run, id);
      watched = trace.at(id);
    }
    if (changed !== undefined) [run] = rewind(run, changed);
    else if (Number.isFinite(hitAt)) return run.scenario;
    else if (run.status !== 'running') return keepsMisses ? run.scenario : undefined;
  }
}
