/** Previews the result of an edit before it is made. Each trial run is extended as it would be after the real edit. */
import * as strings from '#strings/map.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { Fault, Scenario } from '../core/model/scenario.ts';
import { normalEdit } from '../core/scenario/normal.ts';
import { isWrittenAlike } from '../core/sim/as-written.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import type { OptionDefinition } from '../core/sim/protocol/options.ts';
import { plannedTimeOf } from '../core/sim/staging/written.ts';
import { extraRun, withoutFaults } from '../story/extra-run.ts';
import { type Place, type Sample, samplePlaces } from '../story/map/sample-places.ts';
import { impossible, tooCostly, trialOf, trialOfOutcome } from '../story/map/trial.ts';
import type { Trial } from '../story/map/trial-result.ts';
import { findOutcome, type Outcome } from '../story/outcome/outcome.ts';
import { changeFault, type Edit } from './edits.ts';
import { runAfterEdit } from './follow-edit.ts';
import { setOption } from './option-edits.ts';

export interface Moves {
  /** The index of the dragged fault. */
  readonly index: number;
  readonly places: readonly (Place & { readonly fault: Fault })[];
}

export interface Settings extends Pick<OptionDefinition, 'id' | 'fallback'> {
  /** The values to try. The `from` of each place is the option's value. */
  readonly places: readonly Place[];
}

type Report = (partial: readonly Sample[]) => void;

/** Budgets count events. The fault track's is small, because on two cores its trial runs slow down the drag. */
const TRACK_LIMITS = { budget: 150_000, maxSamples: 30 };
const SLIDER_LIMITS = { budget: 400_000 };

/** The effect of a fault at each place to which it can be dragged. */
export function tryMoves(run: Simulation, { index, places }: Moves, report?: Report): Pieces<readonly Sample[]> {
  let without: Simulation | undefined;
  function* compare(moved: Simulation, at: number): Pieces<Trial> {
    const scenario = withoutFaults(moved.scenario, [index]);
    if (!isWrittenAlike(without?.scenario, scenario)) without = yield* extraRun(without ?? run, scenario);
    // A track shows only colours. With one topic for all trials, sampling refines only where the colour changes.
    return without === undefined ? tooCostly() : { ...(yield* trialOf(moved, without, at)), topic: '' };
  }
  const tryMove = ({ fault }: Moves['places'][number]) =>
    tryEdit(run, changeFault(index, fault), (moved) =>
      compare(moved, plannedTimeOf(moved.scenario.faults[index] ?? fault) ?? 0),
    );
  return samplePlaces(places, tryMove, TRACK_LIMITS, report);
}

/** How the run ends with each value of an option. */
export function trySettings(run: Simulation, { id, fallback, places }: Settings): Pieces<readonly Sample[]> {
  return samplePlaces(places, ({ from }) => tryEdit(run, setOption(id, from, fallback), trialOfOutcome), SLIDER_LIMITS);
}

/** How the run would end if the drag ended at `scenario`; undefined: that costs too much. */
export function* outcomeAfter(
  run: Simulation,
  scenario: Scenario,
): Pieces<{ readonly brief: string; readonly result: Outcome['result'] } | undefined> {
  const edited = yield* editedRun(run, scenario);
  const outcome = edited && (yield* findOutcome(edited));
  // Return a plain string, because a sentence object loses its class when it is posted from a worker.
  return outcome && { brief: String(outcome.brief), result: outcome.result };
}

function* tryEdit(run: Simulation, edit: Edit, judge: (edited: Simulation) => Pieces<Trial>): Pieces<Trial> {
  const scenario = normalEdit(run.scenario, edit(run.scenario), run.protocol);
  if (!scenario.ok) return impossible('unknown', strings.notAllowed);
  const edited = yield* editedRun(run, scenario.value);
  return edited === undefined ? tooCostly() : yield* judge(edited);
}

function* editedRun(run: Simulation, scenario: Scenario): Pieces<Simulation | undefined> {
  const edited = yield* extraRun(run, scenario);
  return edited && (yield* runAfterEdit(edited, run.scenario));
}
