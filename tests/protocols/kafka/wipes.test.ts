/** A broker that returns with an empty disk is neither in sync nor eligible (apache/kafka pull requests 14706, 18045). */
import { expect, it } from 'vitest';
import { stepsIn } from '../../../src/protocols/kafka/algorithm/messages.ts';
import { moments } from '../../../src/story/moments/moments.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runOf } from '../../support/failing-changes.ts';
import { brokenClaims, matches } from '../../support/run-queries.ts';

/** Crashes cost these brokers nothing, so that only the wipe counts. */
const ONE =
  'kafka clients=1 seed=1 duration=3s; network delay=15..25ms; set flush.messages=1 trustFlushedLogs=true; @50ms C1 write x=a';
const TWO = `${ONE}; set min.insync.replicas=2`;
const ALONE = '@200ms crash B3; @400ms..2s crash B2';

const electionsIn = ({ trace }) => stepsIn('elect', trace).map(({ detail }) => `${detail.leader} ${detail.from}`);
const storyOf = (lines: string) =>
  moments(runOf(lines))
    .map(({ text }) => text)
    .join(' ');

it.each([
  ['a follower', '@400ms wipe B2; @600ms crash B1', ['B3 isr']],
  [
    'a follower that crashes again before it registers',
    '@500ms crash B1; @600ms wipe B2; @590ms..620ms isolate B2; @610ms..630ms crash B2',
    ['B2 isr', 'B3 isr'],
  ],
  ['a follower that is elected before it registers', '@500ms crash B1; @710ms wipe B2', ['B2 isr', 'B3 isr']],
  ['a follower that catches up and restarts', '@200ms wipe B2; @1s crash B1; @1.1s..1.11s crash B2', ['B2 isr']],
  ['the leader', '@500ms wipe B1', ['B2 isr']],
  ['the last broker in sync', `${ALONE}; @1s wipe B1`, ['B2 elr']],
  ['the only eligible broker that returns', `${ALONE}; @1s crash B1; @1.5s wipe B2`, []],
])('with two replicas required, loses no record with the disk of %s', (_, faults, elections) => {
  const run = runOf(`${TWO}; ${faults}`);
  expect([electionsIn(run), brokenClaims(run), matches(run, 'acknowledged-lost')]).toEqual([elections, [], []]);
});

it.each([
  [`${TWO}; @500ms wipe B1; @500ms wipe B2; @500ms wipe B3`, 'B1, B2 and B3 have lost their disks.'],
  [`${ONE}; ${ALONE}; @1s wipe B1`, 'B1 has lost its disk.'],
])('elects the last leader uncleanly if no broker is eligible: %s', (lines, cause) => {
  const run = runOf(lines);
  expect([electionsIn(run), brokenClaims(run)]).toEqual([['B1 unclean'], []]);
  expect(outcomeOf(run).text).toBe(
    `Record a was acknowledged and is lost. ${cause} No broker was known to have every record, so the election was unclean.`,
  );
});

it('says that the controller does not know of a lost disk only until the broker registers', () => {
  expect(storyOf(`${TWO}; @500ms crash B1; @710ms wipe B2`)).toContain('It does not know that B2 has lost its disk.');
  expect(storyOf('kafka duration=2s; @200ms wipe B2; @1s crash B1')).toContain('elects B2. A broker in sync');
  expect(storyOf(`${TWO}; ${ALONE}; @1s wipe B1; break last-replica-standing`)).toContain(
    'B1 has lost its disk, but still counts as in sync.',
  );
});

it('assumes a lasting disk only of the controller', () => {
  const flawed = outcomeOf(runOf(`${TWO}; ${ALONE}; @1s wipe B1; break last-replica-standing`));
  expect(flawed).toMatchObject({ result: 'broken', text: expect.not.stringContaining('assumes') });
  const run = runOf(`${ONE}; @0s..1.5s crash B2; @500ms wipe B3; @1.4s crash B1; @1.4s wipe K1`);
  expect(outcomeOf(run).text).toContain('but K1 lost its disk.');
});

it.each([
  ['stays eligible if it flushes every record', 1, 'B2 elr'],
  ['is not eligible otherwise', 2, 'B1 unclean'],
])('with trustFlushedLogs, a broker that returns from a crash %s', (_, records, election) => {
  expect(electionsIn(runOf(`${TWO}; set B2 flush.messages=${records}; ${ALONE}; @1s wipe B1`))).toEqual([election]);
});

it('an old leader’s copy of a retried record does not count as committed', () => {
  const run = runOf('kafka duration=4s; @100ms C1 write x=a; @500ms partition leader/rest; @520ms C1 write x=b');
  expect(outcomeOf(run).text).toContain('committed, on 2 brokers');
});
