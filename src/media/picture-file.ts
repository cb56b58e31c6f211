/** One picture of a run under its sentence, as Share and `lightcone draw` save it. */

import { atOnce } from '../core/base/at-once.ts';
import type { Size } from '../core/base/geometry.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import { passingWorld, type Simulation } from '../core/sim/engine/simulation.ts';
import type { DiagramChoices } from '../draw/diagram/space-time/choices.ts';
import { runDiagram } from '../draw/diagram/space-time/run-diagram.ts';
import { type Drawing, layer, placedIn } from '../draw/drawing.ts';
import { printSvg } from '../draw/painters/svg.ts';
import { fileTheme } from '../draw/palette.ts';
import { drawSentence, plainText, sentenceParts } from '../draw/sentence.ts';
import type { SentencePart } from '../draw/sentence-at.ts';
import { FONTS, textFloor } from '../draw/text.ts';
import { DIAGRAM_FIGURE } from '../story/figure-titles.ts';
import { isAtEnd } from '../story/moments/shown-moment.ts';
import type { Plot } from '../story/plot/plot-data.ts';
import { plainTitle, runTitle } from '../story/title.ts';
import { shownMoment } from '../tell/moment-at.ts';
import {
  type FigureOptions,
  figureDrawer,
  type Illustration,
  onSurface,
  type Shot,
  type Style,
} from './illustrator.ts';
import { overviewOf, plotOverview } from './overview.ts';

export interface PictureOptions
  extends Partial<Style>,
    FigureOptions,
    Pick<Shot, 'hidesFuture' | 'hidesNotes' | 'only'> {
  /** Without the sentence. */
  readonly size?: Size | undefined;

  readonly hasCaption?: boolean;
  /** Overrules the marks of the plain diagram. */
  readonly diagram?: Partial<DiagramChoices>;
  /** Leaves out what its sentence does not need. Defaults to true, unless a part of the timeline is chosen. */
  readonly standsAlone?: boolean;
}

export interface PictureFile extends Illustration {
  readonly title: string;
  /** The run's title. */
  readonly description?: string;
  readonly isTransparent?: boolean;
  /** What the picture lacks. */
  readonly warning?: string | undefined;
  /** It shows nothing but its warning. */
  readonly isNotice?: boolean;
}

/** With its sentence it fits a 16:9 slide. */
const SLIDE = { width: 1120, height: 560 };
export const TIMELINE_SIZE = { width: 1280, height: 640 };
const MARGIN = 16;
const CAPTION = { x: 16, y: 9 };

export function* pictureAt(run: Simulation, at: TrueTime, options: PictureOptions): Pieces<PictureFile> {
  const {
    figure,
    size = SLIDE,
    standsAlone = figure !== 'timeline' || !(options.window || options.selection),
  } = options;
  const description = figure === DIAGRAM_FIGURE ? plainTitle(run) : runTitle(run.scenario, run.protocol);
  if (figure === DIAGRAM_FIGURE) {
    const { draw, layout, warning } = runDiagram(run, options.diagram);
    const file = fileOf(draw(options.hidesFuture ? at : undefined), description, options);
    return { ...file, description, warning, isNotice: layout === undefined };
  }
  const hasClosing = options.hasClosing === true && isAtEnd(run, at);
  const drawing = (yield* figureDrawer(run, figure, size, { ...options, hasClosing, chapterAt: at }))({
    at,
    standsAlone,
    only: options.only,
    hidesFuture: options.hidesFuture === true,
    hidesNotes: options.hidesNotes === true,
  });
  const parts =
    (yield* overviewOf(run, figure, at))?.sentence ??
    sentenceParts(run, passingWorld(run, at), yield* shownMoment(run, at), figure);
  const file = { ...underSentence(drawing, parts, options), description };
  return options.hasCaption === false ? { ...file, title: description } : file;
}

/** For a plot that is computed already. */
export function plotFile(plot: Plot, options: PictureOptions = {}): PictureFile {
  const { sentence, draw } = plotOverview(plot);
  return underSentence(draw(options.size ?? SLIDE), sentence, options);
}

function underSentence(drawing: Drawing, parts: readonly SentencePart[], options: PictureOptions): PictureFile {
  const { size = SLIDE, hasCaption = true } = options;
  const font = { ...FONTS.caption, size: textFloor(size) > 11 ? FONTS.caption.size : 16 };
  const sentence = hasCaption ? drawSentence(parts, CAPTION, size.width - 2 * CAPTION.x, font) : [];
  const top = Math.max(0, ...sentence.map(({ box }) => Math.round(box.y + box.height + 10)));
  const { width, height } = drawing;
  const layers = [layer(sentence), ...placedIn({ x: 0, y: top, width, height }, drawing)];
  return fileOf({ width, height: top + height, layers }, plainText(parts), options);
}

function fileOf(drawing: Drawing, title: string, { theme = 'light', isTransparent }: PictureOptions): PictureFile {
  return { ...(isTransparent ? { ...drawing, theme, isTransparent } : onSurface(drawing, theme)), title };
}

export function withMargin(picture: PictureFile): PictureFile {
  const { width, height, title } = picture;
  const layers = placedIn({ x: MARGIN, y: MARGIN, width, height }, picture);
  return { ...picture, ...fileOf({ width: width + 2 * MARGIN, height: height + 2 * MARGIN, layers }, title, picture) };
}

export function svgOf(picture: PictureFile): string {
  return printSvg(picture, fileTheme(picture.theme), picture.title, picture.description);
}

export function figureSvg(run: Simulation, at: TrueTime, options: PictureOptions = {}): string {
  return svgOf(atOnce(pictureAt(run, at, options)));
}
