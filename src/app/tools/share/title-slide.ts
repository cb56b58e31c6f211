/** The first slide of a deck. A run's has the topic, its idea and the premise; a lesson's has its source. */
import { linesOf } from '../../../core/base/lines.ts';
import { abridged } from '../../../core/base/words.ts';
import { CUSTOM } from '../../../core/scenario/text/code.ts';
import type { Slide } from '../../../media/slides.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { withNames } from '../../../story/names.ts';
import type { Lesson } from '../../../teach/lesson/lesson.ts';
import { sameGalleryRun } from '../../document/catalog/same-gallery-run.ts';
import { ideaOf } from '../guide/idea.ts';

/** In characters. More would be too small to read. */
const MAX_NOTES_LENGTH = 600;
const MAX_NOTES_LINES = 6;

/** An edited run has no premise, which may no longer be true. */
export function titleSlide(run: Subject, title: string, link: string | undefined): Slide {
  const premise = withNames(run, sameGalleryRun(run)?.look ?? '');
  // A gallery run's title need not name its algorithm.
  const topic = run.protocol.title;
  const heading = run.scenario.protocol === CUSTOM || title.includes(topic) ? title : `${topic} · ${title}`;
  return slideOf(heading, [ideaOf(run), premise, ...noteLines(run.scenario.notes)], link);
}

export function lessonTitleSlide({ title, source }: Lesson, link: string | undefined): Slide {
  return slideOf(title, [source], link);
}

/** Lines beyond the limit would not fit on the slide, so they go on in the last one. */
function noteLines(notes: string): readonly string[] {
  const lines = linesOf(abridged(notes, MAX_NOTES_LENGTH)).filter((line) => line.trim() !== '');
  return [...lines.slice(0, MAX_NOTES_LINES - 1), lines.slice(MAX_NOTES_LINES - 1).join(' ')];
}

function slideOf(title: string, paragraphs: readonly string[], link: string | undefined): Slide {
  return {
    isTitle: true,
    title: [{ text: title, color: 'accent' }],
    body: paragraphs.filter((text) => text !== ''),
    choices: [],
    picture: undefined,
    notes: [],
    link,
  };
}
