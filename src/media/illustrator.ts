/** Any figure of a run at any time, as a drawing without a sentence. Slides, films and picture files come from here. */

import { present } from '../core/base/assert.ts';
import { atOnce } from '../core/base/at-once.ts';
import type { Size } from '../core/base/geometry.ts';
import { keptIn } from '../core/base/memoize.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { Micros, ProcessId, TrueTime } from '../core/model/scenario.ts';
import { passingWorld, type Simulation } from '../core/sim/engine/simulation.ts';
import { closingSlide } from '../draw/closing/closing-slide.ts';
import { diagramDrawer } from '../draw/diagram/diagram.ts';
import { runDiagram } from '../draw/diagram/space-time/run-diagram.ts';
import { type Drawing, layer, placedIn } from '../draw/drawing.ts';
import { flawNote, withNoteBelow } from '../draw/flaw-note.ts';
import { historyDrawer } from '../draw/history/history-drawing.ts';
import { drawPenStrokes, plainMarkable } from '../draw/marks/pen-strokes.ts';
import type { Shade } from '../draw/palette.ts';
import { arrangeScene, fittedNeeds, withNeedsOf } from '../draw/scene/forms.ts';
import { type FocusArrow, focusArrows } from '../draw/scene/input/focus-arrows.ts';
import type { SceneInput } from '../draw/scene/input/scene-input.ts';
import { placesIn } from '../draw/scene/layout/places.ts';
import type { SpaceNeeds } from '../draw/scene/needs/space-needs.ts';
import type { Picture } from '../draw/scene/picture.ts';
import { sceneDrawing } from '../draw/scene/scene-drawing.ts';
import { rect } from '../draw/shapes.ts';
import { arrangeChart, chartDrawing } from '../draw/statechart/draw-statechart.ts';
import { layoutChart } from '../draw/statechart/layout-chart.ts';
import { readStory, type Story } from '../draw/timeline/excerpt/story.ts';
import { spotlightOf, withoutNotes, withValues } from '../draw/timeline/moment/spotlight.ts';
import { timelineDrawing } from '../draw/timeline/timeline-drawing.ts';
import { diagramOf } from '../protocols/diagrams.ts';
import { DIAGRAM_FIGURE } from '../story/figure-titles.ts';
import { PLOT_FIGURE } from '../story/map/map-figure.ts';
import { marksIn } from '../story/marks/visibility.ts';
import type { Moment } from '../story/moments/moment.ts';
import type { Chapter } from '../story/moments/moments.ts';
import { isAtEnd } from '../story/moments/shown-moment.ts';
import { nameOf } from '../story/names.ts';
import type { TimelineView } from '../story/view/timeline-view.ts';
import { shownMoment } from '../tell/moment-at.ts';
import { measureScene, pageNeeds, sceneAt } from '../tell/still-scene.ts';
import { tellClosing } from '../tell/tell-closing.ts';
import { tellRun } from '../tell/tell-run.ts';
import { overviewOf } from './overview.ts';

export interface Style extends Pick<TimelineView, 'clocks'> {
  /** The id of a figure. An unknown one is drawn as the main scene. */
  readonly figure: string | undefined;
  readonly theme: Shade;
}

export interface Shot {
  readonly at: TrueTime;
  /** Set while a film moves: the moment that comes next. Its messages travel, and then stay as its arrows. */
  readonly towards?: Moment | undefined;
  /** The film moves too fast for a message's words to be read, so messages are dots. */
  readonly isFast?: boolean;
  /** The only processes that a scene draws. */
  readonly only?: readonly ProcessId[] | undefined;
  readonly hidesNotes?: boolean;
  /** It is not one of a series. */
  readonly standsAlone?: boolean;
  /** Hides what comes after `at`. A scene never shows the future. */
  readonly hidesFuture?: boolean;
  /** Each moment gets such a shot, so a timeline builds up. */
  readonly isSlide?: boolean;
}

