/** What the replicated stores say about faults that no gallery run has. */
import { expect, it } from 'vitest';
import { explainRun } from '../../src/node/api/explain.ts';
import { countStaleReads } from '../../src/protocols/common/store-work.ts';
import { galleryRun, runText, textOf } from '../support/gallery-run.ts';

it.each([
  [
    'chain/one-write',
    '@341ms cut S2-S3',
    'allowed',
    /None of the 9 writes.*still hears all its servers, so it repairs nothing/,
  ],
  ['chain/one-write', '@363ms crash S3', 'fine', /ack of x=1 is already under way/],
  ['chain/one-write', '@1s crash M1', 'allowed', /Server 3 has no lease, so it answers no reads. Controller is down/],
  ['chain/one-write', '@1s crash S2\n@2s crash S3', 'fine', /no heartbeat from Server 3 for at least 300 ms/],
  ['chain/one-write', '@1s trigger M1 timer=suspectS2', 'fine', /Controller suspects Server 2/],
  ['craq/clean-and-dirty', '@627ms partition M1,S2/S1,S3', 'fine', /Server 2 is the whole chain, so it commits x=2/],
  ['craq/clean-and-dirty', '@1.4s cut S1-S2', 'allowed', /The chain is blocked/],
  ['primary-backup/failover', '@100ms trigger M1 timer=failoverTimeout', 'fine', /Monitor suspects Server 1/],
  ['primary-backup/failover', '@1.2s crash S2\n@1.2s crash S3', 'allowed', /Monitor needs to see 2 logs/],
  ['kafka/produce-and-consume', '@200ms isolate K1', 'fine', /Every record is committed/],
  ['kafka/produce-and-consume', '@200ms crash B3', 'fine', /The in-sync set no longer includes Broker 3/],
  ['kafka/produce-and-consume', '@0s drop B1-C1.1', 'fine', /Broker 1 already has a/],
  ['kafka/produce-and-consume', '@600ms crash B2\n@600ms crash K1', 'allowed', /waits for the controller/],
  ['quorum/overlap', '@300ms crash S1\n@300ms crash S2', 'allowed', /Bob needs R = 2 answers and has 1/],
  ['crdt/counter', '@900ms crash S2', 'fine', /Replica A, the only replica left, has the count 3/],
  ['crdt/counter', '@100ms wipe S1', 'allowed', /ids can collide/],
  [
    'dvv/one-replica',
    '@417ms..1.512s crash S1',
    'allowed',
    /4 of 6 writes got no answer.*No acknowledged write is lost/,
  ],
  ['dvv/answer-lost', '', 'allowed', /gives up on x=first.* The answer from Replica 1 was lost/],
  ['lww/last-write-lost', '@604ms partition S1,S2/S3', 'allowed', /but not all. Replica 3 is cut off/],
  ['lww/last-write-lost', '@1.5s wipe S1', 'allowed', /x=3 was accepted and is lost/],
  ['consistent-hashing/add-a-server', '@10ms crash M1', 'allowed', /not complete. Controller is down/],
  ['consistent-hashing/add-a-server', '@300ms wipe S2', 'allowed', /25 % of all hashes have two owners/],
  ['chord/lookup', '@500ms partition N1,N8,N14/N21,N32,N38,N42,N48,N51,N56', 'allowed', /The ring is cut/],
  ['chord/lookup', '@140ms drop N51-C1.1', 'open', /times out and retries the lookup of key 54/],
  ['craq/reply-from-head', '@1.35s wipe S2', 'broken', /differ at update 1: Server 3 has x=1, but Server 2 has x=\d\d/],
  ['dvv/ignore-context', '@1.2s wipe S1', 'broken', /A false conflict arose/],
  ['dvv/one-replica', '@600ms wipe S1', 'broken', /empty disk.\nClient 1 writes x=c.*discards x=c: a lost write/s],
  [
    'crdt/counter',
    '@450ms wipe S2',
    'open',
    /A replica lost its disk and has not got all its data back. The waiting work needs \d/,
  ],
  ['crdt/merge-by-union', '', 'broken', /Replica B takes the union of both sets, so the removed item eggs stays/],
  ['kafka/produce-and-consume', '@1.6s crash B1', 'fine', /committed, on 2 brokers\./],
  ['kafka/produce-and-consume', 'set flush.messages=1\n@1.6s crash B1', 'fine', /on 3 brokers, of which 1 is down/],
  [
    'kafka/acks-1',
    '@250ms wipe B2',
    'allowed',
    /Record b was acknowledged and is lost.*before a follower has copied it\.$/,
  ],
  ['kafka/acks-1', '@250ms wipe B2\n@250ms wipe B3\n@250ms wipe B1', 'allowed', /lost.* have also lost their disks/],
  ['quorum/read-repair', '@240ms wipe S2', 'broken', /Replica 2 was behind when it answered/],
  [
    'consistent-hashing/write-during-a-move',
    '@160ms wipe S4',
    'broken',
    /Server 4 has lost them with its disk.*does not serve fox now/s,
  ],
])('%s with %j ends %s', (path, faults, result, sentence) => {
  const { moments, outcome } = explainRun(runText(`${textOf(path)}\n${faults}`));
  expect(moments.map(({ text }) => text).join('\n')).toMatch(sentence);
  expect(outcome.result).toBe(result);
});

it('does not count a crashed replica as faster replication', () => {
  const { effects } = explainRun(runText(`${textOf('dvv/one-replica')}\n@500ms crash S2`));
  expect(effects[0].kind).toBe('absorbed');
});

it.each([
  ['quorum/too-small', 1],
  ['quorum/new-then-old', 0],
  ['chain/start-up', 0],
])('counts the stale reads of %s', (path, count) => {
  expect(countStaleReads(galleryRun(path).trace)).toBe(count);
});

it('does not call a run better whose wrong answer is merely excused', () => {
  const { effects } = explainRun(runText(`${textOf('chord/trust-fingers')}\n@61ms..89ms crash N8`));
  expect(effects[0].kind).toBe('absorbed');
});
