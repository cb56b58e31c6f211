import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { centreOf, distanceToBox } from '../../../src/core/base/geometry.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { checkScene } from '../../../src/draw/scene/check-scene.ts';
import { positionOf } from '../../../src/draw/scene/elements/travelling.ts';
import { arrangeScene, withNeedsOf } from '../../../src/draw/scene/forms.ts';
import { linesOf } from '../../../src/draw/scene/overlays/with-reason.ts';
import { cardName } from '../../../src/draw/scene/spoken.ts';
import { distanceToTrack, pointOn, trackThrough } from '../../../src/draw/track.ts';
import { measureScene, sceneAt } from '../../../src/tell/still-scene.ts';
import { surfaceOf } from '../../../src/views/scene/surface.ts';
import { runText } from '../../support/gallery-run.ts';
import { defectsOf, momentTimes, SIZES } from '../../support/scenes.ts';

const RAFT = 'raft seed=42 duration=1s';

function draw(text: string, ms: number, more = {}, size = SIZES.laptop) {
  const run = runText(text);
  const input = { ...sceneAt(run, worldAt(run, ms * 1000)), ...more };
  const picture = arrangeScene(withNeedsOf(atOnce(measureScene(run)), input), size)(input);
  const names = picture.cards.map((card) => cardName(card, input.content));
  const words = picture.labels.flatMap((shape) => (shape.kind === 'text' ? [shape.text] : []));
  const press = ({ x, y }, trail = []) =>
    surfaceOf(
      picture,
      SIZES.laptop,
      () => ms * 1000,
      false,
      () => trail,
    ).pick({ x: x * picture.scale, y: y * picture.scale }, 0);
  return { ...picture, names, words, press, input };
}

