import type { EventId } from '../../core/sim/trace/trace-event.ts';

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

/** It divides the kinds `absorbed`, `stuck` and `better`. */
export type EffectVerdict = EffectKind | 'fails-anyway' | 'undecided' | 'same' | 'hides' | 'faster' | 'outage' | 'goal';

export interface PathStep {
  /** Absent for something that does not happen. */
  readonly event?: EventId | undefined;
  readonly text: string;
}

/** How a run differs from the run without some change. Its texts name processes by id. */
export interface Effect {
  readonly kind: EffectKind;
  readonly verdict: EffectVerdict;
  /** The steps, and then the result. */
  readonly text: string;
  /** The events from the change to its result, ascending. */
  readonly path: readonly EventId[];
  readonly steps: readonly PathStep[];
  /** What becomes of the claims and the work. */
  readonly result: string;
  /** The indices of the faults whose damage it prevents. */
  readonly hides: readonly number[];
}

/** The core of a gain or a loss, by which the effects of many runs are grouped and ranked. */
export interface EffectSummary {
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

export interface FaultEffect extends Effect {
  /** Its index in the scenario. */
  readonly fault: number;
  /** The faults, this one included, that have this effect jointly. */
  readonly together?: readonly number[];
  /** Later faults that would have had this effect in its place. */
  readonly standIns?: readonly number[];
}