export interface FigureOptions extends TimelineView {
  /** A scene explains its icons, including those that appear later in the run. Defaults to true. */
  readonly hasKey?: boolean;
  /** A band names the changed rules. Defaults to true. */
  readonly hasFlawNote?: boolean;
  /** At the end of the run, a scene gives way to the closing slide. */
  readonly hasClosing?: boolean;
  /** A scene has the page's places, which an edit does not change. A run with marks always has them. */
  readonly hasPagePlaces?: boolean;
  /** A scene's measurement, if the caller has it. */
  readonly needs?: SpaceNeeds;
  readonly isTransparent?: boolean;
  /** A time in the chapter that a fault map covers. Defaults to the first. */
  readonly chapterAt?: TrueTime;
  /** Whose statechart it is. Defaults to the server that the moment is about. */
  readonly process?: ProcessId | undefined;
  /** The width of a timeline in true time. Defaults to what the page opens with. */
  readonly shows?: Micros | undefined;
}

export interface Illustration extends Drawing {
  readonly theme: Shade;
}

export type Illustrator = (shot: Shot) => Illustration;
/** A timeline with many lanes is higher than was asked for. */
type Drawer = (shot: Shot) => Drawing;

const NOT_ENDED: readonly FocusArrow['fate'][] = ['under way', 'missing', 'silent'];
/** Diagrams, histories and statecharts have small words, so they are laid out for less room and then enlarged. */
const ENLARGEMENT = 1.4;

export function* illustrator(
  run: Simulation,
  { figure, theme, clocks }: Style,
  size: Size,
  options: Pick<FigureOptions, 'hasKey' | 'hasClosing'> = {},
): Pieces<Illustrator> {
  const draw = yield* figureDrawer(run, figure, size, { ...options, clocks });
  return (shot) => onSurface(draw(shot), theme);
}

export function onSurface(drawing: Drawing, theme: Shade): Illustration {
  const { width, height, layers } = drawing;
  return {
    ...drawing,
    theme,
    layers: [layer([rect({ x: 0, y: 0, width, height }, 0, { fill: 'surface' })]), ...layers],
  };
}

export function* figureDrawer(
  run: Simulation,
  figure: Style['figure'],
  size: Size,
  options: FigureOptions,
): Pieces<Drawer> {
  const note = figure === PLOT_FIGURE || options.hasFlawNote === false ? undefined : flawNote(run, size);
  const height = Math.max(size.height - (note?.height ?? 0), size.height / 2);
  const room = { width: size.width, height };
  const bare = yield* bareDrawer(run, figure, room, options);
  const closing = options.hasClosing ? yield* tellClosing(run, figure) : undefined;
  const draw: Drawer = (shot) => (closing && isAtEnd(run, shot.at) && closingSlide(closing, room)) || bare(shot);
  return (shot) => withNoteBelow(draw(shot), note && shot.hidesNotes ? { ...note, layers: [] } : note);
}

/** Without the note on changed rules. */
export function* bareDrawer(
  run: Simulation,
  figure: Style['figure'],
  size: Size,
  options: FigureOptions,
): Pieces<Drawer> {
  if (figure === 'timeline') return timelineDrawer(run, size, options);
  const overview = (yield* overviewOf(run, figure, options.chapterAt))?.draw(size);
  if (overview !== undefined) return () => overview;
  const small = { width: size.width / ENLARGEMENT, height: size.height / ENLARGEMENT };
  const strokesAt = (at: TrueTime) =>
    drawPenStrokes(marksIn(atOnce(shownMoment(run, at)), figure), plainMarkable(figure ?? '', size));
  const enlarged = (at: TrueTime, drawing: Drawing): Drawing => ({
    ...drawing,
    ...size,
    layers: [...placedIn({ x: 0, y: 0, ...size }, drawing), ...(run.scenario.marks ? [layer(strokesAt(at))] : [])],
  });
  if (figure === 'history') {
    const whole = yield* historyDrawer(run, small.width);
    const upTo = (at: TrueTime) =>
      atOnce(historyDrawer({ ...run, trace: run.trace.prefix(run.trace.countAt(at)) }, small.width));
    return ({ at, hidesFuture }) => enlarged(at, (hidesFuture ? upTo(at) : whole)(at));
  }
  if (figure === 'statechart') return ({ at }) => enlarged(at, drawStatechart(run, at, small, options.process));
  if (figure === DIAGRAM_FIGURE) {
    // A slide or a film has a heading already.
    const { draw } = runDiagram(run, { hasTitle: false });
    return ({ at }) => enlarged(at, draw(at));
  }
  const diagram = diagramOf(run.protocol.id, figure);
  if (diagram === undefined) return yield* sceneDrawer(run, figure, size, options);
  const draw = yield* diagramDrawer(diagram, run);
  return ({ at }) =>
    enlarged(at, draw({ ...run, ...small, world: passingWorld(run, at), selection: options.selection, isLive: false }));
}

