/** The runs of the gallery show what their words say. */
import { describe, expect, it } from 'vitest';
import { passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { contentOf } from '../../../src/draw/scene/input/content.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { brokenClaims, matches, sends, stepsBy } from '../../support/run-queries.ts';
import { acknowledged, logsOf, lostWrites, readsOf, verdictOf } from './read-run.ts';

const { run, edited } = galleryOf('primary-backup');

describe('the cost of a write', () => {
  it.each([
    ['primary', 20],
    ['majority', 40],
    ['all', 100],
  ])('with ack=%s is %d ms: no backup, the nearer or the farther one', (ack, ms) => {
    const { trace } = runText(
      `primary-backup duration=1s\nnetwork delay=10ms\nset ack=${ack}\n@0s degrade S1-S3 delay=40ms\n@10ms C1 write x=1`,
    );
    expect(trace.operations.map((one) => (one.return - one.invoke) / 1000)).toEqual([ms]);
  });

  it.each([1, 2, 3, 5])('among %d servers is 2n messages', (servers) => {
    const one = runText(`primary-backup processes=${servers + 1} duration=90ms\n@10ms C1 write x=1`);
    const counts = ['Write', 'Append', 'Ack', 'Reply'].map((type) => sends(one, type).length);
    expect(counts).toEqual([1, servers - 1, servers - 1, 1]);
  });

  it('with ack=all is a wait for the server that is down', () => {
    const oks = stepsBy(run('wait-for-all'), 'seen').map(({ at }) => at / 1000);
    expect(oks.filter((ms) => ms > 300 && ms < 1200)).toEqual([]);
    expect(oks).toHaveLength(6);
  });
});

describe('a failover', () => {
  it('promotes the newest log, and the old primary returns as a backup', () => {
    expect(stepsBy(run('failover'), 'promote').map(({ detail }) => detail)).toEqual([{ process: 'S3', epoch: 2 }]);
    expect(logsOf(run('failover'))).toEqual(Array(3).fill(acknowledged(run('failover'))));
  });

  it('with ack=primary loses a write, and no claim says that it could not', () => {
    expect(lostWrites(run('lost-write'))).toEqual(['x=2']);
    expect(matches(run('lost-write'), 'acknowledged-lost')).toHaveLength(1);
    expect(verdictOf(run('lost-write'), 'acknowledged-survives')).toBeNull();
  });

  it('ends a promise when it happens, and a setting ends one from the start', () => {
    const since = run('lost-write').verdicts.map(({ claim, holds, at }) => [claim, holds, at]);
    expect(since).toContainEqual(['acknowledged-survives', null, 0]);
    expect(since).toContainEqual(['linearizable', null, stepsBy(run('lost-write'), 'promote')[0].at]);
  });

  it('with ack=majority rolls back only a write that had no ok, and takes its retry once', () => {
    const safe = edited('lost-write', ['set ack=primary\n', '']);
    expect(stepsBy(safe, 'rollback', 'S1')).toHaveLength(1);
    expect(logsOf(safe)).toEqual(Array(3).fill(['x=1', 'x=2', 'x=3']));
    expect(verdictOf(safe, 'acknowledged-survives')).toBe(true);
  });

  it('without rollback leaves two logs of which neither is a prefix of the other', () => {
    const kept = edited('lost-write', ['set ack=primary', 'set ack=primary rollback=false']);
    expect(logsOf(kept).map(String)).toEqual(['x=1,x=2', 'x=1,x=3', 'x=1,x=3']);
    expect(matches(kept, 'diverged')).toHaveLength(1);
  });

  it('loses fewer writes of a split brain with minBackups, but not none', () => {
    expect(lostWrites(run('split-brain'))).toEqual(['x=2', 'x=3', 'x=4']);
    expect(lostWrites(edited('split-brain', ['set ack=primary', 'set ack=primary minBackups=1']))).toEqual(['x=2']);
  });

  it('prefers the short log of a later primary to the long log of an earlier one', () => {
    const twice = runText(`primary-backup clients=3 duration=3s
network delay=10ms
@100ms C1 write x=1
@100ms C2 write x=2
@700ms C3 write y=1
@50ms..1.5s partition S1,C1,C2/M1,S2,S3,C3
@1.4s crash S2
@200ms crash C1
@200ms crash C2`);
    expect(stepsBy(twice, 'promote').map(({ detail }) => detail.process)).toEqual(['S2', 'S3']);
    expect(logsOf(twice)).toEqual(Array(3).fill(['y=1']));
  });

  it('waits rather than promote a log that is behind one that may not be promoted', () => {
    const waiting = edited('failover', ['network', 'set S3 promotable=false\nnetwork']);
    expect(stepsBy(waiting, 'promote').map(({ detail }) => detail.process)).toEqual(['S1']);
    expect(brokenClaims(waiting)).toEqual([]);
  });
});

describe('reads', () => {
  it.each([
    ['backup', '1', null],
    ['session', '2', true],
    ['sync', '2', true],
  ])('of one’s own write with reads=%s give %s', (reads, value, inOrder) => {
    const one = edited('lagging-backup', ['reads=backup', `reads=${reads}`]);
    expect([readsOf(one), verdictOf(one, 'reads-in-order')]).toEqual([[value], inOrder]);
  });

  it.each([
    ['session', '1', null, 1],
    ['sync', '2', true, 0],
  ])('of another client’s write with reads=%s give %s', (reads, value, linearizable, stale) => {
    const one = edited('sync-before-read', ['reads=sync', `reads=${reads}`]);
    expect([readsOf(one), verdictOf(one, 'linearizable')]).toEqual([[value], linearizable]);
    expect(matches(one, 'stale-read')).toHaveLength(stale);
  });

  it('at a replaced primary are stale', () => {
    const one = run('old-primary-answers');
    expect([readsOf(one), verdictOf(one, 'linearizable')]).toEqual([['1'], null]);
  });
});

it.each([
  ['one-write', 400, 'S1', '1 confirmed'],
  ['one-write', 500, 'C1', ''],
  ['split-brain', 1250, 'S1', 'replaced, and does not know it'],
  ['split-brain', 1250, 'C1', 'got an ok for x=4'],
  ['split-brain', 1250, 'C2', ''],
  ['lagging-backup', 760, 'S2', '1 write behind'],
  ['lagging-backup', 760, 'C1', 'reads x=1, misses x=2'],
  ['sync-before-read', 1100, 'C2', ''],
])('%s at %d ms: the note of %s', (path, ms, id, note) => {
  const { cards } = contentOf(run(path), passingWorld(run(path), ms * 1000));
  expect(cards.find((card) => card.id === id)?.note).toBe(note);
});
