import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { centreOf } from '../../../src/core/base/geometry.ts';
import { passingWorld } from '../../../src/core/sim/engine/simulation.ts';
import { arrangeScene } from '../../../src/draw/scene/forms.ts';
import { measureScene, sceneAt } from '../../../src/tell/still-scene.ts';
import { surfaceOf } from '../../../src/views/scene/surface.ts';
import { galleryRun } from '../../support/gallery-run.ts';
import { SIZES } from '../../support/scenes.ts';

function pictureOf(name: string, at: number) {
  const simulation = galleryRun(name);
  return arrangeScene(atOnce(measureScene(simulation)), SIZES.phone)(sceneAt(simulation, passingWorld(simulation, at)));
}

it('names every node on the ring, and a press on its name is one on the node', () => {
  const { labels, frame, scale, ...rest } = pictureOf('chord/lookup', 0);
  const { pick } = surfaceOf({ labels, frame, scale, ...rest }, SIZES.phone, () => 0, false);
  const names = rest.cards.flatMap(({ shapes }) => shapes).filter(({ text = '' }) => /^N\d/.test(text));
  const pressed = names.map(({ box }) => {
    const { x, y } = centreOf(box);
    return pick({ x: (x - frame.x) * scale, y: (y - frame.y) * scale }, 0)?.process;
  });
  expect(pressed.join()).toBe('N1,N8,N14,N21,N32,N38,N42,N48,N51,N56');
});

it('shows the finger table of figure 4 of the Chord paper, and marks a finger only once it is used', () => {
  const fingersAt = (at: number) =>
    pictureOf('chord/lookup', at).ground.filter(({ text = '' }) => text.startsWith('→'));
  const markedAt = (at: number) => fingersAt(at).flatMap(({ text, fill }) => (fill === 'surface' ? [text] : []));
  expect(fingersAt(50_000).map(({ text }) => text.slice(2))).toEqual(['N14', 'N14', 'N14', 'N21', 'N32', 'N42']);
  expect([50_000, 95_000, 140_000].map(markedAt)).toEqual([[], ['→ N42'], ['→ N51', '→ N42']]);
});

it('names all keys, and lets those that have moved stand out', () => {
  const { labels } = pictureOf('consistent-hashing/add-a-server', 215_000);
  const keys = labels.filter(({ text = '' }) => /^[a-z]{3}$/.test(text));
  expect(keys).toHaveLength(12);
  expect(keys.filter(({ fill }) => fill === 'surface').map(({ text }) => text)).toEqual(['eel', 'fox', 'pie']);
});
