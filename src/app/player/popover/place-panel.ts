/** Finds the place of a panel: in the column, or else below the picture, or else in a lower corner of the window. */
import { overlaps, type Size } from '../../../core/base/geometry.ts';
import type { Anchor as Box } from '../../../views/intents.ts';

export interface PageParts {
  readonly window: Size;
  readonly picture: Box;
  readonly target: Box;
  readonly column?: Box | undefined;
  /** The top of the column's controls, below the history. Without them, as in a lesson, the column's top stays free. */
  readonly controlsTop?: number | undefined;
}

/** The part of the window that a panel may use. It starts at `start` if its content fits below that. */
export interface PanelRoom extends Box {
  readonly start: number;
}

/** A sheet is never lower than this, even if it then covers the picture's edge, px. */
export const LEAST_SHEET = 220;
const CORNER_WIDTH = 360;
/** Up to this width a corner would cover half of the picture, px. */
const NARROW = 2 * CORNER_WIDTH;
/** With this much room, a panel whose content grows scrolls in its place, px. */
const ROOMY_HEIGHT = 340;

export function panelRoom({ window, picture, target, column, controlsTop }: PageParts): PanelRoom {
  const from = (x: number, width: number, y: number, start = y) => ({ x, width, y, height: window.height - y, start });
  if (column !== undefined) {
    // The controls of time, below the column, stay free.
    const [y, bottom] = [Math.max(column.y, 0), Math.min(column.y + column.height, window.height)];
    return { ...from(column.x, column.width, y, controlsTop ?? bottom - ROOMY_HEIGHT), height: bottom - y };
  }
  const below = Math.max(picture.y + picture.height, window.height / 3);
  if (isSheet(window)) return from(0, window.width, Math.max(Math.min(below, window.height - LEAST_SHEET), 0));
  const right = from(window.width - CORNER_WIDTH, CORNER_WIDTH, window.height / 6, below);
  return overlaps(right, target) && target.y < below ? { ...right, x: 0 } : right;
}

/** For a page without a column. */
export function isSheet({ width, height }: Size): boolean {
  return width <= NARROW || width < height;
}

/** A panel reaches to the end of its room, and grows upwards. */
export function placePanel(height: number, room: PanelRoom, last?: Box): Box {
  const bottom = room.y + room.height;
  const needed = last === undefined ? height : Math.max(last.height, Math.min(height, ROOMY_HEIGHT));
  const y = Math.max(room.y, Math.min(room.start, bottom - needed));
  return { x: room.x, y, width: room.width, height: bottom - y };
}
