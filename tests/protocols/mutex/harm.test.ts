import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';

it('is out of service while the coordinator is paused', () => {
  const run = runText(`mutex duration=200ms
network delay=20ms
set algorithm=central entries=0
@10ms trigger S1 timer=ask
@101ms pause S3`);
  expect(outcomeOf(run)).toMatchObject({ result: 'allowed', text: expect.stringContaining('while S3 is paused') });
});

it('is out of service while the holder is paused', () => {
  const run = runText(`mutex duration=200ms
network delay=20ms
set algorithm=central entries=0
@10ms trigger S1 timer=ask
@60ms pause S1`);
  expect(outcomeOf(run)).toMatchObject({ result: 'allowed', text: expect.stringContaining('while S1 is paused') });
});

it('does not need an idle node where there is a coordinator', () => {
  const run = runText(`mutex duration=200ms
network delay=20ms
set algorithm=central entries=0
@10ms trigger S1 timer=ask
@101ms pause S2`);
  expect(outcomeOf(run)).toMatchObject({ result: 'fine', text: expect.stringContaining('Only one') });
});

it('is out of service while a node of the ring is paused', () => {
  const run = runText(`mutex duration=200ms
network delay=20ms
set algorithm=token-ring entries=0
@10ms trigger S1 timer=ask
@101ms pause S2`);
  expect(outcomeOf(run)).toMatchObject({ result: 'allowed', text: expect.stringContaining('while S2 is paused') });
});

it('tells a cut that would block the next request', () => {
  const run = runText(`mutex duration=200ms
network delay=20ms
set algorithm=ricart-agrawala entries=0
@10ms trigger S1 timer=ask
@150ms cut S1-S2`);
  expect(outcomeOf(run)).toMatchObject({ result: 'allowed', text: expect.stringContaining('cut off from S2') });
});
