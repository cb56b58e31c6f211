/** The answer to one more line in a gallery run, and whether a lucky run's damage can be found. */
import { firstHitOf, triesOf } from '../../../src/analysis/explore/search.ts';
import { aimedSpace } from '../../../src/analysis/explore/space.ts';
import { targetNamed } from '../../../src/analysis/explore/target.ts';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { answerOf } from '../../../src/story/answer/answer.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { edited, runText, textOf } from '../../support/gallery-run.ts';
import { toldLines } from '../../support/told-edit.ts';

const TRIES = 1000;

/** `lines` are separated by semicolons. The answer is to the last one. */
export function answerTo(name, lines) {
  const all = [textOf(name), ...lines.split('; ')];
  const run = runText(all.join('\n'));
  return toldLines(run, atOnce(answerOf(run, runText(all.slice(0, -1).join('\n')).scenario))).join('\n');
}

/** The answer to a changed value in a gallery run. */
export function answerToChange(name, before, after) {
  const run = edited(name, [before, after]);
  return toldLines(run, atOnce(answerOf(run, runText(textOf(name)).scenario))).join('\n');
}

/** The risk of a lucky run, if a search finds its damage. undefined: the run is not called lucky. */
export function luckOf(run) {
  const { doubt, risk } = outcomeOf(run);
  if (doubt !== 'lucky') return undefined;
  const { scenario: base, protocol } = run;
  const targets = [targetNamed(protocol, risk.damage)];
  const search = { base, protocol, targets, space: aimedSpace(base, protocol), shard: { index: 0, count: 1 } };
  return firstHitOf(triesOf(search), 0, TRIES) === undefined ? 'no damage is found' : String(risk.text);
}
