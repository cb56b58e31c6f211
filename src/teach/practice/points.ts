/** Grades with partial credit. A question is worth one point. */

export interface Credit {
  readonly solved: boolean;
  /** Between 0 and 1, and only for an answer that is partly right. */
  readonly partial?: number | undefined;
}

/** Four decimals keep a record short, and three thirds still round to one point. */
export function creditFor(score: number): Credit {
  return score > 0 && score < 1 ? { solved: false, partial: Number(score.toFixed(4)) } : { solved: score === 1 };
}

/** The sum, to two decimals. */
export function pointsOf(grades: readonly Credit[]): number {
  return Number(grades.reduce((sum, { solved, partial = 0 }) => sum + (solved ? 1 : partial), 0).toFixed(2));
}
