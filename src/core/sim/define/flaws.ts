/** Declares flaws: protocol rules that a scenario can disable. */
import type { Flaw } from '../protocol/syntax.ts';

/** `exposedBy` defaults to the gallery run named after the flaw's id. */
export type FlawSpec = Omit<Flaw, 'exposedBy'> & Partial<Pick<Flaw, 'exposedBy'>>;

export function defineFlaws(specs: readonly FlawSpec[]): readonly Flaw[] {
  return specs.map((spec) => ({ exposedBy: spec.id, ...spec }));
}
