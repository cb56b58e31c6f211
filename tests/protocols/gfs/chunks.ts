import { type Simulation, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { slotsOf } from '../../../src/protocols/gfs/algorithm/chunk.ts';
import { chunkserver } from '../../../src/protocols/gfs/algorithm/chunkserver.ts';
import { statesIn } from '../../../src/protocols/toolkit.ts';

export function replicasOf(run: Simulation) {
  return statesIn(chunkserver, worldAt(run, run.reached));
}

/** Each replica's records at the end, with `_` for a hole. */
export function chunksOf(run: Simulation): string[] {
  return replicasOf(run).map(({ chunk }) =>
    slotsOf(chunk, 0)
      .map((slot) => slot?.text ?? '_')
      .join(' '),
  );
}
