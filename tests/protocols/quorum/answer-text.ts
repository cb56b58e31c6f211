import { atOnce } from '../../../src/core/base/at-once.ts';
import { answerLines } from '../../../src/media/answer-text.ts';
import { answerOf } from '../../../src/story/answer/answer.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

/** The answer to one more line in a gallery run. */
export function answerText(path, line) {
  const run = runText(`${textOf(path)}\n${line}`);
  return answerLines(run, atOnce(answerOf(run, runText(textOf(path)).scenario))).join('\n');
}
