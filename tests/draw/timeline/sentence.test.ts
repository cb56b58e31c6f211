import { expect, it } from 'vitest';
import { centreOf } from '../../../src/core/base/geometry.ts';
import { withUnbrokenVectors } from '../../../src/core/model/trace/logical-clock.ts';
import { passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { FONTS, wrapped } from '../../../src/draw/text.ts';
import { measuresOf } from '../../../src/draw/timeline/moment/draw-spotlight.ts';
import { diagrams } from '../../../src/protocols/vector/figures/diagrams.ts';
import { moments } from '../../../src/story/moments/moments.ts';
import { misleading } from '../../laws/timeline-truths.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { timelineOf } from '../../support/timeline.ts';

const still = (name) => timelineOf(galleryRun(name), { standsAlone: true });
const TWO_PARTITIONS = `raft seed=42 clients=0 duration=3s
@500ms..1s partition S1,S4/S2,S3,S5
@1.5s..2.5s partition S2,S4/S1,S3,S5`;

it.each([
  'vector/two-processes',
  'fencing/tokens-forgotten',
  'lease/store-leader-dies',
  'ping-heartbeat/bounded-delays',
])('does not mislead in %s', (name) => {
  expect(misleading(still(name))).toEqual([]);
});

it('ends lost messages at a second partition, whose sides are not together', () => {
  expect(misleading(timelineOf(runText(TWO_PARTITIONS)))).toEqual([]);
});

it('has one bracket for a silence and the timer that measures it', () => {
  const { trace, spotlight } = still('ping-heartbeat/bounded-delays').laneArea;
  expect(measuresOf(trace, spotlight)).toMatchObject([{ lane: 2, words: 'no heartbeat for 185 ms' }]);
});

it('has the first try of a message that is sent again', () => {
  expect(still('chain/one-dies').words).toContain('lost: x=6');
});

it('lines logs up under their indices', () => {
  const { stateTexts: texts } = still('raft/figure-7');
  const { x } = centreOf(texts.find((one) => one.text === '8').box);
  const column = texts.filter((one) => /^\d$/.test(one.text) && Math.abs(centreOf(one.box).x - x) < 1);
  expect(column.map((one) => one.text)).toEqual(['8', '6', '6', '6', '6', '3']);
});

it.each([{ standsAlone: true }, {}, { height: 300 }])(
  'has all logs, with terms, when entries are replaced: %o',
  (view) => {
    const run = runText(
      'raft seed=42 clients=2 duration=3s\n@500ms..2s partition S4,S5,C1/S1,S2,S3,C2\n@300ms C1 write x=1\n@600ms C1 write x=2\n@1s C2 write x=3',
    );
    const { at } = moments(run).find((one) => one.text.includes('replaces its entries'));
    const { words, stateTexts } = timelineOf(run, { at, ...view });
    expect(stateTexts.filter(({ text }) => text === 'x=1')).toHaveLength(5);
    expect(words).toEqual(expect.arrayContaining(['t1', 't2']));
  },
);

it('compares two vectors in the order of the panel', () => {
  const run = galleryRun('vector/two-processes');
  const [event, other] = run.trace.steps('stamp').slice(-2);
  for (const selection of [undefined, { kind: 'event', event, other }, { kind: 'event', event: other, other: event }]) {
    const signs = timelineOf(run, { at: run.reached, selection }).words.flatMap(
      (one) => /^\w: \d+ (.)/.exec(one)?.[1] ?? [],
    );
    const blocks = diagrams.vectors({ ...run, world: passingWorld(run, run.reached), selection, width: 600 });
    expect(blocks.flatMap(({ shapes }) => shapes.flatMap((one) => one.text?.match(/^[<=>]$/) ?? []))).toEqual(signs);
  }
});

it('breaks no line inside a vector', () => {
  expect(wrapped('It has [2 2 2].', FONTS.label, 70)).toEqual(['It has', '[2 2 2].']);
  expect(withUnbrokenVectors('It has [2 2 2].').split(' ')).toHaveLength(3);
});
