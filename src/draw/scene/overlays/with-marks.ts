/** Adds an author's marks to a finished picture of any form. */

import type { Size } from '../../../core/base/geometry.ts';
import { marksIn } from '../../../story/marks/visibility.ts';
import { withoutHiddenLabels } from '../../marks/markable.ts';
import { drawPenStrokes } from '../../marks/pen-strokes.ts';
import { drawPinnedNotes } from '../../marks/pinned-notes.ts';
import type { Shape } from '../../shapes.ts';
import { textFloor } from '../../text.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { Form, Picture } from '../picture.ts';
import { markableScene } from './markable-scene.ts';
import { withGaps } from './with-gaps.ts';
import { withLinks } from './with-links.ts';
import { withMessageKey } from './with-message-key.ts';
import { occupiedIn, withReason } from './with-reason.ts';
import { withTags } from './with-tags.ts';
import { withTies } from './with-ties.ts';
import { drawWithTravelling } from './with-travelling.ts';
import { withoutAccent } from './without-accent.ts';

/** The size of a note's words, relative to the smallest text. */
const NOTE_SIZE = 1.35;

function pictureWithMarks(picture: Picture, input: SceneInput, size: Size): Picture {
  const { moment, world } = input;
  const markable = markableScene(picture, input);
  // A scene shows no earlier events, so it has no place for their names.
  const marks = marksIn(moment, markable.view).filter(({ at }) => at === moment?.at);
  if (marks.length === 0 || input.hidesNotes || input.isFilmed) return picture;
  const kept = (shapes: readonly Shape[]) => withoutHiddenLabels(shapes, marks);
  const quiet = {
    ...picture,
    labels: kept(picture.labels),
    pointers: kept(picture.pointers),
    links: picture.links.map((link) => ({ ...link, label: kept(link.label) })),
    cards: picture.cards.map((card) => ({ ...card, shapes: kept(card.shapes) })),
    focus: picture.focus.map((arrow) => ({ ...arrow, shapes: kept(arrow.shapes) })),
  };
  const fontSize = (NOTE_SIZE * textFloor(size)) / picture.scale;
  const notes = drawPinnedNotes(marks, markable, fontSize, occupiedIn(quiet, picture.ground, world.at));
  return { ...quiet, marks: [...kept(notes), ...drawPenStrokes(marks, markable)] };
}

/** Adds to a form what all forms have: all that travels, the look of links, tags, the deciding comparison, marks and a key. */
export function annotated(form: Form): Form {
  return {
    ...form,
    arrange(needs, size, places) {
      const draw = form.arrange(needs, size, places);
      return (told) => {
        const { input, picture } = drawWithTravelling(draw, told);
        const tagged = withTags(withTies(withLinks(picture, told)), input, size);
        const marked = pictureWithMarks(withoutAccent(withReason(tagged, input, size), input), input, size);
        return withGaps(withMessageKey(marked, input));
      };
    },
  };
}
