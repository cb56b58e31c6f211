/** What each kind of question gives to the draw. */

import type { Dice } from '../../analysis/explore/aimed/dice.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Scenario } from '../../core/sim/scenario.ts';
import type { Question } from './question.ts';

export interface Source {
  /** The outcomes that should be equally frequent, such as yes and no. Empty where there is nothing to guess. */
  readonly outcomes: readonly string[];
  /** The ids of the usual mistakes. */
  readonly mistakes: readonly string[];
  casesIn(scenario: Scenario, dice: Dice): Pieces<readonly Case[]>;
}

/** A place in a run at which the question can be asked. */
export interface Case {
  readonly outcome: string;
  /** The ids of the mistakes that decide otherwise here. */
  readonly differs: readonly string[];
  /** Only the chosen case pays for its texts. */
  question(): Pieces<Question>;
}
