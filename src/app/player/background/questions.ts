/** Questions about a run whose answers need many more runs, and are plain data. */

import type { Pieces } from '../../../core/base/pieces.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { outcomeAfter, tryMoves, trySettings } from '../../../store/foresight.ts';
import { clockAdvice } from '../../../story/clocks/clock-advice.ts';
import { mapRow } from '../../../story/map/fault-map.ts';
import { measureRuns } from '../../../story/plot/measure-run.ts';

const ANSWERS = {
  mapRow,
  moves: tryMoves,
  settings: trySettings,
  outcome: outcomeAfter,
  clock: clockAdvice,
  dots: measureRuns,
};

export type Question = keyof typeof ANSWERS;
export type InputOf<Name extends Question> = Parameters<(typeof ANSWERS)[Name]>[1];
export type AnswerTo<Name extends Question> =
  ReturnType<(typeof ANSWERS)[Name]> extends Pieces<infer Answer> ? Answer : never;

/** `report` gets the answer as far as it is known. */
export const QUESTIONS: {
  readonly [Name in Question]: (
    run: Simulation,
    input: InputOf<Name>,
    report: (partial: AnswerTo<Name>) => void,
  ) => Pieces<AnswerTo<Name>>;
} = ANSWERS;
