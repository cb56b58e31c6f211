import { expect, it } from 'vitest';
import { moments } from '../../../src/story/moments/moments.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims } from '../../support/run-queries.ts';

it('says that Bully never uses a changed rule of the ring', () => {
  const run = runText(`election duration=400ms
network delay=20ms
set check=1s
set S1 check=50ms
@10ms crash S4
rule wins "candidate <= own"`);
  expect(outcomeOf(run)).toMatchObject({
    result: 'fine',
    text: expect.stringContaining('never uses the changed rule'),
  });
});

it('tells when the second leader steps down', () => {
  const run = runText(`election processes=3 duration=1.6s
network delay=20ms
set check=1s
@10ms trigger S1 timer=elect
@31ms trigger S2 timer=answer`);
  expect(moments(run).find(({ at }) => at === 70_000)?.text).toContain('steps down');
});

it('does not let a long wait put off its own deadline', () => {
  const run = runText(`election duration=2s
network delay=20ms
@10ms crash S4
rule answer-wait "9999s"`);
  expect(brokenClaims(run)).toEqual(['highest-leads']);
});
