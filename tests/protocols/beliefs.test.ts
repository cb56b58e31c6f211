/** A moment tells neither an overtaken state nor one process's belief as a fact. */
import { expect, it } from 'vitest';
import { momentOfEvent } from '../../src/story/moments/moment.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { runText, textOf } from '../support/gallery-run.ts';
import { allSentences } from '../support/told-edit.ts';

const runOf = (lines) => runText(lines.replaceAll('; ', '\n'));
const BULLY = `election processes=3 duration=1.2s; network delay=20ms; set check=1s
@10ms trigger S2 timer=elect; @116ms..161ms cut S2->S1; break wait-too-short`;
const PBFT = 'pbft clients=2 duration=2.4s; network delay=20ms; model process=arbitrary; @10ms C1 write x=red';

it.each([
  [
    'asks for votes in term 2. It needs 3, including its own. Right after: S3 is follower in term 3.',
    'raft seed=42 duration=5s; @1s..4.9s every=300ms C1 write x; @3s crash S4; @3.1s..4.5s pause S3',
  ],
  ['S1 is told that S2 leads, and follows it. But S2 itself follows S3.\n', BULLY],
  ['Right after: S1 follows S3.', BULLY],
  [
    'M1 believes that the chain is S1 → S2 → S3, in epoch 1. But epoch 2 has replaced it with S1 → S2.',
    'chain duration=3s; @760ms cut S3-M1; @2s..2.1s crash M1; break two-configurations',
  ],
  [
    'But S2 has already won a higher ballot',
    `multi-paxos duration=2.3s; network delay=20ms; @189ms..2.189s pause S1
set S1 electionTimeout=150ms; set S2 electionTimeout=200ms; set S3 electionTimeout=300ms`,
  ],
  ['S4 wins term 1 and believes that it leads', 'raft seed=42 duration=2.3s; @168ms..2.168s pause S4'],
  ['S2 believes that the chain is S2 → S3', 'chain duration=3.5s; @1.02s crash S1; @1.351s..3.353s pause S2'],
  ['S1 still acts as the primary of the old view 0', `${PBFT}; @29ms..2.029s pause S1`],
  [
    'S2 starts view 1 and believes that it is the primary',
    `${PBFT}; set requestTimeout=500ms; @10ms C2 write x=blue
@0s corrupt S1 behaviour=equivocate; @239ms..2.239s pause S2`,
  ],
  ['B1 learns of its election after that epoch is over', 'kafka duration=2.1s; @0s..2s pause B1'],
  ['it counts no other replica as in sync', textOf('kafka/unclean-election')],
  ['have confirmed the new version', textOf('gfs/cached-location')],
  ['M1 counts every map as done', textOf('mapreduce/keep-lost-maps')],
  ['As far as M5 knows', textOf('nakamoto/private-chain')],
  [
    'S2 believes that eel belongs to S1, but S4 serves it',
    'consistent-hashing seed=1 duration=1s; @50ms trigger M1 timer=removeS2; @300ms trigger M1 timer=addS4; @600ms C1 read eel',
  ],
])('says “%s”', (words, lines) => {
  const run = runOf(lines);
  const texts = Array.from({ length: run.trace.length }, (_, id) => momentOfEvent(run, id)?.text ?? []);
  expect(texts.flat().join('\n')).toContain(words);
});

it('stops where an agreement ends', () => {
  expect(moments(runOf(BULLY)).map(({ at }) => at)).toContain(55_000);
});

it('says once that a ring splits in two', () => {
  const run = runOf(`chord processes=6 clients=0 duration=4s; network delay=30ms; set fingers=false
@100ms..2.2s partition N8,N32,N48/N21,N42,N56; @2.91s isolate N32`);
  expect(moments(run).filter(({ title }) => title === 'The ring splits')).toHaveLength(1);
});

it('does not call a message lost whose duplicate has arrived', () => {
  const run = runOf('ntp duration=2s; @1s duplicate S2-S1.1; @1.005s cut S1-S2');
  expect(allSentences(run)).not.toMatch(/“request.* lost/);
  expect(run.trace.count('lost', 0, run.trace.length)).toBeGreaterThan(1);
});
