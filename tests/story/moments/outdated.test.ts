import { expect, it } from 'vitest';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { plainText, sentenceParts } from '../../../src/draw/sentence.ts';
import { sentenceAt } from '../../../src/draw/sentence-at.ts';
import { figureSvg } from '../../../src/media/picture-file.ts';
import { moments } from '../../../src/story/moments/moments.ts';
import { sceneAt } from '../../../src/tell/still-scene.ts';
import { galleryRun } from '../../support/gallery-run.ts';

const run = galleryRun('raft/old-leader-comes-back');
const append = moments(run).find(({ text }) => text.startsWith('C1 has sent x=11 again. S3 appends x=11'));
const arrowsAt = (at: number) => sceneAt(run, worldAt(run, at), undefined, append).focus;

it('a moment has no date at its own time, and keeps its arrows while they travel', () => {
  expect(plainText(sentenceParts(run, worldAt(run, append.at), append))).toBe(append.text);
  expect(arrowsAt(append.at + 1000)).toHaveLength(5);
});

it('over a newer state its sentence is grey and dated, and its arrows are gone', () => {
  const parts = sentenceParts(run, worldAt(run, 4_240_000), append);
  expect(plainText(parts)).toBe(`${append.text} (at 3.530 s)`);
  expect(parts.every(({ isMuted }) => isMuted)).toBe(true);
  expect(arrowsAt(4_240_000)).toEqual([]);
});

it('nothing comes back as time passes', () => {
  const times = Array.from({ length: 200 }, (_, index) => append.at + index * 2000);
  const ages = times.map((at) => sentenceAt(run, worldAt(run, at), append).age);
  expect(ages.filter((age, index) => age !== ages[index - 1])).toEqual(['present', 'past', 'outdated']);
  const counts = times.map((at) => arrowsAt(at).length);
  expect(counts).toEqual(counts.toSorted((a, b) => b - a));
});

it('a picture file dates its sentence between moments, but not the outcome', () => {
  expect(figureSvg(run, 4_390_000)).toMatch(/\(at 4\.\d+ s\)/);
  expect(figureSvg(run, run.reached)).not.toContain('(at ');
});
