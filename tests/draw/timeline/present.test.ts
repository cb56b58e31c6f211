/** The timeline shows what is so at the playhead. */
import { expect, it } from 'vitest';
import { centreOf } from '../../../src/core/base/geometry.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { timelineOf } from '../../support/timeline.ts';

const SHEET = `vector duration=2s
network delay=200ms
set chatter=false
@125ms trigger S1 timer=local
@325ms trigger S1 timer=toS2:325ms
@225ms trigger S3 timer=local
@850ms trigger S2 timer=toS3:325ms
@550ms trigger S3 timer=toS1:925ms`;
const READ = 'quorum duration=1s\nnetwork delay=20ms\n@300ms C1 read x';

function headsOf({ layers }) {
  return layers.words.filter(({ dash, tip }) => dash && tip).map(({ tip }) => tip);
}

it('leads each travelling message to the lane of its receiver', () => {
  const drawn = timelineOf(runText(READ), { at: 310_000, spotlight: undefined });
  const lanes = headsOf(drawn).map(({ y }) => drawn.laneArea.rows.rows.findIndex((row) => Math.abs(row.y - y) < 8));
  expect(lanes.toSorted()).toEqual([0, 1, 2]);
});

it('ends a travelling message at a cut that is there, but not at one that is still to come', () => {
  const arriving = (cut) =>
    headsOf(timelineOf(runText(`${READ}\n${cut} cut C1-S3`), { at: 310_000, spotlight: undefined })).length;
  expect(['@100ms', '@315ms'].map(arriving)).toEqual([2, 3]);
});

it('names a later fault as later', () => {
  const { words } = timelineOf(runText(`${READ}\n@315ms crash S3`), { at: 310_000, spotlight: undefined });
  expect(words.filter((one) => one.includes('crashed'))).toEqual(['later: crashed']);
});

it('has the role of each lane where it enters the window', () => {
  const { texts, laneArea } = timelineOf(galleryRun('raft/leader-crashes'), { at: 6_000_000, spotlight: undefined });
  const named = laneArea.rows.ordered.filter(({ y }) =>
    texts.some(
      ({ text, box }) =>
        /^(leader|follower|crashed)/.test(text) && box.x < 200 && y - centreOf(box).y > 0 && y - centreOf(box).y < 16,
    ),
  );
  expect(named.map(({ lane }) => lane)).toEqual([0, 1, 2, 3, 4]);
});

it('has the state of the playhead between two moments', () => {
  const run = runText('raft seed=42 duration=3s\n@1s..2s every=100ms C1 write x');
  const logAt = (at) => timelineOf(run, { at }).stateTexts.map(({ text }) => text);
  expect(logAt(1_790_000)).toContain('x=8');
  expect(logAt(1_790_000)).not.toContain('x=9');
  expect(logAt(1_790_000)).toContain('…');
});

it('shows two leaders at once in the band', () => {
  const { words, layers } = timelineOf(galleryRun('raft/leader-paused'), { at: 3_368_000 });
  expect(words).toContain('S3 (term 2) & S4 (term 1) each act as leader');
  expect(layers.lines.filter(({ fill }) => fill === 'red')).toHaveLength(1);
});

it('draws the write whose reply was dropped at the result, and folds the others', () => {
  const run = runText('primary-backup duration=6s\n@100ms..5s every=200ms C1 write x\n@0s drop S1-C1.7');
  const { excerpt, trace } = timelineOf(run, { at: run.reached }).laneArea;
  expect(excerpt.folds.some(({ isIdle }) => !isIdle)).toBe(true);
  expect(excerpt.flights.filter(({ ending }) => ending === 'lost').map(({ send }) => trace.address(send))).toEqual([
    'S1-C1.7',
  ]);
});

it('has a timestamp for every event of a sheet, also on a phone', () => {
  const { layers, laneArea } = timelineOf(runText(SHEET), { at: 1_475_000, width: 390, height: 440 });
  expect(layers.stamps.filter(({ kind }) => kind === 'text')).toHaveLength(laneArea.trace.steps('stamp').length);
});

it('shows vector and Lamport timestamps together, whichever the processes keep', () => {
  const stampsOf = (text) =>
    timelineOf(runText(text), { at: 2_000_000, clocks: 'both', width: 1600 }).layers.stamps.flatMap(
      (one) => one.text ?? [],
    );
  const wanted = [
    '[1 0 0] L1',
    '[0 0 1] L1',
    '[2 0 0] L2',
    '[0 0 2] L2',
    '[2 1 0] L3',
    '[2 2 0] L4',
    '[2 2 3] L5',
    '[3 0 2] L3',
  ];
  expect(stampsOf(SHEET)).toEqual(wanted);
  expect(stampsOf(SHEET.replace('vector', 'lamport'))).toEqual(wanted);
});
