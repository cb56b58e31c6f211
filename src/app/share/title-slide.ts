/** The first slide of a run's deck: its title, the topic's idea and the run's premise. */
import { abridged } from '../../core/base/words.ts';
import type { Slide } from '../../media/slides.ts';
import type { Subject } from '../../store/side-by-side.ts';
import { withNames } from '../../story/names.ts';
import { ideaOf } from '../guide/idea.ts';
import { galleryRunOf } from './addresses.ts';

/** In characters. More would be too small to read. */
const MAX_NOTES_LENGTH = 600;

/** An edited run has no premise, which may no longer be true. */
export function titleSlide(run: Subject, title: string, link: string | undefined): Slide {
  const premise = withNames(run, galleryRunOf(run)?.look ?? '');
  const body = [ideaOf(run), premise, abridged(run.scenario.notes, MAX_NOTES_LENGTH)].filter((text) => text !== '');
  return {
    isTitle: true,
    title: [{ text: title, color: 'accent' }],
    body,
    choices: [],
    picture: undefined,
    notes: [],
    link,
  };
}
