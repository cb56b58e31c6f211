/** Adds an author's marks to a finished picture of any form. */

import type { Size } from '../../core/base/geometry.ts';
import { marksIn } from '../../story/marks/visibility.ts';
import { withoutHiddenLabels } from '../marks/markable.ts';
import { drawPenStrokes } from '../marks/pen-strokes.ts';
import { drawPinnedNotes } from '../marks/pinned-notes.ts';
import type { Shape } from '../shapes.ts';
import { textFloor } from '../text.ts';
import { markableScene } from './markable-scene.ts';
import type { Form, Picture } from './picture.ts';
import type { Still } from './still.ts';
import { occupiedIn, withReason } from './with-reason.ts';
import { withTags } from './with-tags.ts';

/** The size of a note's words, relative to the smallest text. */
const NOTE_SIZE = 1.35;

function pictureWithMarks(picture: Picture, still: Still, size: Size): Picture {
  const { moment, world } = still;
  const markable = markableScene(picture, still);
  // A scene shows no earlier events, so it has no place for their names.
  const marks = marksIn(moment, markable.view).filter(({ at }) => at === moment?.at);
  if (marks.length === 0 || still.hidesNotes || still.isFilmed) return picture;
  const kept = (shapes: readonly Shape[]) => withoutHiddenLabels(shapes, marks);
  const quiet = {
    ...picture,
    labels: kept(picture.labels),
    links: picture.links.map((link) => ({ ...link, label: kept(link.label) })),
    cards: picture.cards.map((card) => ({ ...card, shapes: kept(card.shapes) })),
    focus: picture.focus.map((arrow) => ({ ...arrow, shapes: kept(arrow.shapes) })),
  };
  const fontSize = (NOTE_SIZE * textFloor(size)) / picture.scale;
  const notes = drawPinnedNotes(marks, markable, fontSize, occupiedIn(quiet, picture.ground, world.at));
  return { ...quiet, marks: [...kept(notes), ...drawPenStrokes(marks, markable)] };
}

/** Adds to a form what all forms have: tags, the deciding comparison, and the author's marks. */
export function annotated(form: Form): Form {
  return {
    ...form,
    arrange(room, size, places) {
      const draw = form.arrange(room, size, places);
      return (still) => pictureWithMarks(withReason(withTags(draw(still), still, size), still, size), still, size);
    },
  };
}
