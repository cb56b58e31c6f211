import { printText } from '../core/scenario/text/print.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';

/** A run's identity over its edits. Each lineage is saved in its own record, so one run never overwrites another. */
export interface Lineage {
  /** For a copy: the lineage from which the first copy was made, and the title that this one was given. */
  readonly copy?: { readonly of: Lineage; readonly title?: string | undefined } | undefined;
}

export function newLineage(copy?: Lineage['copy']): Lineage {
  return { copy };
}

/** A copy has a record of its own, but the step into it is an edit like any other. */
export function rootOf(lineage: Lineage): Lineage {
  return lineage.copy?.of ?? lineage;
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
