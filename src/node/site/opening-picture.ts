/** The picture with which the lab's player opens a run, for three sizes of window. */
import { atOnce } from '../../core/base/at-once.ts';
import type { Box, Size } from '../../core/base/geometry.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import { passingWorld } from '../../core/sim/engine/simulation.ts';
import type { Drawing } from '../../draw/drawing.ts';
import { flawNote, withNoteBelow } from '../../draw/flaw-note.ts';
import { arrangeScene, pageNeeds, withNeedsOf } from '../../draw/scene/forms.ts';
import { sceneInputOf } from '../../draw/scene/input/scene-input.ts';
import { placesIn } from '../../draw/scene/layout/places.ts';
import { withoutKey } from '../../draw/scene/needs/space-needs.ts';
import { sceneDrawing } from '../../draw/scene/scene-drawing.ts';
import { type SentencePart, sentenceAt } from '../../draw/sentence-at.ts';
import { bareDrawer } from '../../media/illustrator.ts';
import { drawingIdOf, figureNamed, figureTitles, isScene } from '../../story/figure-titles.ts';
import { shownMoment } from '../../story/moments/moments.ts';
import { type StepViews, viewsOfStep } from '../../teach/lesson/figures-of-step.ts';
import type { PicturedRun, PlayerKind } from './site-page.ts';

/** Windows of 1366 x 768, 1920 x 1080 and 390 x 844 px. */
export const SCREENS = ['wide', 'large', 'narrow'] as const;
type Screen = (typeof SCREENS)[number];

/** The size of the player's picture in those windows. A journey compares the result with the lab. */
const PICTURE_SIZES: Readonly<Record<PlayerKind, Record<Screen, readonly [number, number]>>> = {
  run: { wide: [1032, 510], large: [1458, 847], narrow: [372, 396] },
  topic: { wide: [860, 420], large: [860, 536], narrow: [360, 348] },
  failure: { wide: [860, 420], large: [860, 536], narrow: [360, 348] },
  lesson: { wide: [929, 501], large: [1311, 815], narrow: [376, 450] },
};

export interface OpeningPicture extends Drawing {
  readonly processes?: ReadonlyMap<ProcessId, Box>;
}

export function openingPicture(run: PicturedRun, kind: PlayerKind, screen: Screen): OpeningPicture {
  const [width, whole] = PICTURE_SIZES[kind][screen];
  const { pane, figure } = viewsOf(run, kind, screen);
  const note = isAsked(run) ? undefined : flawNote(run.simulation, { width, height: whole });
  const height = whole - (note?.height ?? 0);
  // A timeline below the figure is left to the lab, which draws it later.
  const size = { width, height: pane === 'both' ? height / 2 : height };
  const picture = drawFigure(run, pane === 'timeline' ? pane : figure, size);
  return { ...picture, ...withNoteBelow({ ...picture, width, height: Math.max(picture.height, height) }, note) };
}

/** A lesson has its own text, and the run's sentence could answer its question. */
export function openingSentence(run: PicturedRun, kind: PlayerKind): readonly SentencePart[] {
  const { simulation, at, lesson } = run;
  if (lesson !== undefined) return [];
  const { pane, figure } = viewsOf(run, kind, 'wide');
  const moment = atOnce(shownMoment(simulation, at));
  return sentenceAt(simulation, passingWorld(simulation, at), moment, pane === 'timeline' ? undefined : figure).parts;
}

function viewsOf(
  { simulation, figure, lesson }: PicturedRun,
  kind: PlayerKind,
  screen: Screen,
): Pick<StepViews, 'pane' | 'figure'> {
  const titles = figureTitles(simulation.protocol);
  const named = figureNamed(titles, figure) ?? titles[0];
  const usual = kind === 'run' && screen === 'large' ? 'both' : named?.below === undefined ? 'stage' : 'timeline';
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
  const input = sceneInputOf(simulation, passingWorld(simulation, at), figure);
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
