import type { Pieces } from '../../../core/base/pieces.ts';
import { parseText } from '../../../core/scenario/text/text.ts';
import { begin, type Simulation } from '../../../core/sim/engine/simulation.ts';
import { loaded, protocolOf } from '../../../protocols/loading.ts';
import { toEnd } from '../../../store/advance.ts';

/** Computes the run that a worker has sent as text. */
export function* foundRun(text: string): Pieces<Simulation | undefined> {
  const parsed = parseText(text, loaded);
  const protocol = parsed.ok ? protocolOf(parsed.value) : undefined;
  return parsed.ok && protocol !== undefined ? yield* toEnd(begin(parsed.value, protocol)) : undefined;
}
