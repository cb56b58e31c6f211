/** Pictures that are true, but could be read wrongly. */
import { describe, expect, it } from 'vitest';
import { padded } from '../../../src/core/base/geometry.ts';
import { passesThrough } from '../../../src/draw/track.ts';
import { figureSvg } from '../../../src/media/picture-file.ts';
import { runText } from '../../support/gallery-run.ts';
import { timelineOf } from '../../support/timeline.ts';

const PASSING = `vector processes=P,Q,R duration=600ms
set chatter=false
@100ms trigger P timer=toR:300ms
@250ms trigger Q timer=local
@500ms trigger R timer=local`;
const OWN_TITLE = `vector processes=P,Q duration=600ms
set chatter=false
@100ms trigger P timer=toQ:200ms
@200ms trigger P timer=local
mark say at=end text="My own title"`;
const CROSSING = `broadcast processes=P,Q,R duration=900ms
network delay=100ms
set order=causal relay=false chatter=0
@100ms trigger P timer=broadcast:x
@300ms trigger Q timer=broadcast:y
@380ms trigger P timer=broadcast:z
@0s delay Q-P.1 by=200ms
@0s delay Q-R.1 by=240ms`;
const NAMED = `lamport processes=P,Q,R,S duration=600ms
set chatter=false
@100ms trigger P timer=toR:200ms
@400ms trigger R timer=toS:100ms
mark name at="first send Message on P to R" text="x"`;
const NUMBERED = `broadcast processes=P,Q,R duration=700ms
network delay=100ms
set order=fifo relay=false chatter=0
@100ms trigger P timer=broadcast:m7
@150ms trigger Q timer=broadcast:m8
@400ms trigger P timer=broadcast:m9`;

describe.each([{}, { standsAlone: true }])('%o', (view) => {
  const atEnd = (text, options = {}) => {
    const run = runText(text);
    return timelineOf(run, { at: run.reached, ...view, ...options });
  };

  it('leads an arrow past the timestamps of other lanes', () => {
    const { arrows, texts } = atEnd(PASSING);
    const { box } = texts.find(({ text }) => text === '[0 1 0]');
    expect(passesThrough(arrows[0].points, padded(box, 5))).toBe(false);
  });

  it('drops the comparison with the sentence that it explains', () => {
    expect(atEnd(OWN_TITLE).words.join()).not.toMatch(/counter|concurrent|before/);
  });

  it('keeps a label away from the other arrow', () => {
    const [y, z] = atEnd(CROSSING).arrows;
    expect(passesThrough(z.points, padded(y.box, 12)) || passesThrough(y.points, padded(z.box, 12))).toBe(false);
  });

  it('pins a name between the lanes, and calls a process S by its id', () => {
    const { layers, laneArea, names } = atEnd(NAMED);
    const dotY = Number(layers.authored[0].path.match(/[\d.]+/g)[1]);
    expect(Math.min(...laneArea.rows.ordered.map(({ y }) => Math.abs(y - dotY)))).toBeGreaterThan(20);
    expect(names.at(-1).text).toBe('S');
  });

  it('gives an arrow its head at the edge of a timestamp', () => {
    expect(atEnd(NAMED).layers.lines.filter(({ fill }) => fill === 'muted')).toHaveLength(2);
  });

  it('has dots and no timestamps when the clock is switched off', () => {
    const { lines, stamps } = atEnd(NAMED, { clocks: 'none' }).layers;
    expect([lines.filter(({ kind, fill }) => kind === 'rect' && fill === 'ink').length, stamps.length]).toEqual([4, 0]);
    for (const text of [NAMED, PASSING]) expect(atEnd(text, { clocks: 'none' }).words.join()).not.toMatch(/\d/);
  });

  it('leaves out serial numbers that the sentence does not name', () => {
    expect(atEnd(NUMBERED).words.filter((words) => /^#?\d$/.test(words))).toEqual(['1', '2']); // the two steps
  });
});

it('calls a hidden process S by its id', () => {
  const run = runText('broadcast processes=S,P,Q duration=500ms\nmark hide at=start on=S');
  expect(figureSvg(run, run.reached, { figure: 'timeline' })).toContain('Not drawn: S.');
});

it.each([{}, { width: 374, height: 260 }, { window: { from: 2e6, to: 2.2e6 } }])('shows a skew in %o', (view) => {
  const run = runText('raft duration=3s\n@1s skew S2 by=200ms');
  expect(timelineOf(run, { at: run.reached, ...view }).words.join()).toMatch(/\+200\sms/);
});
