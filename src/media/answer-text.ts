/** The answer to an edit as plain text. */

import { isNow, wasBefore } from '#strings/answer.ts';
import { inTheEnd } from '#strings/inspector.ts';
import { joined } from '../core/base/words.ts';
import type { Simulation } from '../core/sim/engine/handle.ts';
import type { Answer } from '../story/answer/answer.ts';
import { datedName, nameOfFaults } from '../story/faults/fault-name.ts';
import { withNames } from '../story/names.ts';

export function answerLines(run: Simulation, { outcome, effect, lines }: Answer): readonly string[] {
  if (effect === undefined) return [];
  const { faults, verdict, text, rows } = effect;
  const named = (words: string) => withNames(run, words);
  return [
    joined([inTheEnd, named(outcome.text)]),
    joined([`${faults.length > 0 ? nameOfFaults(run, faults) : 'The change'}: ${verdict}.`, named(text)]),
    ...rows.map(({ name, before, now }) => named(`   ${joined([name && `${name}.`, wasBefore(before), isNow(now)])}`)),
    ...lines.map((line) => `- ${datedName(run, line.faults)}${line.text && `: ${named(line.text)}`}`),
  ];
}
