/** Which kinds of question a student has mastered, and which to ask next. */

import { RandomSource } from '../../core/sim/random-source.ts';

/** The last first answers to one kind, the latest last. */
export type Grades = readonly boolean[];

/** So many right answers in a row. A guesser gets them once in 16 tries at yes or no. */
export const MASTERY = 4;

/** A kind that was just missed comes back soonest, and a mastered one now and then. */
const WEIGHTS = { missed: 12, new: 6, begun: 4, mastered: 1 };

export function streakOf(grades: Grades = []): number {
  return Math.min(grades.length - 1 - grades.lastIndexOf(false), MASTERY);
}

export function isMastered(grades: Grades | undefined): boolean {
  return streakOf(grades) === MASTERY;
}

/** Never the `last` kind again, unless there is no other. */
export function nextKind(
  kinds: readonly string[],
  gradesOf: (kind: string) => Grades | undefined,
  last: string | undefined,
  seed: number,
): string | undefined {
  const others = kinds.filter((kind) => kind !== last);
  const weights = others.map(gradesOf).map((grades = []) => {
    if (grades.length === 0) return WEIGHTS.new;
    if (grades.at(-1) === false) return WEIGHTS.missed;
    return isMastered(grades) ? WEIGHTS.mastered : WEIGHTS.begun;
  });
  return new RandomSource(seed).weighted(others, weights) ?? last;
}
