/** A run's identity over its edits. Each lineage is saved in its own record, so one run never overwrites another. */
export type Lineage = symbol;

export function newLineage(): Lineage {
  return Symbol('lineage');
}
