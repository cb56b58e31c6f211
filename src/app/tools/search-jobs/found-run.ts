import type { Pieces } from '../../../core/base/pieces.ts';
import { begin, type Simulation } from '../../../core/sim/engine/simulation.ts';
import { toEnd } from '../../../store/advance.ts';
import { parseSubject } from '../../document/catalog/read-subject.ts';

/** Computes the run that a worker has sent as text. */
export function* foundRun(text: string): Pieces<Simulation | undefined> {
  const read = parseSubject(text);
  return read.ok ? yield* toEnd(begin(read.value.scenario, read.value.protocol)) : undefined;
}
