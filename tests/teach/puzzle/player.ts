/** Plays a puzzle as the page does. */
import { expect } from 'vitest';
import { shows } from '../../../src/analysis/verify/to-scenario.ts';
import { type Move, offersIn, withMove } from '../../../src/core/hand/offers.ts';
import { normalScenario } from '../../../src/core/scenario/normal.ts';
import { advance, begin, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { readAnswer, readExercise } from '../../../src/teach/grade/exercise.ts';
import { gradeAnswer } from '../../../src/teach/grade/grade-answer.ts';
import { puzzleIn } from '../../../src/teach/grade/grade-puzzle.ts';
import { keyOf, movesOf, playedIn } from '../../../src/teach/puzzle/moves.ts';
import { offersWithin, positionAfter } from '../../../src/teach/puzzle/position.ts';
import type { Puzzle } from '../../../src/teach/puzzle/puzzle.ts';

export function valueIn<Value>(result: { ok: true; value: Value } | { ok: false; error: unknown }): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

export async function puzzleFrom(text: string): Promise<Puzzle> {
  return valueIn(puzzleIn(valueIn(await readExercise(text))));
}

export async function gradeOf(text: string, answer: string) {
  const exercise = valueIn(await readExercise(text));
  const read = valueIn(await readAnswer(exercise, answer));
  const grading = gradeAnswer(exercise, read);
  for (let step = grading.next(); ; step = grading.next())
    if (step.done) return { ...step.value, ignored: read.ignored };
}

export function playerOf(puzzle: Puzzle, scenario = puzzle.start, at = 0) {
  const run = advance(begin(scenario, puzzle.protocol), at);
  const world = worldAt(run, at);
  const position = valueIn(positionAfter(puzzle, movesOf(puzzle, playedIn(scenario, at))));
  const offered = offersWithin(position, offersIn(run, world)).flatMap(({ moves }) => moves);
  return {
    ...{ scenario, position, offered },
    isBroken: shows(run, puzzle.breaks),
    play(move: Move) {
      expect(offered.map(keyOf)).toContain(keyOf(move));
      const next = withMove(run, world, move);
      return playerOf(puzzle, valueIn(normalScenario(next.scenario, puzzle.protocol)), next.at);
    },
  };
}
