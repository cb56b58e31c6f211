/** The timeline of a run as a file draws it, with its layout. */
import { atOnce } from '../../src/core/base/at-once.ts';
import { readStory } from '../../src/draw/timeline/excerpt/story.ts';
import { frameOf } from '../../src/draw/timeline/file-frame.ts';
import { drawAnnotations } from '../../src/draw/timeline/labels/annotations.ts';
import { spotlightOf, withValues } from '../../src/draw/timeline/moment/spotlight.ts';
import { chapterAt, keyMoment } from '../../src/story/moments/moments.ts';
import { shownMoment } from '../../src/tell/moment-at.ts';

export function timelineOf(run, { at = atOnce(keyMoment(run)).at, ...options } = {}) {
  const moment = atOnce(shownMoment(run, at));
  const spotlight = moment && withValues(run, spotlightOf(run, moment));
  const input = {
    run,
    story: readStory(run, atOnce(chapterAt(run, at))),
    at,
    spotlight,
    width: 1120,
    height: 560,
    ...options,
  };
  const frame = frameOf(input);
  const { layers, arrows } = drawAnnotations(frame.laneArea);
  const texts = Object.values(layers)
    .flat()
    .filter(({ kind }) => kind === 'text');
  const stateTexts = frame.state.filter(({ kind }) => kind === 'text');
  return {
    ...frame,
    input,
    layers,
    arrows,
    texts,
    words: [...texts, ...stateTexts].map(({ text }) => text),
    stateTexts,
  };
}
