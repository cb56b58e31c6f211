/** Each run shows what its words say, and so does each try. */
import { expect, it } from 'vitest';
import { holds } from '../../../src/core/scenario/query/ask.ts';
import { readCondition } from '../../../src/core/scenario/query/read-query.ts';
import { passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { contentOf } from '../../../src/draw/scene/input/content.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { sends, stepsBy } from '../../support/run-queries.ts';

const { run, edited } = galleryOf('quorum');
const reads = ({ trace }) => trace.operations.filter(({ op }) => op === 'read').map(({ result }) => result);
const situations = ({ matches }) => matches.map(({ situation }) => situation);
const verdict = ({ verdicts }, id) => verdicts.find(({ claim }) => claim === id);
const stored = (simulation, by) =>
  stepsBy(simulation, 'store')
    .filter(({ detail }) => detail.by === by)
    .map(({ process, detail: { entry } }) => `${process} ${entry.key}=${entry.value}`);
const adding = (path, line) => edited(path, ['\nnetwork', `\n${line}\nnetwork`]);

it.each([
  ['overlap', ['new'], []],
  ['too-small', ['old'], ['stale-read']],
  ['two-writers', ['juice'], []],
  ['new-then-old', ['new', 'old'], ['new-then-old']],
  ['write-back', ['new', 'new'], []],
  ['sloppy', ['old'], ['stale-read']],
])('%s reads %j', (path, values, seen) => {
  expect(reads(run(path))).toEqual(values);
  expect(situations(run(path))).toEqual(seen);
});

it.each([
  ['overlap', 'set R=1', ['old']],
  ['overlap', '@330ms crash S2', ['new']],
  ['too-small', 'set W=3 requestTimeout=100ms', ['new']],
  ['two-writers', 'set singleWriter=true', ['milk']],
  ['new-then-old', 'set readRepair=true', ['new', 'new']],
])('%s with "%s" reads %j', (path, line, values) => {
  expect(reads(adding(path, line))).toEqual(values);
});

it.each([
  ['too-small', 'sees-last-write', 'R + W = 3 is not more than N = 3'],
  ['sloppy', 'sees-last-write', 'sloppy quorums need not overlap'],
  ['new-then-old', 'linearizable', 'without write-back'],
  ['overlap', 'replicas-converge', 'without anti-entropy'],
])('%s gives no verdict on %s, and says why', (path, claim, reason) => {
  expect(verdict(run(path), claim)).toMatchObject({ holds: null, message: expect.stringContaining(reason) });
});

it('promises nothing to two writers that each count their own versions', () => {
  const simulation = adding('two-writers', 'set singleWriter=true');
  expect(situations(simulation)).toContain('lost-write');
  expect(verdict(simulation, 'sees-last-write')).toMatchObject({
    holds: null,
    message: expect.stringContaining('C1 and C2 both write x'),
  });
});

it('writes back only where the answers show fewer than W copies', () => {
  expect(stepsBy(run('write-back'), 'write-back').map(({ process }) => process)).toEqual(['C2']);
});

it('repairs a replica that is behind, also if its answer comes after the read has returned', () => {
  expect(stored(run('read-repair'), 'repair')).toEqual(['S3 x=new']);
  expect(stored(edited('read-repair', ['C2-S1.1', 'C2-S3.1']), 'repair')).toEqual(['S3 x=new']);
  expect(stored(edited('read-repair', [' readRepair=true', '']), 'repair')).toEqual([]);
});

it('hands a sloppy write to its replicas after the partition, and then deletes it', () => {
  expect(stepsBy(run('sloppy'), 'write')[1].detail.quorum).toEqual(['F1', 'S3']);
  expect(stored(run('sloppy'), 'handoff')).toEqual(['S1 x=new', 'S2 x=new']);
  expect(stepsBy(run('sloppy'), 'handed-off')).toHaveLength(2);
});

it('finishes no strict write before the partition ends', () => {
  const strict = edited('sloppy', [' sloppy=true', '']);
  expect(strict.trace.operations[1].return).toBeGreaterThan(800_000);
  expect(situations(strict)).toEqual([]);
});

it('goes on to the next stand-in if the first is down', () => {
  const simulation = edited(
    'sloppy',
    ['S1,S2,C2/S3,', 'S1,C2/S2,S3,'],
    ['\nnetwork', '\nset W=3\n@0s crash F1\nnetwork'],
  );
  expect(stepsBy(simulation, 'write')[1].detail.quorum).toEqual(['F2', 'S2', 'S3']);
});

it('follows one branch of the Merkle tree, and sends only the key that differs', () => {
  const simulation = run('anti-entropy');
  expect(stepsBy(simulation, 'differ').map(({ detail }) => detail.nodes)).toEqual([[1], [3], [6]]);
  expect(sends(simulation, 'Entries').flatMap(({ payload }) => payload.entries.map(({ key }) => key))).toEqual([
    'c',
    'c',
  ]);
  expect(stored(simulation, 'anti-entropy')).toEqual(['S2 c=2']);
});

it.each([
  ['overlap', 445, 'S2', 'in both quorums'],
  ['overlap', 445, 'C2', 'highest version wins'],
  ['too-small', 445, 'C2', 'stale: missed the write'],
  ['new-then-old', 505, 'C3', 'older than the last read'],
  ['write-back', 505, 'C3', ''],
])('%s at %d ms: the note of %s', (path, ms, id, note) => {
  const { cards } = contentOf(run(path), passingWorld(run(path), ms * 1000));
  expect(cards.find((card) => card.id === id).note).toBe(note);
});

it('a claim that is not promised is not upheld in a lesson’s query, although it is not broken', () => {
  const ask = (path, word) => holds(run(path), readCondition(`claim sees-last-write ${word}`).value);
  expect(['overlap', 'too-small', 'forget-values'].map((path) => ask(path, 'upheld'))).toEqual([true, false, false]);
  expect(ask('too-small', 'holds')).toBe(true);
});
