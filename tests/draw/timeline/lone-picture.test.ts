import { expect, it } from 'vitest';
import { centreOf } from '../../../src/core/base/geometry.ts';
import { printText } from '../../../src/core/scenario/text/print.ts';
import { xOf } from '../../../src/draw/timeline/axes/scale.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { timelineOf } from '../../support/timeline.ts';

const still = (name) => timelineOf(galleryRun(name), { standsAlone: true });
const orderOf = ({ laneArea }) => laneArea.rows.ordered.map(({ lane }) => laneArea.trace.lanes[lane]);

function edited(name, fault, at) {
  const { scenario, protocol } = galleryRun(name);
  return timelineOf(runText(`${printText(scenario, protocol)}\n${fault}`), { standsAlone: true, at });
}

it('shows the end of a log that is far behind', () => {
  const { words } = timelineOf(galleryRun('raft/far-behind'), { standsAlone: true, at: 6_010_714 });
  expect(words).toContain('13');
  expect(words).not.toContain('empty');
});

it('keeps the sides of overlapping partitions together', () => {
  const order = orderOf(edited('raft/cap-refuse', '@2.88s..6.88s partition S1,S2,S3,S4,C1,C2/S5', 3_600_000));
  const places = ['S1', 'S2', 'C2'].map((id) => order.indexOf(id));
  expect(Math.max(...places) - Math.min(...places)).toBe(2);
});

it('has no fence towards a client that the partition leaves out', () => {
  const fences = still('primary-backup/lost-write').layers.ground.filter(({ dash }) => dash);
  expect(fences.map(({ kind }) => kind)).toEqual(['path']);
});

it('shows no value before the message that brings it', () => {
  expect(still('fencing/figure-8-5').words).not.toContain('highest token: 34');
  expect(still('fencing/a-read-counts-too').words).toContain('highest token: 34');
  const { texts, arrows } = still('cache/set-on-write');
  const { x } = arrows.find(({ words }) => words === 'set $15').points.at(-1);
  expect(texts.filter(({ text, box }) => text === 'before' && box.x < x)).toEqual([]);
});

it('keeps distant events apart under a slow message', () => {
  const { trace, scale } = edited('fencing/write-in-flight', '@4.9s crash K1', 3_175_726).laneArea;
  expect(xOf(scale, trace.at(trace.steps('expire')[0])) - xOf(scale, 1_500_000)).toBeGreaterThan(20);
});

it.each(['timeouts/four-causes', 'dvv/two-replicas'])('has no arrow or label on a foreign lane in %s', (name) => {
  const drawn = still(name);
  const order = orderOf(drawn);
  for (const { from, to, box } of drawn.arrows) {
    expect(Math.abs(order.indexOf(from) - order.indexOf(to))).toBe(1);
    const { y } = centreOf(box);
    expect([from, to]).toContain(order[drawn.laneArea.rows.ordered.findIndex(({ top, height }) => y < top + height)]);
  }
});

it('has the result of an operation whose reply it draws', () => {
  expect(still('rpc/retried-with-key').words).toContain('rent+=700 ok');
});

it('names the retry at its event, and draws the repeated reply', () => {
  const { texts, arrows } = still('rpc/retried-with-key');
  expect(centreOf(texts.find(({ text }) => text === 'Client retries').box).x).toBeCloseTo(arrows[2].points[0].x, -2);
  expect(arrows.at(-1)).toMatchObject({ step: 4, words: 'receipt 1' });
});
