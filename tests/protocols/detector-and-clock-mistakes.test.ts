/** Failure detectors and clocks under a changed rule: the harm is reported, and no false reason is given. */
import { expect, it } from 'vitest';
import { whileClocksAgree } from '../../src/core/check/clock-premise.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { runText } from '../support/gallery-run.ts';
import { brokenClaims } from '../support/run-queries.ts';

const SUSPECTED = 'swim seed=36 duration=6s\nnetwork delay=30ms\n@450ms drop S1-S3.1\n@580ms drop S4-S3.2';
const storyOf = (run) =>
  moments(run)
    .map(({ text }) => text)
    .join('\n');

it.each([
  'rule new-incarnation "incarnation"',
  'rule new-incarnation "incarnation"\n@5s crash S3',
  `rule update-wins "news != 'alive' and news != status"`,
  'rule suspicion-expires "true"',
])('SWIM may not expel a living node under %s', (lines) => {
  const run = runText(`${SUSPECTED}\n${lines}`);
  expect(brokenClaims(run)).toEqual(['living-refute']);
  expect(storyOf(run)).not.toMatch(/SWIM allows|has heard no/);
});

it('SWIM still removes a crashed node eventually if it waits one period more', () => {
  expect(brokenClaims(runText('swim duration=8s\n@0s crash S3\nrule suspicion-expires "periods > timeout"'))).toEqual(
    [],
  );
});

it('holds the false suspicions of φ accrual against the original rule', () => {
  const { result, text } = outcomeOf(
    runText('phi-accrual duration=5s\nnetwork delay=5..60ms\nrule suspects "silence > mean"'),
  );
  expect(result).toBe('allowed');
  expect(text).toMatch(/false suspicions is \d+ instead of 0/);
  expect(text).not.toContain('threshold allows');
});

it('does not take a check of φ for a heartbeat', () => {
  const run = runText(
    'phi-accrual duration=2s\nset period=400ms firstEstimate=400ms\nrule suspects "silence >= 250ms"',
  );
  expect(brokenClaims(run)).toEqual([]);
});

it('tells the false suspicions of a changed timeout, and that they stop at GST', () => {
  const run = runText('timing-models duration=4s\nmodel gst=2s\nrule timeout "2 * d"');
  expect(storyOf(run)).toContain('suspects a crash. That is wrong');
  expect(storyOf(run)).not.toContain('way back');
  expect(outcomeOf(run).text).toContain('wrongly 23 times. That stopped at the global stabilization time');
});

it('does not let an NTP client excuse its offset by its own delay', () => {
  const run = runText('ntp duration=2s\nrule offset "100ms"\nrule delay "1s"');
  expect(brokenClaims(run)).toEqual(['error-bound', 'majority-right']);
});

it.each([
  ['monotonic duration=1s\nrule duration "2 * monotonic"', 'measured as 400 ms instead of 200 ms'],
  ['timeouts duration=2s\n@0s C1 read x\n@0s..400ms pause S1\nrule gives-up "false"', 'Every request was answered.'],
  ['process-models duration=200ms\nrule is-new "false"', 'acknowledged, but was never counted'],
])('ends %s truthfully', (text, words) => {
  expect(outcomeOf(runText(text)).text).toContain(words);
});

it('does not let a later drift excuse a violation that only the final check finds', () => {
  const violation = { holds: false, events: [1], message: 'A stale read.' };
  const monitor = whileClocksAgree(
    { on: [], start: null, conclude: () => violation },
    () => true,
    'Nothing is promised.',
  );
  expect(monitor.observe(monitor.start, {}, { kind: 'clock', id: 2 })[1]).toBe(violation);
});
