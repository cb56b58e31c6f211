import * as strings from '#strings/guess.ts';
import { changeStopsWork } from '#strings/inspector.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Outcome } from '../../../story/outcome/outcome.ts';

export const RESULT_WORDS: Readonly<Record<Outcome['result'], string>> = {
  fine: strings.fine,
  allowed: strings.allowed,
  broken: strings.broken,
  open: strings.open,
};

/** An outcome's colour in a few words. A run can be red without a broken claim, if a changed rule stops its work. */
export function resultWords({ verdicts }: Simulation, result: Outcome['result']): string {
  const isStalled = result === 'broken' && verdicts.every(({ holds }) => holds !== false);
  return isStalled ? changeStopsWork : RESULT_WORDS[result];
}