describe('a crowd', () => {
  it.each([2, 3, 7, 9, 16])('of %i fits into every box', (count) => {
    for (const protocol of ['raft', 'gossip', 'swim', 'election']) {
      const run = runText(`${protocol} processes=${count} duration=400ms`);
      expect(defectsOf(run, Object.values(SIZES), momentTimes(run)), protocol).toEqual([]);
    }
  });

  it('names role, term and votes, but not the votes needed, which a lesson asks for', () => {
    expect(draw(RAFT, 160).names[3]).toMatch(/^S4, candidate, term 1 on disk, votes 1 of 5/);
  });

  it('has an arc for each running election timer', () => {
    const { cards } = draw(`${RAFT}\n@200ms crash S1`, 300);
    expect(cards.filter(({ timer }) => timer?.arc).map(({ content }) => content.id)).toEqual(['S2', 'S3', 'S5']);
  });

  it('marks faults of processes, clocks and links', () => {
    const faults = ['crash S1', 'pause S2', 'drift S3 ppm=200000', 'cut S4-S5'].map(
      (fault) => `@200ms..900ms ${fault}`,
    );
    const { words, links } = draw([RAFT, ...faults].join('\n'), 300);
    expect(words).toEqual(expect.arrayContaining(['crashed', 'paused', '2 messages wait', 'clock +20 %']));
    expect(links.filter(({ fault }) => fault !== '')).toMatchObject([{ from: 'S4', to: 'S5' }]);
  });

  it('has a wall across the links between two groups while a partition lasts', () => {
    const text = `${RAFT}\n@200ms..400ms partition S1,S2/S3,S4,S5`;
    expect([199, 200, 400].map((ms) => draw(text, ms).words.includes('partition'))).toEqual([false, true, false]);
    expect(draw(text, 300).links.filter(({ fault }) => fault !== '')).toHaveLength(6);
  });

  it('ends an arrow at the wall that its message cannot pass', () => {
    const { focus, ground } = draw(`${RAFT}\n@0s partition S1,S2/S3,S4,S5`, 158.272);
    const end = focus.find(({ to }) => to === 'S1').points.at(-1);
    const wall = ground.filter(({ stroke }) => stroke === 'fault').flatMap(linesOf);
    expect(Math.min(...wall.map((part) => distanceToTrack(end, trackThrough(part))))).toBeLessThan(0.2);
  });

  it('draws a one-way cut beside an arrow in the other direction', () => {
    const crossAt = (ms: number) =>
      draw(`${RAFT}\n@0s cut S1->S4`, ms)
        .links.find(({ fault }) => fault !== '')
        .shapes.at(-1);
    expect(crossAt(158.272)).not.toEqual(crossAt(100));
  });

  it('labels a cut at the cross of the message that it loses', () => {
    const { links, focus } = draw(
      'raft seed=42 duration=8s\n@1s..7.5s every=300ms C1 write x\n@2s..5s cut S4->S1',
      2242.677,
    );
    const { cross } = focus.find(({ fate }) => fate === 'lost');
    expect(distanceToBox(centreOf(cross), links.flatMap(({ label }) => label)[0].box)).toBeLessThan(24);
  });

  it('draws only what a lesson shows', () => {
    const { cards, links, focus } = draw(RAFT, 160, { only: ['S1', 'S4'] });
    expect([cards.length, links.length, focus.length]).toEqual([2, 1, 1]);
  });

  it('has a strong arrow to each node that learns, and a curve that ends at the playhead', () => {
    const { focus, cards, input } = draw('gossip seed=9 duration=900ms\nnetwork delay=40ms', 340);
    expect(focus.filter(({ weight }) => weight === 'key').map(({ to }) => to)).toEqual(['S5', 'S8']);
    expect(cards.filter(({ content }) => content.hue === 'accent').map(({ content }) => content.id)).toEqual([
      'S5',
      'S8',
    ]);
    expect(input.content.scene.crowd.curve.values).toEqual([1, 2, 4, 5, 7]);
  });

  it('shows the last entry of a log that is far behind, after a break in the ruler', () => {
    const lines = ['@1s..4s every=100ms C1 write x', '@2s partition S4,S5,C2/S1,S2,S3,C1', '@3.9s C2 write y=7 via=S4'];
    const { words } = draw(['raft clients=2 seed=42 duration=4s', ...lines].join('\n'), 3990);
    expect(words).toEqual(expect.arrayContaining(['y=7', '···']));
  });

  it.each([
    [5, SIZES.phone],
    [9, SIZES.phone],
    [5, { width: 375, height: 280 }],
  ])('shows the entry that each of %i servers has just got in %o', (count, size) => {
    const { words } = draw(`raft processes=${count} seed=42 duration=1s\n@600ms C1 write x=101`, 900, {}, size);
    expect(words.filter((one) => one.startsWith('x=101')).length).toBeGreaterThanOrEqual(count);
  });

  it('has no column in which no log has an entry', () => {
    const text = `${RAFT}\n@400ms C1 write x=1`;
    expect(draw(text, 300).words.filter((one) => one === 'empty')).toHaveLength(5);
    expect(draw(text, 500).words.filter((one) => /^\d+$/.test(one))).toEqual(['1']);
  });

  it('is checked in code of one’s own', () => {
    expect(JSON.stringify(checkScene({ crowd: { curve: { title: 'a' } } }, ['S1']))).toContain(
      'scene.crowd.curve needs the key axis',
    );
  });
});

describe('a press on a crowd', () => {
  it('finds a disc, its rows, a link, or nothing', () => {
    const { cards, links, press } = draw(RAFT, 200);
    for (const { box } of [cards[0], ...cards[0].rows])
      expect(press(centreOf(box))).toEqual({ kind: 'process', process: 'S1' });
    expect(press(pointOn(links[0].track, 0.5))).toEqual({ kind: 'link', from: 'S1', to: 'S2' });
    expect(press({ x: 1, y: 1 })).toBeUndefined();
  });

  it('finds a process by its tag', () => {
    const { labels, press } = draw(`${RAFT}\n@0s skew S2 by=50ms`, 200);
    expect(press(centreOf(labels.find(({ text }) => text?.includes('+50')).box))).toEqual({
      kind: 'process',
      process: 'S2',
    });
  });

  it('finds a message where it was a moment ago', () => {
    const { flights, press } = draw('raft seed=42 duration=1s\nnetwork delay=40ms', 900, { upcoming: [] });
    const { sentAt, arrivesAt } = flights[0].message;
    const earlier = sentAt + (900_000 - sentAt) / 10;
    const seen = positionOf(flights[0], earlier);
    expect(arrivesAt).toBeGreaterThan(900_000);
    expect(press(seen)).not.toMatchObject({ message: flights[0].message.address });
    expect(press(seen, [earlier])).toMatchObject({ message: flights[0].message.address });
  });
});
