/** What a reader sees after an edit: the history, and below it the result. */
import { atOnce } from '../../src/core/base/at-once.ts';
import { timeText } from '../../src/core/base/words.ts';
import type { Simulation } from '../../src/core/sim/engine/simulation.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { answerLines } from '../../src/media/answer-text.ts';
import type { Answer } from '../../src/story/answer/answer.ts';
import { historyOf, type Row } from '../../src/story/history/history.ts';
import { allMoments, sentencesIn } from '../../src/story/moments/moments.ts';
import { withNames } from '../../src/story/names.ts';

/** It leaves out the rows that the history had before the edit too. */
export function toldLines(run: Simulation, answer: Answer): readonly string[] {
  const old = new Set(answer.effect && rowsOf(runToEnd(answer.effect.before, run.protocol)));
  return [...rowsOf(run).filter((row) => !old.has(row)), ...answerLines(run, answer)];
}

function rowsOf(run: Simulation): readonly string[] {
  // A row's sentences stand above the picture while it is current.
  return historyOf(run, atOnce(allMoments(run)))
    .flatMap((row): readonly Pick<Row, 'at' | 'text'>[] => (row.moments.length > 0 ? row.moments : [row]))
    .sort((a, b) => a.at - b.at)
    .map(({ at, text }) => `${timeText(at)}: ${withNames(run, text)}`);
}

/** Every sentence that the player has, also between the moments. */
export function allSentences(run: Simulation): string {
  return atOnce(sentencesIn(run, 0, run.reached))
    .map(({ text }) => withNames(run, text))
    .join('\n');
}
