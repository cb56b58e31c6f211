/** What each kind of question gives to the draw. */

import type { Pieces } from '../../core/base/pieces.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Posed } from './question.ts';

export interface Source {
  /** The outcomes that should be equally frequent, such as yes and no. Empty where there is nothing to guess. */
  readonly outcomes: readonly string[];
  casesIn(scenario: Scenario): Pieces<readonly Case[]>;
}

/** A place in a run at which the question can be asked. */
export interface Case {
  readonly outcome: string;
  /** Equal for cases that are solved in the same way. */
  readonly pattern: string;
  /** How many traps decide otherwise here. They may still come to the same answer. */
  readonly traps: number;
  /** The other answers that traps come to. Left out where the kind has no rules. */
  wrongAnswers?(): Pieces<readonly unknown[]>;
  /** Only the chosen case pays for its texts. */
  question(): Pieces<Posed>;
}
