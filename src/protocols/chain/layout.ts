/** Where the figure puts the chain: in a row, or from top to bottom where the page is narrow. */
import type { ProcessId } from '../../sim/define.ts';
import { isController } from './configuration.ts';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Layout {
  readonly isRow: boolean;
  readonly boxes: ReadonlyMap<ProcessId, Box>;
  /** Between two neighbours, px. */
  readonly gap: number;
  /** The middle of the first gap. */
  readonly between: number;
  /** From where to where a message travels; `aside`: not along the chain. */
  readonly way: (from: ProcessId, to: ProcessId, aside?: boolean) => readonly [Point, Point];
  readonly width: number;
}

/** The control plane's strip at the top, px. */
export const CONTROL = 38;
/** Between the strip and the row, and between the row and the clients; less where there is little height, px. */
const MARGINS = { above: 34, below: 46 };
const TIGHT = { above: 26, below: 28 };
const LOW = 215;
/** Of a server and the gap after it, the server's part. */
const PART = 0.6;
/** Updates and acknowledgements are so far from the middle. */
const LANE = 15;
const EDGE = 10;
/** From this width on the chain is a row. */
const WIDE = 520;
/** The height of a row, and what a server with its gap needs in a column, px. */
const LEAST = { row: 150, pitch: 38 };

/** Below this height the figure scrolls, px. */
export function leastHeight(servers: number, width: number): number {
  return Math.max(LEAST.row, width >= WIDE ? 0 : CONTROL + EDGE + servers * LEAST.pitch);
}

export function layoutOf(servers: readonly ProcessId[], { width, height }: Pick<Box, 'width' | 'height'>): Layout {
  const isRow = width >= WIDE;
  const { above, below } = height < LOW ? TIGHT : MARGINS;
  const start = isRow ? EDGE : CONTROL + 12;
  const length = (isRow ? width : height) - EDGE - start;
  const pitch = length / (servers.length - 1 + PART);
  const box = (place: number): Box =>
    isRow
      ? {
          x: start + place * pitch,
          y: CONTROL + above,
          width: pitch * PART,
          height: height - CONTROL - above - below,
        }
      : { x: EDGE, y: start + place * pitch, width: width - EDGE - 84, height: pitch * PART };
  const boxes = new Map(servers.map((id, place) => [id, box(place)]));
  const way = (from: ProcessId, to: ProcessId, aside = false): readonly [Point, Point] => {
    const [a, b] = [boxes.get(from), boxes.get(to)];
    if (a !== undefined && b !== undefined) {
      const places = servers.indexOf(to) - servers.indexOf(from);
      if (aside || Math.abs(places) > 1) return [beside(a, isRow), beside(b, isRow)];
      return isRow ? inRow(a, b, places) : inColumn(a, b, places);
    }
    const [one, sends] = a === undefined ? [b, false] : [a, true];
    if (one === undefined) return [NOWHERE, NOWHERE];
    const inner = atEdge(one, isRow, isController(from) || isController(to), sends);
    return sends ? [inner.near, inner.far] : [inner.far, inner.near];
  };
  return { isRow, boxes, gap: pitch * (1 - PART), between: start + pitch * (PART + (1 - PART) / 2), way, width };

  /** Of a message to a client or the control plane: its ends at the server and at the other's side. */
  function atEdge({ x, y, width: wide, height: high }: Box, row: boolean, control: boolean, sends: boolean) {
    const part = sends ? 0.7 : 0.3;
    if (control) return { near: { x: x + wide / 2, y }, far: { x: x + wide / 2, y: CONTROL } };
    return row
      ? { near: { x: x + wide * part, y: y + high + 12 }, far: { x: x + wide * part, y: height - 12 } }
      : { near: { x: x + wide + 38, y: y + high * part }, far: { x: width - 20, y: y + high * part } };
  }
}

const NOWHERE: Point = { x: -100, y: -100 };

/** Those that are no neighbours speak over the heads of those between. */
function beside({ x, y, width, height }: Box, isRow: boolean): Point {
  return isRow ? { x: x + width / 2, y: y - 13 } : { x: x + width - 30, y: y + height / 2 };
}

/** Neighbours face each other. */
function inRow(a: Box, b: Box, places: number): readonly [Point, Point] {
  const y = a.y + a.height / 2 + (places > 0 ? -LANE : LANE);
  return places > 0
    ? [
        { x: a.x + a.width, y },
        { x: b.x, y },
      ]
    : [
        { x: a.x, y },
        { x: b.x + b.width, y },
      ];
}

function inColumn(a: Box, b: Box, places: number): readonly [Point, Point] {
  const x = a.x + a.width / 2 + (places > 0 ? -3 : 3) * LANE;
  return places > 0
    ? [
        { x, y: a.y + a.height },
        { x, y: b.y },
      ]
    : [
        { x, y: a.y },
        { x, y: b.y + b.height },
      ];
}
