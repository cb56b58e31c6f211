/** The answer to one more line in a gallery run, and the risk of a lucky run, for the tests of the network topics. */
import { expect } from 'vitest';
import { firstHitOf, triesOf } from '../../src/analysis/explore/search.ts';
import { aimedSpace } from '../../src/analysis/explore/space.ts';
import { targetNamed } from '../../src/analysis/explore/target.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { answerToEdit } from '../../src/story/answer/answer.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { runText, textOf } from '../support/gallery-run.ts';
import { toldLines } from '../support/told-edit.ts';

const TRIES = 400;

/** The last of the lines is the edit. */
export function answerTo(path: string, lines: string): string {
  const text = `${textOf(path)}\n${lines}`;
  const run = runText(text);
  return toldLines(run, atOnce(answerToEdit(run, runText(text.slice(0, text.lastIndexOf('\n'))).scenario))).join('\n');
}

/** The run is called lucky for this reason, and a search from it finds the damage. */
export function expectRealRisk(text: string, reason: string): void {
  const run = runText(text);
  const { scenario: base, protocol } = run;
  const { doubt, risk, text: told } = outcomeOf(run);
  expect(doubt, told).toBe('lucky');
  expect(risk?.text.toString()).toContain(reason);
  const targets = [targetNamed(protocol, risk?.damage ?? '')];
  const search = { base, protocol, targets, space: aimedSpace(base, protocol), shard: { index: 0, count: 1 } };
  expect(firstHitOf(triesOf(search), 0, TRIES)).toBeDefined();
}
