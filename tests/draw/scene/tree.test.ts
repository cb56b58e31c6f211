import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { centreOf } from '../../../src/core/base/geometry.ts';
import { passingWorld, runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { checkScene } from '../../../src/draw/scene/check-scene.ts';
import { arrangeScene } from '../../../src/draw/scene/forms.ts';
import { cardName } from '../../../src/draw/scene/spoken.ts';
import { pointOn } from '../../../src/draw/track.ts';
import { measureScene, sceneAt } from '../../../src/tell/still-scene.ts';
import { surfaceOf } from '../../../src/views/scene/surface.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { defectsOf, SIZES } from '../../support/scenes.ts';

function pictureOf(run, at, size = SIZES.laptop) {
  const input = sceneAt(run, passingWorld(run, at));
  const picture = arrangeScene(atOnce(measureScene(run)), size)(input);
  return { ...picture, input, words: picture.labels.flatMap(({ text }) => text ?? []) };
}

describe('the tree form', () => {
  const fork = galleryRun('nakamoto/fork');

  it('puts rival blocks in one column, and each name at its tip', () => {
    const { labels } = pictureOf(fork, 2_700_000);
    const places = ['Alice, Bob', 'A2', 'C2', 'Carol'].map((words) =>
      centreOf(labels.find(({ text }) => text === words).box),
    );
    for (const { x } of places) expect(x).toBeCloseTo(places[0].x);
    expect(places).toEqual(places.toSorted((a, b) => a.y - b.y));
  });

  it('has cards, links and messages to press on a phone', () => {
    const picture = pictureOf(fork, 3_100_000, SIZES.phone);
    const { cards, links, focus, scale } = picture;
    const { pick } = surfaceOf(picture, SIZES.phone, () => 3_100_000, false);
    const press = ({ x, y }) => pick({ x: x * scale, y: y * scale });
    expect(cards.map(({ box }) => press(centreOf(box)).process)).toEqual(['M1', 'M2', 'M3']);
    expect(focus.map(({ box }) => press(centreOf(box)).kind)).toEqual(['message', 'message']);
    const outer = { from: 'M1', to: 'M3' };
    const { track } = links.find(({ from, to }) => from === outer.from && to === outer.to);
    expect(press(pointOn(track, 0.5))).toEqual({ kind: 'link', ...outer });
  });

  it('reads out each chain with its card', () => {
    const { cards, input } = pictureOf(galleryRun('nakamoto/private-chain'), 1_500_000);
    expect(cardName(cards[0], input.content)).toContain('secret chain Start E1 (Eve pays Eve)');
  });

  it('keeps the tips, the payment and the fork when it folds', () => {
    const { words } = pictureOf(galleryRun('nakamoto/six-confirmations'), 7_000_000, SIZES.phone);
    expect(words).toEqual(expect.arrayContaining(['Start', 'A1', 'E2', '+3', 'A6']));
  });

  it('stays readable with hundreds of blocks, many forks and a node that is far behind', () => {
    const run = runText(
      'nakamoto processes=5 duration=30s\nnetwork delay=20..80ms\nset blockInterval=100ms\n@2s crash M2',
    );
    const times = Array.from({ length: 15 }, (_, index) => (index + 1) * 1_900_000);
    expect(defectsOf(run, Object.values(SIZES), times)).toEqual([]);
    expect(pictureOf(run, 29_000_000, SIZES.phone).words).toContain('Bob');
  });

  it.each([0, 1, 1000])('draws a tree of %i siblings, and says if some have no room', (length) => {
    const blocks = Array.from({ length }, (_, index) => ({ id: `b${index}`, height: 1, parent: 'root' }));
    const run = runToEnd({ ...fork.scenario }, { ...fork.protocol, scene: () => ({ tree: { blocks } }) });
    expect(defectsOf(run, [SIZES.phone], [0])).toEqual([]);
    expect(pictureOf(run, 0).words.includes('not drawn:')).toBe(length > 1);
  });

  const a = { id: 'a', height: 0 };
  it.each([
    [{}, 'scene.tree needs the key blocks'],
    [{ blocks: [{ ...a, height: 0.5 }] }, 'must be a whole number'],
    [{ blocks: [a, { ...a }] }, 'two blocks have the id "a"'],
    [{ blocks: [{ ...a, parent: 'a' }] }, "must be more than its parent's 0"],
    [{ blocks: [a], tips: { S1: 'b' } }, 'tips.S1 must be the id of a listed block'],
    [{ blocks: [a], tips: { S9: 'a' } }, 'is no process of this run'],
  ])('refuses %j', (tree, error) => {
    expect(checkScene({ tree }, ['S1']).error).toContain(error);
  });
});
