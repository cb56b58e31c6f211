/** What the replicated stores say of runs under a changed rule. */
import { expect, it } from 'vitest';
import { moments } from '../../src/story/moments/moments.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { runOf } from '../support/failing-changes.ts';
import { brokenClaims } from '../support/run-queries.ts';

const TIE = 'lww processes=2 clients=2 duration=20s; network delay=20ms; @100ms C1 write x=1; @100ms C2 write x=2';
const CRDT = 'crdt seed=1 duration=3s; network delay=30ms';
const QUORUM = 'quorum duration=1s; network delay=30ms; set singleWriter=true';
const KAFKA = 'kafka duration=2s; network delay=20ms; @50ms C1 write x=a';

it.each([
  ['later-wins "arriving > stored"', 'converges', `${TIE}; @18s C1 read x; @18s C2 read x`],
  ['later-wins "arriving > stored"', 'converges', `${TIE}; @18s cut S1-S2`],
  ['later-wins "true"', 'converges', TIE],
  ['item-stays "false"', 'added-stays', `${CRDT}; @20ms C1 add element=milk; @20ms C2 add element=eggs`],
  ['merged-counts "min(mine, theirs)"', 'all-counted', `${CRDT}; @20ms C1 increment; @20ms C2 increment`],
  ['later-wins "time < myTime"', 'later-survives', `${CRDT}; @20ms C1 write x=1; @200ms C2 write x=2`],
  [
    'next-version "1"',
    'sees-last-write',
    `${QUORUM}; initial S1 x=a,5; initial S2 x=a,5; @20ms C1 write x=b; @200ms C2 read x`,
  ],
])('%s breaks %s', (rule, claim, lines) => {
  expect(brokenClaims(runOf(lines))).toEqual([]);
  expect(brokenClaims(runOf(`${lines}; rule ${rule}`))).toEqual([claim]);
});

it.each(['@0s cut S2->S1', '@0s drop Spread', '@0s delay Spread by=30s'])(
  'leaves convergence open with %s',
  (fault) => {
    expect(runOf(`${TIE}; ${fault}`).verdicts.at(-1)).toMatchObject({ claim: 'converges', holds: null });
  },
);

it.each([
  ['later-wins "arriving > stored"', 'hold different data', `${TIE}; @150ms cut S1-S2`],
  ['replaces "false"', 'No replica has the finished write', `${QUORUM}; @20ms C1 write x=a`],
  [
    'next-version "1"',
    'cannot tell which is newer',
    `${QUORUM}; @0s drop first Write to S1; @20ms C1 write x=a; @200ms C1 write x=b`,
  ],
  ['enough-acks "acks = N"', 'The write did not finish', `${QUORUM}; @0s crash S3; @20ms C1 write x=a`],
  ['read-limit "0"', 'kept a committed record from a consumer', `${KAFKA}; @500ms C2 read x`],
  ['new-watermark "0"', 'The high watermark is stuck', `${KAFKA}; set acks=1`],
  ['may-rejoin "false"', 'may not rejoin', `${KAFKA}; @200ms..800ms isolate B3`],
  ['new-request "true"', 'more than once', 'chain duration=1s; @100ms C1 append x=a; @0s drop first Reply'],
  ['timed-out "silence > 40ms"', 'none had failed', 'chain duration=2s; @300ms C1 write x=1'],
  ['commits "false"', 'The write got no answer', 'chain duration=1s; @100ms C1 write x=1'],
  ['serves-reads "false"', 'to no server', 'chain duration=1s; @100ms C1 read x'],
])('%s ends with “%s”', (rule, words, lines) => {
  expect(outcomeOf(runOf(lines)).text).not.toContain(words);
  expect(outcomeOf(runOf(`${lines}; rule ${rule}`)).text).toContain(words);
});

it('sees reads go back in time under any numbering of versions', () => {
  const run = runOf(`${QUORUM}; @20ms C1 write x=a; @200ms C1 write x=b; @200ms partition C1/S2,S3
@300ms C2 read x; @400ms crash S1; @500ms C2 read x; rule next-version "myVersion + 2"`);
  expect(run.matches.map(({ situation }) => situation)).toEqual(['new-then-old']);
});

it('does not call a broker with an empty disk eligible', () => {
  const run = runOf(`${KAFKA}; @200ms crash B2; @200ms crash B3; @800ms..1.3s crash B1; @1s wipe B1`);
  const story = moments(run)
    .map(({ text }) => text)
    .join(' ');
  expect(story).toContain('elects B1. This is an unclean election');
  expect(story).not.toContain('eligible');
});
