import { expect, it } from 'vitest';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { contentOf } from '../../../src/draw/scene/input/content.ts';
import { logOf } from '../../../src/draw/scene/logs/cell.ts';
import { galleryRun } from './raft-run.ts';

function logsAt(path: string, ms: number) {
  const run = galleryRun(path);
  return contentOf(run, worldAt(run, ms * 1000), 'logs');
}

it.each([
  ['figure-8', 2239, ['S1 S2 S3']],
  ['switch-at-once', 817, ['S1 S2', 'S3 S4 S5']],
])('frames the majorities of %s', (path, ms, majorities) => {
  expect(logsAt(path, ms).groups.map(({ of }) => of.toSorted().join(' '))).toEqual(majorities);
});

it('marks the leader that lacks a committed entry, and not the servers that have it', () => {
  const { cards } = logsAt('figure-8-broken', 3314);
  const marked = cards.filter((card) => logOf(card).cells.some(({ hue }) => hue === 'fault'));
  expect(marked.map(({ id }) => id)).toEqual(['S5']);
});
