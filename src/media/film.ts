/** A run as the frames of a film: messages travel, and it rests at each moment under its sentence. */
import { clamp } from '../core/base/geometry.ts';
import type { Pieces } from '../core/base/pieces.ts';
import { timeText } from '../core/base/words.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { layer, placedIn } from '../draw/drawing.ts';
import type { Shade } from '../draw/palette.ts';
import { drawSentence, plainText, type SentencePart } from '../draw/sentence.ts';
import { circle, type Shape, text } from '../draw/shapes.ts';
import { FONTS, fitted, textWidth } from '../draw/text.ts';
import { runTitle } from '../story/title.ts';
import { type Illustration, illustrator, onSurface, type Shot, type Style } from './illustrator.ts';
import { shotsBetween } from './pace.ts';
import { fittingSize } from './slide-layout.ts';
import { storyboard, type ToldMoment } from './storyboard.ts';

export interface Frame extends Shot {
  readonly sentence: readonly SentencePart[];
  readonly durationMs: number;
}

export interface Film {
  readonly frames: readonly Frame[];
  readonly theme: Shade;
  /** How many of the run's moments it does not rest at. */
  readonly omitted: number;
  draw(frame: Frame): Illustration;
}

export const SCREEN = { width: 1120, height: 630 };
const SENTENCE = { x: 24, y: 14, width: 1072, height: 64 };
const SENTENCE_SIZE = 24;
const PICTURE = { x: 16, y: 80, width: 1088, height: 520 };
const FOOTER = { y: 612, titleWidth: 720, timeWidth: 100, dotPitch: 16 };

/** A GIF counts time in hundredths of a second. */
export const FRAME_MS = 40;
const MAX_MOMENTS = 12;
/** Longer than the player's rests, since a GIF has no pause button. Measured by width, which suits Chinese too. */
const REST = { leastMs: 1200, msPerEm: 80, mostMs: 6000 };

export function* planFilm(run: Simulation, style: Style): Pieces<Film> {
  const { moments, omitted } = yield* storyboard(run, style.figure, MAX_MOMENTS);
  const illustrate = yield* illustrator(run, style, { width: PICTURE.width, height: PICTURE.height });
  const title = runTitle(run.scenario, run.protocol);
  let last: Frame = { at: 0, sentence: [{ text: title, color: undefined }], durationMs: REST.leastMs };
  const frames = moments[0]?.at === 0 ? [] : [last];
  for (const [index, moment] of moments.entries()) {
    for (const shot of shotsBetween(run, moments[index - 1], moment))
      frames.push({ ...shot, sentence: last.sentence, durationMs: FRAME_MS });
    last = { at: moment.at, sentence: moment.sentence, durationMs: restMs(moment.sentence) };
    frames.push(last);
    yield;
  }
  const draw = (frame: Frame) => {
    const words = [...drawHeading(frame), ...drawFooter(frame, title, moments)];
    return onSurface(
      { ...SCREEN, layers: [layer(words), ...placedIn(PICTURE, illustrate({ ...frame, hidesFuture: true }))] },
      style.theme,
    );
  };
  return { frames, theme: style.theme, omitted, draw };
}

function restMs(sentence: readonly SentencePart[]): number {
  const ems = textWidth(plainText(sentence), { ...FONTS.caption, size: 1 });
  return clamp(ems * REST.msPerEm, REST.leastMs, REST.mostMs);
}

/** Between two moments the last sentence stays, in grey: the picture has moved on. */
function drawHeading({ sentence, towards }: Frame): readonly Shape[] {
  const font = { ...FONTS.caption, size: fittingSize([plainText(sentence)], SENTENCE, SENTENCE_SIZE) };
  const shapes = drawSentence(sentence, SENTENCE, SENTENCE.width, font);
  return towards === undefined ? shapes : shapes.map((shape) => ({ ...shape, fill: 'muted' }));
}

function drawFooter({ at }: Frame, title: string, moments: readonly ToldMoment[]): readonly Shape[] {
  const { y, titleWidth, timeWidth, dotPitch } = FOOTER;
  const right = SENTENCE.x + SENTENCE.width;
  const dots = moments.map((moment, index) => {
    const x = right - timeWidth - (moments.length - 1 - index) * dotPitch;
    return circle({ x, y }, 4, { fill: moment.at <= at ? 'accent' : 'line' });
  });
  return [
    text(fitted(title, FONTS.label, titleWidth), { x: SENTENCE.x, y }, FONTS.label, 'muted'),
    ...dots,
    text(timeText(at), { x: right, y }, FONTS.subscript, 'muted', 'end'),
  ];
}
