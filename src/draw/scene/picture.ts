/** A `Picture` is a scene at one time, as shapes. Every form produces one, for both the page and the SVG export. */

import type { Box, Point, Size } from '../../core/base/geometry.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Scene, Tiers } from '../../core/scene/scene.ts';
import type { Layer } from '../drawing.ts';
import type { Shape } from '../shapes.ts';
import type { DrawnCard } from './elements/card.ts';
import type { DrawnFocus } from './elements/focus.ts';
import type { DrawnLink } from './elements/links.ts';
import type { DrawnFlight } from './elements/travelling.ts';
import type { Content } from './input/content.ts';
import type { SceneInput } from './input/scene-input.ts';
import type { Places } from './layout/places.ts';
import type { SpaceNeeds } from './needs/space-needs.ts';

/** Chooses a scene's form. It is a parameter, so that a page with one scene need not load all forms. */
export type FormOf = (scene: Scene) => Form;

/** One way to draw a scene. `forms.ts` lists them. */
export interface Form {
  /** Sizes that this content needs. `largestIn(needs)` gives each one's maximum over the run. */
  measure?(content: Content): Readonly<Record<string, number>>;
  /** The layout also depends on up to this many events after the playhead, so the page's first picture waits for them. */
  readonly readsAhead?: number;
  /** Computes the layout for the whole run, and returns a function that draws one point in time. */
  arrange(needs: SpaceNeeds, size: Size, places: Places): Draw;
}

export type Draw = (input: SceneInput) => Picture;

/** From back to front: ground, links, pointers, arrows, cards, flights, labels, the words of the focus. */
export interface Picture {
  /** The visible area without the legend, in drawing units. */
  readonly frame: Box;
  /** Pixels for each unit. */
  readonly scale: number;
  /** Frames of groups, walls, a hash ring. */
  readonly ground: readonly Shape[];
  readonly links: readonly DrawnLink[];
  readonly pointers: readonly Shape[];
  /** The processes, in any shape. */
  readonly cards: readonly DrawnCard[];
  /** On a hash ring: where each process can be pressed besides its card. */
  readonly dots: ReadonlyMap<string, Point>;
  /** Labels of groups, walls, pointers and points. */
  readonly labels: readonly Shape[];
  readonly focus: readonly DrawnFocus[];
  readonly flights: readonly DrawnFlight[];
  /** The author's notes and pen strokes, which lie on top. */
  readonly marks?: readonly Shape[];
  /** Areas in which a press moves the playhead, with the times at their left and right edges. */
  readonly timeAxes?: readonly { readonly box: Box; readonly from: number; readonly to: number }[];
  /** In a form with lanes: where the moment's event is drawn. */
  readonly acting?: Box | undefined;
  /** In a form with lanes: the latest event of each process. */
  readonly laneEnds?: ReadonlyMap<string, Box>;
  /** The processes that can be dragged to another place. */
  readonly movable?: readonly string[];
  /** Those of them that are rows, which only change their order. */
  readonly rows?: readonly string[];
  /** The sides of a partition that no straight wall parts. */
  readonly sides?: Tiers | undefined;
  /** The processes that a partition leaves out, and that reach all its sides. */
  readonly between?: readonly string[] | undefined;
  /** Its processes show their rows and notes where there is room. */
  readonly showsState?: true;
  /** A press on a tag is a press on its process. One that stands apart from it has its name. */
  readonly tags?: readonly { readonly process: string; readonly box: Box; readonly isApart: boolean }[];
  readonly handles?: readonly FaultHandle[];
  /** The legend, placed in the figure's pixels. */
  readonly key?: Layer | undefined;
}

/** A fault's symbol, which can be dragged sideways to another time. */
export interface FaultHandle {
  /** The fault's index in the scenario. */
  readonly index: number;
  /** The symbol on its lane, and then what else can be grabbed, such as its label. */
  readonly boxes: readonly Box[];
  stops(): readonly FaultStop[];
}

export interface FaultStop {
  readonly x: number;
  readonly at: TrueTime;
}

export function emptyPicture({ width, height }: Size, scale = 1): Picture {
  const frame = { x: 0, y: 0, width: width / scale, height: height / scale };
  return {
    frame,
    scale,
    ground: [],
    links: [],
    pointers: [],
    cards: [],
    dots: new Map(),
    labels: [],
    focus: [],
    flights: [],
  };
}
