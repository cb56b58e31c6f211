/** The picture with which the lab's player opens a run, for three sizes of window. */
import { atOnce } from '../../core/base/at-once.ts';
import type { Box, Size } from '../../core/base/geometry.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import { passingWorld } from '../../core/sim/engine/simulation.ts';
import type { Drawing } from '../../draw/drawing.ts';
import { arrangeScene, withNeedsOf } from '../../draw/scene/forms.ts';
import { placesIn } from '../../draw/scene/layout/places.ts';
import { withoutKey } from '../../draw/scene/needs/space-needs.ts';
import { isOverTime } from '../../draw/scene/over-time.ts';
import { sceneDrawing } from '../../draw/scene/scene-drawing.ts';
import { sentenceAt } from '../../draw/sentence-at.ts';
import { FONTS, textWidth } from '../../draw/text.ts';
import { bareDrawer } from '../../media/illustrator.ts';
import { groupedDepartures } from '../../story/departures.ts';
import { drawingIdOf, figureNamed, figureTitles, isScene } from '../../story/figure-titles.ts';
import { type StepViews, viewsOfStep } from '../../teach/lesson/figures-of-step.ts';
import type { Lesson } from '../../teach/lesson/lesson.ts';
import { firstQuestionAt, startOf } from '../../teach/lesson/step-times.ts';
import { shownMoment } from '../../tell/moment-at.ts';
import { pageNeeds, sceneAt } from '../../tell/still-scene.ts';
import type { PicturedRun } from './site-page.ts';

/** Windows of 1366 x 768, 1920 x 1080 and 390 x 844 px. */
export const SCREENS = ['wide', 'large', 'narrow'] as const;
type Screen = (typeof SCREENS)[number];

/**
 * For each window size: the player's area for the picture plus the text that `takenHeight` counts, and the height of
 * the sentence, px.
 */
const ROOM: Readonly<Record<Screen, Size & { readonly sentence: number }>> = {
  wide: { width: 1014, height: 546, sentence: 79 },
  large: { width: 1480, height: 858, sentence: 105 },
  narrow: { width: 390, height: 493, sentence: 112 },
};
/**
 * The height that a lesson takes from the picture, px: with a sentence, without one, and on a phone, which shows only
 * the lesson's text.
 */
const LESSON = { sentence: 114, views: 82, phoneText: 70 };
/** The height of the front page's heading on a phone, px. The picture is shorter by this much. */
const PHONE_HEADING = 100;
/**
 * The layout of the text that lists the flaws: the width used beside it, its line height and its minimum height, px.
 */
const FLAWS = { font: { ...FONTS.label, size: 13 }, beside: 130, line: 16.25, least: 24, margin: 2, mostLines: 4 };

export interface OpeningPicture extends Drawing {
  readonly processes?: ReadonlyMap<ProcessId, Box>;
}

export function openingPicture(run: PicturedRun, screen: Screen): OpeningPicture {
  const { width, height: room } = ROOM[screen];
  const { pane, figure } = viewsOf(run, screen);
  const height = room - takenHeight(run, screen);
  // A timeline below the figure is left to the lab, which draws it later.
  const size = { width, height: pane === 'both' ? height / 2 : height };
  const picture = drawFigure(run, pane === 'timeline' ? pane : figure, size);
  return { ...picture, width, height: Math.max(picture.height, height) };
}

/**
 * The opening sentence, or undefined if the page reserves no space for one. In a lesson it is empty, because it could
 * give away the answer.
 */
export function openingSentence(run: PicturedRun): string | undefined {
  const { simulation, at, lesson } = run;
  if (lesson !== undefined) return opensWithSentence(lesson) ? '' : undefined;
  const { pane, figure } = viewsOf(run, 'wide');
  const moment = atOnce(shownMoment(simulation, at));
  const { parts } = sentenceAt(
    simulation,
    passingWorld(simulation, at),
    moment,
    pane === 'timeline' ? undefined : figure,
  );
  return parts.map(({ text }) => text).join('');
}

/** The rules that the run changes or leaves out. Empty if the lesson opens with a question, which they could answer. */
export function flawsOf(run: PicturedRun): ReturnType<typeof groupedDepartures> {
  return isAsked(run) ? [] : groupedDepartures(run.simulation);
}

/** The height taken by the sentence and the list of flaws. */
function takenHeight(run: PicturedRun, screen: Screen): number {
  return textHeight(run, screen) + flawsHeight(run, ROOM[screen].width);
}

function textHeight({ lesson, hasHeading }: PicturedRun, screen: Screen): number {
  if (lesson === undefined) return ROOM[screen].sentence + (hasHeading && screen === 'narrow' ? PHONE_HEADING : 0);
  if (screen === 'narrow') return LESSON.phoneText;
  return opensWithSentence(lesson) ? LESSON.sentence : LESSON.views;
}

function flawsHeight(run: PicturedRun, width: number): number {
  const words = flawsOf(run).flatMap(({ label, text }) => [label, text]);
  if (words.length === 0) return 0;
  const lines = Math.ceil(textWidth(words.join(' '), FLAWS.font) / (width - FLAWS.beside));
  return FLAWS.margin + Math.max(FLAWS.least, Math.min(lines, FLAWS.mostLines) * FLAWS.line);
}

/**
 * The first step has no sentence if it asks a question, shows only part of the scene, or plays up to the next question.
 */
function opensWithSentence(lesson: Lesson): boolean {
  const { show, until = startOf(lesson, 0) } = lesson.steps[0]?.look ?? {};
  return show === undefined && (firstQuestionAt(lesson) ?? Infinity) > until;
}

function viewsOf({ simulation, figure, lesson }: PicturedRun, screen: Screen): Pick<StepViews, 'pane' | 'figure'> {
  const titles = figureTitles(simulation.protocol);
  const named = figureNamed(titles, figure) ?? titles[0];
  const opensBoth = screen === 'large' && !(named && isOverTime(simulation, named));
  const usual = opensBoth ? 'both' : named?.below === undefined ? 'stage' : 'timeline';
  const step = lesson && viewsOfStep(lesson, 0, simulation, screen === 'narrow');
  return { pane: step?.pane ?? usual, figure: named && drawingIdOf(named) };
}

function isAsked({ lesson }: PicturedRun): boolean {
  return lesson?.steps[0]?.question !== undefined;
}

function drawFigure(run: PicturedRun, figure: string | undefined, size: Size): OpeningPicture {
  const { simulation, at, shows, lesson, hidesFuture = false } = run;
  const veil = { hidesFuture, hidesNotes: isAsked(run) };
  if (!isScene(simulation.protocol, figure))
    return atOnce(bareDrawer(simulation, figure, size, { shows }))({ at, ...veil });
  const input = sceneAt(simulation, passingWorld(simulation, at), figure);
  const needs = withNeedsOf(atOnce(pageNeeds(simulation, figure)), input);
  const draw = arrangeScene(lesson ? withoutKey(needs) : needs, size, placesIn(simulation, figure));
  const picture = draw({ ...input, ...veil, only: lesson?.steps[0]?.look.show ?? input.only, isInteractive: true });
  const { frame, scale, cards } = picture;
  const scaled = ({ x, y, width, height }: Box): Box => ({
    x: (x - frame.x) * scale,
    y: (y - frame.y) * scale,
    width: width * scale,
    height: height * scale,
  });
  return {
    ...sceneDrawing(picture, at, size),
    processes: new Map(cards.map(({ content, box }) => [content.id, scaled(box)])),
  };
}
