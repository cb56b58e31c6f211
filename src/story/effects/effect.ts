/** `unknown`: the run without the fault was too costly to compute. The other kinds are in docs/effects.md. */
export type EffectKind =
  | 'none'
  | 'absorbed'
  | 'slower'
  | 'refused'
  | 'stuck'
  | 'harm'
  | 'broken'
  | 'better'
  | 'unknown';

/** How a run differs from the run without some change. Its text names processes by id. */
export interface Effect {
  readonly kind: EffectKind;
  readonly text: string;
}

export interface FaultEffect extends Effect {
  /** Its index in the scenario. */
  readonly fault: number;
  /** The faults, this one included, that have this effect jointly. */
  readonly together?: readonly number[];
}
