/** The path of an effect, which is computed only when somebody asks to see it. */

import type { Pieces } from '../../core/base/pieces.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { compareRuns } from '../effects/compare-runs.ts';
import { isNeutral } from '../effects/compare-work.ts';
import { shortened } from '../moments/moment.ts';
import { type Path, pathBetween } from '../path/path.ts';
import { type Effect, otherRun } from './effect.ts';
import { tellOtherLine, tellOtherMessage } from './other-lines.ts';
import { tellResult } from './tell-result.ts';

export interface EffectPath extends Effect, Path {
  /** The end of the path. */
  readonly result: string;
}

export function* withPath(run: Simulation, effect: Effect): Pieces<EffectPath> {
  const { hasPath, before, faults } = effect;
  const other = hasPath ? yield* otherRun(run, before) : undefined;
  if (other === undefined) return { ...effect, path: [], steps: [], result: '' };
  const comparison = yield* compareRuns(run, other);
  const change = comparison.changes.find(isNeutral);
  // That a fault shortens a wait is chance, and the way to it says little about the fault.
  const isChance = change?.kind === 'faster' && faults.length > 0 && effect.nuance !== 'faster';
  const evidence = (comparison.finding ?? (isChance ? undefined : change))?.evidence;
  const { path, steps } = yield* pathBetween(run, other, faults, evidence);
  const text = faults.length > 0 && (tellOtherLine(run, other, faults) ?? tellOtherMessage(run, other, faults));
  return {
    ...effect,
    path,
    steps: text ? [...steps, { text }] : steps,
    result: shortened(String(tellResult(comparison))),
  };
}
