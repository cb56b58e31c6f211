/** By default a broker is no safer than Kafka's, and a run is green only if the settings promise its records. */
import { describe, expect, it } from 'vitest';
import { stepsIn } from '../../../src/protocols/kafka/algorithm/messages.ts';
import { moments } from '../../../src/story/moments/moments.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runOf } from '../../support/failing-changes.ts';
import { brokenClaims, matches } from '../../support/run-queries.ts';

const HEAD = 'kafka seed=1 duration=5s; network delay=15..25ms';
const EARLY = `${HEAD}; @50ms C1 write x=a`;
const CUT_OFF = '@300ms..3500ms isolate B2; @300ms..3500ms isolate B3';
const ONE_COPY = `${HEAD}; ${CUT_OFF}; @2500ms C1 write x=a`;
const RESTART = '@3000ms..3200ms crash B1';
const ALL_RESTART = '@300ms..400ms crash B1; @300ms..400ms crash B2; @300ms..400ms crash B3';

it.each([
  ['', ['B1,B3', 'B1,B2,B3']],
  ['set flush.messages=1', ['B1,B3', 'B1,B2,B3']],
  ['set flush.messages=1 trustFlushedLogs=true', []],
  ['set trustFlushedLogs=true', ['B1,B3', 'B1,B2,B3']],
])('with "%s", a quick restart of a follower changes the in-sync set to %j', (setting, sets) => {
  const { trace } = runOf(`${EARLY}; @500ms..520ms crash B2; ${setting}`);
  expect(stepsIn('isr', trace).map(({ detail }) => detail.isr.join())).toEqual(sets);
});

it.each([
  ['', 'unclean'],
  ['set flush.messages=1', 'unclean'],
  ['set flush.messages=1 trustFlushedLogs=true', 'elr'],
])('with "%s", the election of the last broker in sync after its crash is %s', (setting, from) => {
  const { trace } = runOf(`${ONE_COPY}; ${RESTART}; ${setting}`);
  expect(stepsIn('elect', trace).map(({ detail }) => detail.from)).toEqual([from]);
});

it.each([
  [ONE_COPY, 'Record a was acknowledged with one copy, so one power failure', RESTART],
  [`${ONE_COPY}; set flush.messages=1000`, 'with one copy, so one power failure', RESTART],
  [`${ONE_COPY}; set flush.messages=1`, 'with one copy, so one lost disk', '@3s wipe B1'],
  ['kafka processes=2 duration=5s; @50ms C1 write x=a', 'with one copy', RESTART],
  [`${EARLY}; ${CUT_OFF}`, 'only B1 was in sync', RESTART],
  [
    `${EARLY}; set flush.messages=1 min.insync.replicas=2; ${ALL_RESTART}`,
    'was unclean',
    '@350ms wipe B1; @350ms wipe B2',
  ],
])('%s is lucky: %s', (lines, words, fault) => {
  const { doubt, risk } = outcomeOf(runOf(lines));
  expect(doubt).toBe('lucky');
  expect(String(risk.text)).toContain(words);
  const unlucky = runOf(`${lines}; ${fault}`);
  expect([matches(unlucky, 'acknowledged-lost').length, brokenClaims(unlucky)]).toEqual([1, []]);
});

it.each([
  EARLY,
  `${EARLY}; @500ms..1s crash B1`,
  `${ONE_COPY}; set min.insync.replicas=2`,
  `${EARLY}; ${CUT_OFF}; ${RESTART}; set min.insync.replicas=2`,
])('%s is green', (lines) => {
  const { result, doubt } = outcomeOf(runOf(lines));
  expect([result, doubt]).toEqual(['fine', undefined]);
});

it('does not call a record uncommitted because the last leader has restarted without it', () => {
  const { text } = outcomeOf(runOf(`${EARLY}; @400ms crash K1; @500ms..600ms crash B1`));
  expect(text).not.toMatch(/not committed|No record was produced/);
});

describe('a broker that returns while its old session lasts', () => {
  const SLOW = 'kafka seed=1 duration=4s; network delay=20ms; set broker.session.timeout.ms=2s; @200ms C1 write x=a';
  const timesOf = (name: string, { trace }) => stepsIn(name, trace).map(({ at }) => at / 1000);

  // The last heartbeat before each fault arrives at 420 ms.
  it.each([
    ['@450ms..550ms crash B1', [2420]],
    ['@450ms wipe B1', [2420]],
    ['@450ms..550ms crash B1; @1s..1.1s crash B1', [2420]],
    ['@450ms..550ms crash B1; set flush.messages=1', [2420]],
    ['@450ms..550ms crash B1; @1s..1.1s crash K1', [3100]],
    ['@450ms..550ms crash B1; set flush.messages=1 trustFlushedLogs=true', [570]],
  ])('after %s is replaced as the leader at %j ms, and then rejoins', (lines, times) => {
    const run = runOf(`${SLOW}; ${lines}`);
    expect(timesOf('elect', run)).toEqual(times);
    expect([stepsIn('isr', run.trace).at(-1).detail.isr, brokenClaims(run)]).toEqual([['B1', 'B2', 'B3'], []]);
  });

  it('is refused until it is fenced, and the story says so once', () => {
    const run = runOf(`${SLOW}; @450ms..550ms crash B1`);
    const refusals = timesOf('refuseRegistration', run);
    expect([refusals[0], refusals.at(-1), timesOf('fence', run)]).toEqual([570, 2370, [2420]]);
    const told = moments(run).map(({ text }) => String(text));
    expect(told.filter((text) => text.includes('refuses to register B1'))).toHaveLength(1);
    expect(told.join(' ')).toContain('The controller ends the old session of B1, and elects B2.');
  });

  it('is named as the cause if the run ends before that', () => {
    expect(outcomeOf(runOf(`${SLOW}; @3s..3.1s crash B1; @3.2s C1 write x=b`)).text).toContain(
      'B1 has restarted, and cannot register until its old session runs out.',
    );
  });

  it('is not refused once the session has run out', () => {
    expect(timesOf('refuseRegistration', runOf(`${SLOW}; @450ms..2.5s crash B1`))).toEqual([]);
  });
});
