import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';

it('sees a session go back in time on another key', () => {
  const run = runText(`zookeeper clients=2 duration=1.5s
network delay=10ms
set electionTimeout=1.3s..1.5s
@100ms C1 read ready
@100ms C2 write color=red
@320ms C2 write color=green
@380ms C2 write ready=yes
@450ms C1 read ready
@1.2s C1 read color
@300ms cut S1-S2
@500ms crash S1
rule up-to-date "true"`);
  expect(outcomeOf(run)).toMatchObject({ result: 'allowed', text: expect.stringContaining('older state') });
});
