/** The picture that a chat shows for a link. */

import type { Pieces } from '../core/base/pieces.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import type { Color } from '../draw/colors.ts';
import { type Drawing, layer, placedIn } from '../draw/drawing.ts';
import { circle, linesBelow, path, type Shape, text } from '../draw/shapes.ts';
import { balanced, FONTS, type Font, firstLines, textWidth } from '../draw/text.ts';
import { keyMoment } from '../story/moments/moments.ts';
import { endOf } from '../story/view/first-view.ts';
import { onSurface } from './illustrator.ts';
import { type PictureFile, type PictureOptions, pictureAt } from './picture-file.ts';

const PREVIEW_SIZE = { width: 1200, height: 630 };
/** Chats round the corners, and some crop to 2:1. */
const AREA = { x: 16, y: 15, width: 1168, height: 600 };
const BELOW_TITLE = { ...AREA, y: 100, height: 515 };
/** A chat shows the picture about 500 px wide, so the figure is laid out small and then enlarged. */
const FIGURE = { width: 720, height: 320 };

/** The run at its key moment, or at `at`, to be enlarged for a preview. */
export function* smallPicture(run: Simulation, options: PictureOptions, at?: TrueTime): Pieces<PictureFile> {
  const end = endOf(run);
  const time = Math.min(at ?? (yield* keyMoment(run))?.at ?? end, end);
  return yield* pictureAt(run, time, { ...options, size: FIGURE, hasKey: false, isTransparent: true });
}

export function picturePreview(picture: PictureFile): PictureFile {
  return previewOf(placedIn(AREA, picture), picture.title);
}

/** The title is one line, as large as it fits. */
export function titledPreview(title: string, drawing: Drawing): PictureFile {
  const size = Math.min(48, Math.floor((FONTS.name.size * (AREA.width - 40)) / textWidth(title, FONTS.name)));
  const line = text(title, { x: PREVIEW_SIZE.width / 2, y: 58 }, { ...FONTS.name, size }, 'ink', 'middle');
  return previewOf([layer([line]), ...placedIn(BELOW_TITLE, drawing)], title);
}

const MARGIN = 80;
const TITLE: Font = { ...FONTS.name, size: 76 };
const BODY: Font = { ...FONTS.label, size: 40 };
const LINE_HEIGHT = 1.3;
const LOGO: readonly Shape[] = [
  path('M16 4 28.5 27h-25z', { stroke: 'accent', strokeWidth: 2.6 }),
  circle({ x: 16, y: 19.5 }, 3, { fill: 'accent' }),
  text('Lightcone', { x: 38, y: 17 }, { ...FONTS.name, size: 20 }, 'accent'),
];

export function textPreview(title: string, description: string): PictureFile {
  const heading = paragraph(title, TITLE, 180, 2, 'ink');
  const top = 196 + heading.length * LINE_HEIGHT * TITLE.size;
  const body = paragraph(description, BODY, top, heading.length > 1 ? 3 : 5, 'muted');
  return previewOf([layer(LOGO, { x: MARGIN - 4, y: 64, scale: 2 }), layer([...heading, ...body])], title);
}

function paragraph(words: string, font: Font, top: number, maxLines: number, color: Color): readonly Shape[] {
  const width = PREVIEW_SIZE.width - 2 * MARGIN;
  const lines = firstLines(balanced(words, font, width), maxLines, font, width);
  return linesBelow(lines, { x: MARGIN, y: top }, LINE_HEIGHT * font.size, font, color);
}

function previewOf(layers: Drawing['layers'], title: string): PictureFile {
  return { ...onSurface({ ...PREVIEW_SIZE, layers }, 'light'), title };
}
