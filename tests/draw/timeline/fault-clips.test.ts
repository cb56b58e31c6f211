import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../src/core/model/scenario.ts';
import { timeScale, xOf } from '../../../src/draw/timeline/axes/scale.ts';
import { clipsOf, extent, rowCount, visibleClips } from '../../../src/draw/timeline/faults/fault-clips.ts';
import { announceFault, describeFault, faultLabels } from '../../../src/story/faults/fault-label.ts';
import { moveLine, SNAP, stretchFault } from '../../../src/views/timeline/fault-track/fault-moves.ts';
import { scenarioOf } from '../../laws/run.ts';

const RUN = 10_000_000;
const pause: Fault = { kind: 'pause', process: 'S1', at: 1_000_000, until: 2_000_000 };
const skew: Fault = { kind: 'skew', process: 'S2', at: 1_500_000, by: -180_000 };
const crash: Fault = { kind: 'crash', process: 'S3', at: 2_000_000 };

describe('clips of the fault track', () => {
  it('share a row exactly when no moment is shared', () => {
    expect(clipsOf([pause, skew, crash], RUN).map((clip) => clip.row)).toEqual([0, 1, 0]);
    expect(rowCount(clipsOf([pause, pause, pause], RUN))).toBe(3);
    expect(rowCount(clipsOf([skew, skew], RUN))).toBe(2);
  });
  it('keep their rows while one is dragged over another', () => {
    const moved = { ...crash, at: 1_200_000 };
    expect(clipsOf([pause, skew, moved], RUN, [0, 1, 0]).map((clip) => clip.row)).toEqual([0, 1, 0]);
  });
  it('run to the end of the run where the fault is for good', () => {
    expect(clipsOf([crash], RUN)[0]).toMatchObject({ from: 2_000_000, to: RUN, open: true, instant: false });
  });
});

describe('of hundreds of clips', () => {
  const touching = Array.from({ length: 499 }, (_, index) => ({
    ...pause,
    at: index * 1000,
    until: (index + 1) * 1000,
  }));
  const whole = timeScale({ from: 0, to: RUN }, 1000);

  it('those that lie under another are not drawn, and no moment of a fault is left bare', () => {
    const clips = clipsOf(touching, RUN);
    const drawn = visibleClips(clips, whole).map((clip) => extent(clip, whole));
    expect(drawn.length).toBeLessThan(12);
    const isCovered = (at: number) => drawn.some(({ x, width }) => x <= xOf(whole, at) && xOf(whole, at) <= x + width);
    expect(clips.filter(({ from, to }) => !isCovered(from) || !isCovered(to))).toEqual([]);
  });
  it('each is drawn where the view is close enough, in another row, or one of few', () => {
    expect(visibleClips(clipsOf(touching, RUN), timeScale({ from: 0, to: 499_000 }, 4000))).toHaveLength(499);
    expect(visibleClips(clipsOf([...touching, { ...skew, at: 1500 }], RUN), whole).map(({ index }) => index)).toContain(
      499,
    );
    expect(visibleClips(clipsOf(touching.slice(0, 20), RUN), whole)).toHaveLength(20);
  });
});

describe('a fault under the hand', () => {
  it('moves with both ends, on whole milliseconds unless asked otherwise', () => {
    expect(moveLine(pause, 250_400, RUN, SNAP)).toMatchObject({ at: 1_250_000, until: 2_250_000 });
    expect(moveLine(pause, 250_400, RUN, 1)).toMatchObject({ at: 1_250_400, until: 2_250_400 });
  });
  it('stays inside the run, its length kept', () => {
    expect(moveLine(pause, -5_000_000, RUN, SNAP)).toMatchObject({ at: 0, until: 1_000_000 });
    expect(moveLine(pause, 50_000_000, RUN, SNAP)).toMatchObject({ at: 9_000_000, until: RUN });
  });
  it('is never shorter than a millisecond', () => {
    expect(stretchFault(pause, 'to', 0, RUN, SNAP)).toMatchObject({ at: 1_000_000, until: 1_001_000 });
    expect(stretchFault(pause, 'from', RUN, RUN, SNAP)).toMatchObject({ at: 1_999_000, until: 2_000_000 });
  });
  it('is for good when its end is pulled past the end of the run, and ends again when pulled back', () => {
    const forGood = stretchFault(pause, 'to', RUN + 5, RUN, SNAP);
    expect(forGood).toEqual({ kind: 'pause', process: 'S1', at: 1_000_000 });
    expect(stretchFault(forGood, 'to', 3_000_000, RUN, SNAP)).toEqual({ ...pause, until: 3_000_000 });
  });
});

describe('faults in words', () => {
  it('names what is done to whom', () => {
    const faults: readonly Fault[] = [
      {
        kind: 'partition',
        groups: [
          ['S1', 'S2'],
          ['S3', 'S4', 'S5'],
        ],
        at: 3_000_000,
        until: 5_500_000,
      },
      skew,
      { kind: 'cut', from: 'S1', to: 'S2', bothWays: false, at: 0 },
      { kind: 'degrade', from: '*', to: '*', bothWays: true, loss: 0.3, delay: [50_000, 80_000], at: 0 },
      { kind: 'trigger', process: 'S1', timer: 'heartbeat', at: 0 },
    ];
    expect(faults.map((fault) => describeFault(fault))).toEqual([
      'Partition: S1, S2 | S3, S4, S5',
      'Clock of S2 jumps −180 ms',
      'Link cut: S1 → S2',
      'All links: loss 30 %, delay 50 ms to 80 ms',
      'heartbeat of S1 runs out',
    ]);
  });
  it('uses the names of the picture, also for a message', () => {
    const label = faultLabels({}, { processes: ['S1'], clients: ['C1'], names: { S1: 'Bank', C1: 'Alice' } });
    expect(label(pause)).toBe('Bank is paused');
    expect(label({ kind: 'drop', message: 'C1-S1.2', at: 0 })).toBe('Lost message: Alice → Bank');
  });
  it('is announced with its time', () => {
    expect(announceFault(pause)).toBe('S1 is paused, from 1.000 s to 2.000 s');
    expect(announceFault(skew)).toBe('Clock of S2 jumps −180 ms, at 1.500 s');
    expect(announceFault(crash)).toBe('S3 is down, from 2.000 s on');
  });
});

it.each([
  ['to S2 from S1', 'every message from S1 to S2'],
  ['from S1', 'every message from S1'],
  ['to S2,S3 RequestVote', 'every RequestVote to S2,S3'],
  ['AppendEntries entries.length>0 from S1', 'every AppendEntries from S1 with entries'],
  ['2nd to S2', '2nd message to S2'],
])('a fault on the messages "%s" is labelled in reading order', (messages, words) => {
  const { scenario, protocol } = scenarioOf(`raft duration=1s\n@0s delay ${messages} by=50ms`);
  expect(faultLabels(protocol, scenario)(scenario.faults[0])).toBe(`50 ms late: ${words}`);
});
