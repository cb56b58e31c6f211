/** Risks that come from a fault or a rule, which the law of luck does not try. */
import { expect, it } from 'vitest';
import { firstHitOf, triesOf } from '../../../src/analysis/explore/search.ts';
import { aimedSpace } from '../../../src/analysis/explore/space.ts';
import { safetyClaimsOf, targetNamed } from '../../../src/analysis/explore/target.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';

const WRITE_AND_READ = 'quorum duration=1s\n@20ms C1 write x=a\n@500ms C2 read x';

it.each([
  [`${WRITE_AND_READ}\n@300ms wipe S1`, 'S1 lost its disk'],
  [`${WRITE_AND_READ}\nrule enough-answers "answers >= 1"`, 'The changed rule may still fail'],
  [
    'quorum duration=1s\nset R=1\n@20ms C1 write x=a\n@300ms C1 write x=b\n@600ms C2 write x=c',
    'can miss an earlier one',
  ],
  ['crdt duration=2s\n@20ms C1 increment\n@300ms wipe S1\n@1.5s C1 increment', 'use an id twice'],
  ['dvv duration=3s\n@200ms C1 write x=a\n@1s wipe S1\n@2s C1 write x=b', 'use an id twice'],
  [
    'dns clients=2 duration=6s\n@100ms C2 write www=b\n@1s..5.8s every=400ms C1 read www\n@0s drift R1 ppm=-400000',
    'runs slow',
  ],
])('finds the damage that %j was lucky to avoid', (text, words) => {
  const run = runText(text);
  const { scenario: base, protocol } = run;
  const { risk, doubt } = outcomeOf(run);
  expect(doubt).toBe('lucky');
  expect(String(risk.text)).toContain(words);
  const targets = risk.damage ? [targetNamed(protocol, risk.damage)] : safetyClaimsOf(protocol);
  const search = { base, protocol, targets, space: aimedSpace(base, protocol), shard: { index: 0, count: 1 } };
  expect(firstHitOf(triesOf(search), 0, 400)).toBeDefined();
});

it.each([
  ['nobody reads', 'quorum duration=1s\nset R=1\n@20ms C1 write x=a'],
  ['a rule makes the quorums overlap', `${WRITE_AND_READ}\nset R=1\nrule enough-answers "answers >= 2"`],
])('sees no risk of a stale read if %s', (_, text) => {
  expect(outcomeOf(runText(text)).risk?.damage).toBeUndefined();
});
