/** The answer to a press: the outcome, what the last edit changed, and a line for each other fault (docs/effects.md). */

import { present } from '../../core/base/assert.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { groupOf } from '../moments/fault-occurrences.ts';
import { disturbances } from '../origin.ts';
import { findOutcome, type Outcome } from '../outcome/outcome.ts';
import { addedFaults, drivenLike, ownDisturbances } from './edits.ts';
import { type Effect, effectBeside, effectOfFaults } from './effect.ts';
import { tellFirstHit } from './first-hit.ts';

/** Its texts name processes by id. */
export interface Answer {
  readonly outcome: Pick<Outcome, 'result' | 'text'>;
  /** undefined: there is no edit and no fault. */
  readonly effect: Effect | undefined;
  /** In the order of time. */
  readonly lines: readonly FaultLine[];
}

export interface FaultLine {
  /** One fault, or a group of many that are alike. */
  readonly faults: readonly number[];
  /** The first thing that it hits. */
  readonly text: string;
}

/** The run must have ended. Without `before`, the user's faults are compared with none; or else the gallery's are. */
export function* answerOf(run: Simulation, before?: Scenario): Pieces<Answer> {
  const { scenario } = run;
  const { result, brief } = present(yield* findOutcome(run), 'outcome');
  const own = ownDisturbances(run);
  const faults = before ? addedFaults(scenario, before) : own.length > 0 ? own : disturbances(run);
  const effect =
    faults.length > 0
      ? yield* effectOfFaults(run, faults)
      : before && (yield* effectBeside(run, { ...before, duration: scenario.duration }));
  const others = disturbances(run).filter((index) => !isSame(faults, [index]));
  return { outcome: { result, text: brief }, effect, lines: yield* linesOf(run, others) };
}

/** An edit on the page may also have made the run longer, and requests may have followed it. */
export function answerToEdit(run: Simulation, before: Scenario | undefined): Pieces<Answer> {
  return answerOf(run, before && drivenLike(run, before));
}

function* linesOf(run: Simulation, indices: readonly number[]): Pieces<readonly FaultLine[]> {
  const begun = eventsOfKind(run.trace, 'fault').map((id) => run.trace.subject(id));
  const left = new Set([...begun.filter((index) => indices.includes(index)), ...indices]);
  const lines: FaultLine[] = [];
  for (const index of left) {
    lines.push({ faults: groupOf(run, index).filter((one) => left.has(one)), text: tellFirstHit(run, index) });
    for (const one of groupOf(run, index)) left.delete(one);
    yield;
  }
  return lines;
}
