import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { longestWait, operationJobs } from '../../../src/core/sim/define/work.ts';
import { explainRun } from '../../../src/node/api/explain.ts';
import { accountOf, longestSinceDue } from '../../../src/story/outcome/account.ts';
import { outcomeOf, resultOf } from '../../../src/story/outcome/outcome.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

const RAFT = 'raft processes=3 duration=3s\n';
const WRITES = '@1s..2.5s every=400ms C1 write x\n';
const HLC = 'lww duration=3s\nset stamps=hlc\n@2s C1 write x=b via=S1\n';

it.each([
  [`${RAFT}@2s cut leader-follower`, /^If the run goes on to 10.2 s: A newer term deposed the leader \d+ times\./],
  [`${textOf('accidental-corruption/outvoted')}\nbreak trust-the-first-server`, /^If the run .*broken. At 5.850 s/],
  [`${RAFT}${WRITES}@2s wipe follower`, /^S\d cannot catch up/],
  [`${HLC}@0s skew S2 by=1day\n@400ms skew S2 by=-1day`, /^The hybrid time is still 24 h ahead of every clock\./],
])('tells lasting or later harm first, case %#', (text, expected) => {
  const run = runText(text);
  expect(atOnce(resultOf(run))).toBe('allowed');
  expect(outcomeOf(run).text).toMatch(expected);
});

it.each([
  `${RAFT}set preVote=true\n@2s cut leader-follower`,
  `${HLC}@0s skew S2 by=1s\n@400ms skew S2 by=-1s`,
  `${HLC}@0s skew S2 by=1day`,
])('stays green after %j', (text) => {
  expect(atOnce(resultOf(runText(text)))).toBe('fine');
});

it.each(['@2s crash follower', '@1s..1.2s cut leader-follower'])('pays for no longer run after %s', (fault) => {
  expect(atOnce(accountOf(runText(RAFT + fault))).ahead).toBeUndefined();
});

it('counts each account that does not finish a snapshot', () => {
  const { outcome, effects } = explainRun(
    runText(`snapshot duration=300ms
network delay=40ms fifo=true
set randomPayments=false
@20ms trigger S1 timer=snapshot
@60ms drop S2-S1.1
@60ms drop S3-S2.1`),
  );
  expect(outcome.text).toMatch(/^The snapshot is not finished at Alice and Bob\./);
  expect(effects[2].kind).toBe('stuck');
});

it('calls no chain blocked while a rival chain answers', () => {
  const run = runText(`chain processes=6 clients=2 seed=3 duration=5s
@500ms..4.4s every=60ms C1 write x
@510ms..4.4s every=60ms C2 write x
@1s..2.5s partition M3,S1,S2,C1/M1,M2,S3,C2
@1.3s crash S3
@1.525s..3.525s partition M1,C1/M2,M3,S1,S2,S3,C2
break two-configurations`);
  expect(atOnce(accountOf(run)).status).toBe('done');
});

it('leaves the time behind earlier operations out of a wait', () => {
  const run = runText('chain duration=2s\nnetwork delay=10ms\n@500ms..600ms every=10ms C1 write x');
  const longest = Math.max(...run.trace.operations.map((one) => one.return - one.invoke));
  expect(longestWait(operationJobs(run))).toBe(longest);
  expect(outcomeOf(run).said.data).toContainEqual(expect.stringMatching(`^${longest / 1000}\\sms`));
  expect(longestSinceDue(operationJobs(run))).toBeGreaterThan(2 * longest);
});

it('blames no fault for later harm that comes without it too', () => {
  const run = runText(
    `${textOf('circuit-switching/packets').replace(/duration=\S+/, 'duration=10s')}\n@1s skew S1 by=1ms`,
  );
  const { outcome, effects } = explainRun(run);
  expect(outcome.text).toMatch(/^If the run goes on/);
  expect(effects.at(-1).kind).toBe('none');
});