function drawStatechart(run: Simulation, at: TrueTime, size: Size, chosen: ProcessId | undefined): Drawing {
  const { processes } = passingWorld(run, at);
  const told = atOnce(shownMoment(run, at))?.process;
  const wanted = processes.find(({ id, client }) => (chosen === undefined ? id === told && !client : id === chosen));
  const state = present(wanted ?? processes[0], 'a process');
  return chartDrawing(arrangeChart(run, state.id, size, layoutChart)(state, at), nameOf(run, state.id));
}

/** As in the player, the layout changes only when a picture needs more room. */
function* sceneDrawer(run: Simulation, figure: Style['figure'], size: Size, options: FigureOptions): Pieces<Drawer> {
  // An author's marks refer to the page's layout.
  const measure = options.hasPagePlaces || run.scenario.marks ? pageNeeds : measureScene;
  let needs = options.needs ?? (yield* measure(run, figure));
  if (options.hasKey === false) needs = { ...needs, keyIcons: [] };
  let arranged: SpaceNeeds | undefined;
  let draw: ((input: SceneInput) => Picture) | undefined;
  return (shot) => {
    const input = inputFor(run, figure, shot);
    needs = withNeedsOf(needs, input);
    const needed = fittedNeeds(needs, input);
    if (draw === undefined || needed !== arranged) draw = arrangeScene(needed, size, placesIn(run, figure));
    arranged = needed;
    const picture = draw(input);
    return sceneDrawing(picture, input.world.at, size, shot.standsAlone);
  };
}

function inputFor(run: Simulation, figure: Style['figure'], shot: Shot): SceneInput {
  const { at, towards, isFast, only, hidesNotes, standsAlone } = shot;
  const world = passingWorld(run, at);
  const told = sceneAt(run, world, figure);
  const input = { ...told, only: only ?? told.only, hidesNotes, standsAlone };
  if (towards === undefined) return input;
  const ended = focusArrows(run, input.content.named, towards, world).filter(({ fate }) => !NOT_ENDED.includes(fate));
  return { ...input, focus: ended, isFilmed: true, upcoming: isFast ? [] : undefined };
}

/** On the way to a moment, a film has that moment's axis. */
function timelineDrawer(run: Simulation, size: Size, options: FigureOptions): Drawer {
  const stories = new Map<Chapter, Story>();
  return ({ at, towards, hidesNotes, isSlide = false, hidesFuture = isSlide, standsAlone }) => {
    const chapter = present(atOnce(tellRun(run, { chapterAt: at })).chapter, 'chapter');
    const story = keptIn(stories, chapter, () => readStory(run, chapter));
    const moment = towards ?? atOnce(shownMoment(run, at));
    const lit = moment && spotlightOf(run, moment);
    const spotlight = lit && (hidesNotes ? withoutNotes(lit) : withValues(run, lit));
    // Half a microsecond, in which nothing can happen, shows what has just begun.
    const until = hidesFuture && at < run.reached ? at + (isSlide ? 0.5 : 0) : undefined;
    return atOnce(timelineDrawing({ ...options, ...size, run, story, at, until, spotlight, standsAlone, isSlide }));
  };
}
