/** The answer to an edit as plain text. */

import { isNow, wasBefore } from '#strings/answer.ts';
import { inTheEnd } from '#strings/inspector.ts';
import { joined, timeText } from '../core/base/words.ts';
import type { Simulation } from '../core/sim/engine/handle.ts';
import type { Answer } from '../story/answer/answer.ts';
import { withNames } from '../story/names.ts';

export function answerLines(run: Simulation, { outcome, effect }: Answer): readonly string[] {
  if (effect === undefined) return [];
  const { cause, name, isStory, verdict, text, moments, rows } = effect;
  const named = (words: string) => withNames(run, words);
  return [
    ...(cause === '' ? [] : [named(cause)]),
    joined([isStory ? `${name}.` : `${name}: ${verdict}.`, named(text)]),
    ...moments.map(({ at, text: words }) => `   ${timeText(at)}: ${named(words)}`),
    joined([inTheEnd, named(outcome.text)]),
    ...rows.map((row) =>
      named(`   ${joined([row.name && `${row.name}.`, wasBefore(row.before), row.now && isNow(row.now)])}`),
    ),
  ];
}
