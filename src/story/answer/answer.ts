/** The answer to an edit: what it changed, and how the run now ends (docs/effects.md). */

import { replaced } from '#say';
import * as strings from '#strings/answer.ts';
import { present } from '../../core/base/assert.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { disturbances, originOf } from '../origin.ts';
import { findOutcome, type Outcome } from '../outcome/outcome.ts';
import { findAssumptionNotes } from '../outcome/unmet-assumptions.ts';
import { addedFaults, differsFromGallery, drivenLike, ownDisturbances } from './edits.ts';
import { type Effect, effectBeside, effectOfFaults } from './effect.ts';

/** Its texts name processes by id. */
export interface Answer {
  /** undefined: there is no edit and no fault. */
  readonly effect: Effect | undefined;
  /** Without the sentences that the effect has. */
  readonly outcome: Pick<Outcome, 'result' | 'text' | 'doubt'>;
}

/** The run must have ended. `before` is the scenario without the edit. */
export function* answerOf(run: Simulation, before?: Scenario): Pieces<Answer> {
  const outcome = present(yield* findOutcome(run), 'outcome');
  const effect = yield* before ? effectOfEdit(run, before) : effectOfOwnLines(run);
  const text = yield* restOf(run, outcome, effect);
  return { effect, outcome: { result: outcome.result, doubt: outcome.doubt, text } };
}

/** An edit on the page may also have made the run longer. */
export function answerToEdit(run: Simulation, before: Scenario): Pieces<Answer> {
  return answerOf(run, drivenLike(run, before) ?? before);
}

function effectOfEdit(run: Simulation, before: Scenario): Pieces<Effect> {
  const faults = addedFaults(run, before);
  return faults.length > 0
    ? effectOfFaults(run, faults)
    : effectBeside(run, { ...before, duration: run.scenario.duration });
}

/** For `explain`, where a file has no last edit. Its user's faults count, or else what differs from the gallery run, or else all faults. */
function* effectOfOwnLines(run: Simulation): Pieces<Effect | undefined> {
  const { original } = originOf(run);
  const own = ownDisturbances(run);
  const before = own.length === 0 && original && differsFromGallery(run) ? drivenLike(run, original) : undefined;
  if (before !== undefined) return yield* effectOfEdit(run, before);
  const faults = own.length > 0 ? own : disturbances(run);
  return faults.length > 0 ? yield* effectOfFaults(run, faults) : undefined;
}

function* restOf(run: Simulation, { brief, risk }: Outcome, effect: Effect | undefined): Pieces<string> {
  const [note = ''] = (yield* findAssumptionNotes(run)).values();
  // The cause has the note. Where something else is to blame, a risky setting would be a false lead.
  const rest = (effect?.cause && replaced(replaced(brief, note), risk?.text ?? '')) || brief;
  return String(effect?.wasLucky ? replaced(rest, strings.wasLucky, strings.isStillLucky) : rest);
}
