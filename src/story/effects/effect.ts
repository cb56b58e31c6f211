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

/** The core of a gain or a loss, by which the effects of many runs are grouped and ranked. */
export interface Gist {
  /** The claim, the work or the measure that it concerns. */
  readonly topic: string;
  /** It fits into a span of a map. */
  readonly brief: string;
  /** For a narrow span. */
  readonly briefest?: string | undefined;
  /** What holds although work is undone. */
  readonly safe?: string | undefined;
  /** Among effects of one kind, more is worse. */
  readonly size: number;
}

export interface Comparison extends Effect {
  readonly gist?: Gist | undefined;
}

export interface FaultEffect extends Effect {
  /** Its index in the scenario. */
  readonly fault: number;
  /** The faults, this one included, that have this effect jointly. */
  readonly together?: readonly number[];
}
