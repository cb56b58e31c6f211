import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { planFilm } from '../../src/media/film.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { galleryRun } from '../support/gallery-run.ts';
import { printed } from '../support/svg.ts';

const run = galleryRun('consensus/two-proposers');
const film = atOnce(planFilm(run, { figure: 'scene', theme: 'light' }));

it('goes forward through the whole run, and rests at each moment', () => {
  const times = film.frames.map(({ at }) => at);
  expect(times).toEqual([...new Set(times)].sort((a, b) => a - b));
  const rests = film.frames.filter(({ durationMs }) => durationMs > 1000);
  expect(rests.map(({ at }) => at)).toEqual([...new Set([0, ...moments(run).map(({ at }) => at)])]);
});

it.each([
  ['consensus/two-proposers', 'phases'],
  ['dns/walk', 'scene'],
  ['dns/walk', 'timeline'],
])('moves a message of %s from frame to frame, in the %s', (name, figure) => {
  const { frames, draw } = atOnce(planFilm(galleryRun(name), { figure, theme: 'light' }));
  const slow = frames.filter(({ isFast }) => isFast === false).slice(20, 30);
  // Without texts: the clock in the footer changes in any case.
  expect(new Set(slow.map((frame) => printed(draw(frame)).replace(/<text.*?<\/text>/g, ''))).size).toBe(10);
});
