/** What the stories of the consensus protocols say, above all when a changed rule does harm that breaks no claim. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { passingWorld, runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { storyText } from '../../src/node/cli/story-text.ts';
import { toldOutcome } from '../../src/story/outcome/account.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { runText } from '../support/gallery-run.ts';
import { runCount } from '../support/run-count.ts';
import { scenarioArbitrary } from '../support/scenario-arbitrary.ts';

const RAFT = 'raft processes=3 duration=1s; network delay=10ms; set S1 electionTimeout=100ms';
const PAXOS = 'consensus processes=4 clients=1 duration=1s; network delay=10ms; @100ms C1 write x=red';
const MULTI_PAXOS =
  'multi-paxos duration=1s; network delay=20ms; set S1 electionTimeout=150ms; set S2 electionTimeout=200ms; ' +
  'set S3 electionTimeout=300ms; @250ms..600ms every=150ms C1 write x';
const SMR = 'smr duration=1s; @100ms C1 write x=1';

const run = (text: string) => runText(text.replaceAll('; ', '\n'));

it.each([
  ['may-follow "ballot > promised"', 'broken', 'None of the 3 writes got an answer', MULTI_PAXOS],
  ['is-new "false"', 'broken', '3 writes were acknowledged, but never took effect', MULTI_PAXOS],
  ['is-new "true"', 'allowed', 'took effect twice', `${MULTI_PAXOS}; @0s drop first Reply`],
  ['is-retry "true"', 'broken', '1 write was acknowledged, but never took effect', SMR],
  ['enough-accepts "accepts >= 1"', 'allowed', '2 of 3 acceptors lack it', `${PAXOS}; @0s..200ms drop Accept to A2,A3`],
  [
    'stored-accept "none"',
    'allowed',
    '2 of 3 acceptors lack it',
    `${PAXOS}; @200ms..300ms crash A1; @400ms..500ms crash A2`,
  ],
  ['keeps-log "false"', 'allowed', 'S3 cannot catch up', `${RAFT}; @200ms C1 write x=1; @300ms..350ms crash S3`],
  [
    'prepared "prepares > quorum"',
    'broken',
    '3 of the 4 prepare votes',
    'pbft duration=400ms; network delay=20ms; @0s crash S4; @10ms C1 write x=1',
  ],
])('rule %s ends %s: %s', (rule, result, words, setting) => {
  expect(outcomeOf(run(`${setting}; rule ${rule}`))).toMatchObject({ result, text: expect.stringContaining(words) });
  expect(outcomeOf(run(setting)).result).toBe('fine');
});

it('tells that the no-op of a new Raft leader commits an acknowledged write', () => {
  const story = storyText(run(`${RAFT}; set noop=true; @305ms C1 write x=3; @336ms crash S1`));
  expect(story).toMatch(/With this no-op, S\d also commits x=3/);
});

it.each([
  ['rule time-of-change "clock"', false],
  ['@0s cut S1-S3', null],
  ['@300ms wipe S1', null],
])('judges whether replicas converge with %s', (line, holds) => {
  expect(run(`${SMR}; ${line}`).verdicts.find(({ claim }) => claim === 'converges').holds).toBe(holds);
});

it.each([RAFT, PAXOS, MULTI_PAXOS, SMR])('finds none of these harms under the original rules (%#)', async (setting) => {
  const { protocol } = run(setting);
  const scenarios = await fc.sample(scenarioArbitrary(protocol, { duration: 2_000_000 }), {
    seed: 1,
    numRuns: runCount(20),
  });
  for (const scenario of scenarios) {
    const ended = runToEnd({ ...scenario, flaws: [] }, protocol);
    expect(String(toldOutcome(ended).text)).not.toMatch(/cannot catch up|has decided|took effect/);
    const works = protocol.work?.(passingWorld(ended, ended.reached), ended);
    expect(works?.find(({ id }) => id === 'unapplied')?.jobs ?? []).toEqual([]);
  }
});
