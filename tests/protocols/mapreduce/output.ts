import { type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { outputIn } from '../../../src/protocols/mapreduce/story/outcome.ts';

/** The lines of all output files at the end of the run, sorted. */
export function linesOf(run: Simulation): readonly string[] {
  return outputIn(worldAt(run, run.reached))
    .pairs.map((pair) => pair.join(' '))
    .sort();
}
