import { printText } from '../core/scenario/text/print.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';

/** A run's identity over its edits. Each lineage is saved in its own record, so one run never overwrites another. */
export type Lineage = { readonly kind: 'lineage' };

export function newLineage(): Lineage {
  return { kind: 'lineage' };
}

type Run = Pick<Simulation, 'scenario' | 'protocol'>;

/** A text that drops fewer lines is an edit, however short the scenario is. */
const MIN_LOST_LINES = 3;

/** Tells a pasted scenario from an edit: it has another protocol, a new title and more, or few of the old lines. */
export function isAnotherRun(before: Run, after: Run): boolean {
  if (before.protocol.id !== after.protocol.id) return true;
  const old = linesWithoutTitle(before);
  const kept = new Set(linesWithoutTitle(after));
  const lost = old.filter((line) => !kept.has(line)).length;
  return before.scenario.title === after.scenario.title ? lost >= Math.max(MIN_LOST_LINES, old.length / 2) : lost > 0;
}

function linesWithoutTitle({ scenario, protocol }: Run): readonly string[] {
  return printText({ ...scenario, title: '' }, protocol).split('\n');
}
