import { expect, it } from 'vitest';
import { pointOn } from '../../../src/draw/track.ts';
import { parseLinks } from '../../../src/protocols/routing/algorithm/graph.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { linkTarget, surfaceOf } from '../../../src/views/scene/surface.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { steps, stepsBy } from '../../support/run-queries.ts';
import { momentTimes, SIZES, sceneOf } from '../../support/scenes.ts';

const ROUTERS = ['S1', 'S2', 'S3', 'S4'];
const namesOf = (links) => links.map(({ from, to }) => `${from}-${to}`).join(' ');
const hopsAt = (run, router) => stepsBy(run, 'route', router).map(({ detail }) => detail.hops);

it('reads shapes and single links, each link once', () => {
  expect(namesOf(parseLinks('Line, s4–s2,S2-S1', ROUTERS).value)).toBe('S1-S2 S2-S3 S2-S4 S3-S4');
});

it.each([
  ['star', 'is not line, ring, mesh or a link'],
  ['S1-S9', 'must join two of S1, S2, S3, S4'],
  ['S2-S2', 'joins a router to itself'],
  ['ring,'.repeat(65), 'more than 64 links'],
])('refuses bad links, case %#', (text, error) => {
  expect(parseLinks(text, ROUTERS).error).toContain(error);
});

it('counts to infinity with distances, and gives up at once with paths', () => {
  expect(hopsAt(galleryRun('routing/count-to-infinity'), 'S2')).toEqual([1, 3, 5, 7, 9, 11, 13, 15, null]);
  expect(hopsAt(galleryRun('routing/bgp-paths'), 'S2')).toEqual([1, null]);
});

it.each(['distance', 'split-horizon', 'path'])('finds the detour, and returns after the cut, with %s', (mode) => {
  const text = `set mode=${mode} links=ring,S3-S6\n@1s..4s cut S1-S2`;
  const tablesAt = (seconds) => {
    const run = runText(`routing processes=6 duration=${seconds}s\n${text}`);
    return ['S2', 'S3', 'S4', 'S5', 'S6'].map((router) => hopsAt(run, router).at(-1));
  };
  expect(tablesAt(4)).toEqual([3, 2, 3, 2, 1]);
  expect(tablesAt(6)).toEqual([1, 2, 3, 2, 1]);
});

it('counts the packets of a wiped source apart from its earlier ones', () => {
  const run = runText('routing duration=3s\n@1.5s wipe S4');
  const { length } = steps(run, 'originate');
  expect(outcomeOf(run).text).toContain(`${length} of ${length} packets arrived`);
});

it.each([false, true])('draws only the edges, also of eight routers (exported: %s)', (standsAlone) => {
  const { inputAt, drawer } = sceneOf(runText('routing processes=8 duration=1s\nset links=S1-S2,S2-S6,S7-S8'));
  const { links } = drawer(SIZES.laptop)({ ...inputAt(500_000), standsAlone });
  expect(namesOf(links.filter(({ shapes }) => shapes.length > 0))).toBe('S1-S2 S2-S6 S7-S8');
});

it.each(['laptop', 'phone'])('opens a link that is pressed in its middle at any moment, on a %s', (size) => {
  const run = galleryRun('routing/tables');
  const { inputAt, drawer } = sceneOf(run);
  for (const at of momentTimes(run)) {
    const picture = drawer(SIZES[size])(inputAt(at));
    const { frame, scale, links } = picture;
    const { pick } = surfaceOf(picture, SIZES[size], () => at, false);
    const picked = links
      .map(({ track }) => pointOn(track, 0.5))
      .map(({ x, y }) => pick({ x: (x - frame.x) * scale, y: (y - frame.y) * scale }));
    expect(picked, String(at)).toEqual(links.map(linkTarget));
  }
});
