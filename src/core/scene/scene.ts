/**
 * The types that describe a scene: each process's state as data. The renderer adds messages and faults
 * (docs/scenes.md).
 */

import type { Phases } from './phases.ts';
import type { XyChart } from './xy-chart.ts';

/** Processes are given by id. Ids in its texts are shown as names. */
export interface Scene {
  readonly layout?: Layout | undefined;
  readonly cards?: Readonly<Record<string, Card>> | undefined;
  readonly logs?: Logs | undefined;
  readonly tree?: Tree | undefined;
  /** Draws the processes as discs on a ring. */
  readonly crowd?: Crowd | undefined;
  readonly groups?: readonly Group[] | undefined;
  /** Charts in place of the cards, which keep only their names and roles. */
  readonly plots?: readonly XyChart[] | undefined;
  readonly pointers?: readonly Pointer[] | undefined;
  readonly phases?: Phases | undefined;
  /** The sentence above the figure. Defaults to the text of the current moment. */
  readonly caption?: string | undefined;
}

/** Processes that a layout leaves out are placed by the renderer. */
export type Layout = 'ring' | 'stack' | Lines | Circle;

/** `fixed`: the lines keep their direction in a box of any shape, as a chain should. */
type Lines = ({ readonly columns: Tiers } | { readonly rows: Tiers }) & { readonly fixed?: boolean | undefined };

export type Tiers = readonly (readonly string[])[];

/** A hash ring with `size` positions, from 0 at the top, clockwise. */
export interface Circle {
  /** A process with several positions (virtual nodes) has its name and its links at the first. */
  readonly circle: Readonly<Record<string, number | readonly number[]>>;
  readonly size: number;
  readonly points?: readonly CirclePoint[] | undefined;
  /** By default, each position of a process ends an arc in that process's colour. */
  readonly arcs?: readonly Arc[] | undefined;
  /** Words inside the ring, under a clockwise arrow. */
  readonly rule?: string | undefined;
  /** Drawn instead of the cards. */
  readonly tables?: readonly RoutingTable[] | undefined;
}

export interface RoutingTable {
  readonly of: string;
  readonly title: string;
  readonly rows: readonly { readonly label: string; readonly to?: string | undefined; readonly marked?: boolean }[];
}

/** Clockwise. Equal ends mean the whole circle. */
export interface Arc {
  readonly from: number;
  readonly to: number;
  readonly color: ColorKey;
}

export interface CirclePoint {
  readonly at: number;
  readonly text?: Text | undefined;
  readonly color?: ColorKey | undefined;
  /** Highlights the text. */
  readonly marked?: boolean | undefined;
}

export interface Crowd {
  /** The first row of each server, a value, is written inside its disc. */
  readonly badge?: boolean | undefined;
  /** The first state shows every row, so the ring is laid out from it, and the protocol keeps no room for it. */
  readonly steady?: boolean | undefined;
  /** Names the cells' subscripts, such as `term`. Each server's last row is then a log, in a table beside the ring. */
  readonly subscript?: string | undefined;
  /** The position of each log's first cell. Without it the table has no ruler. */
  readonly first?: number | undefined;
  /** The names of the timers whose remaining time is an arc around the disc. */
  readonly timers?: readonly string[] | undefined;
  /** Draws the ring's line instead of every link. */
  readonly ring?: boolean | undefined;
  /** The edges of a network that is not fully connected. They replace the faint lines, and exports keep them. */
  readonly links?: readonly { readonly from: string; readonly to: string }[] | undefined;
  /** Ids, clockwise. Those that it leaves out follow, and clients come last. */
  readonly order?: readonly string[] | undefined;
  readonly legend?: readonly LegendEntry[] | undefined;
  readonly curve?: Curve | undefined;
}

export const LEGEND_ICONS = ['disc', 'arrow', 'under way', 'timer', 'solid', 'dashed'] as const;

export interface LegendEntry {
  readonly label: string;
  readonly mark?: (typeof LEGEND_ICONS)[number] | undefined;
  readonly tone?: SceneTone | undefined;
}

/** A count out of `of` after each step so far, from step 0. `axis` names the steps. */
export interface Curve {
  readonly title: string;
  readonly axis: string;
  readonly values: readonly number[];
  readonly of: number;
}

export interface Card {
  /** A `name` line in the scenario overrides it. */
  readonly name?: string | undefined;
  /** Defaults to the title of the process's role. An empty string hides it. */
  readonly role?: string | undefined;
  readonly tone?: SceneTone | undefined;
  /** On a disc or a log, it replaces the colour of the tone: a server has the colour of its term. */
  readonly color?: ColorKey | undefined;
  readonly rows?: readonly Row[] | undefined;
  /** The consequence in a few words. */
  readonly note?: string | undefined;
  /**
   * An idle card recedes at a moment that does not involve it, as a client's does by default. If it is idle for the
   * whole run, it shows only its name and role, and is left out of files and where room is short.
   */
  readonly idle?: boolean | undefined;
}

export const TONES = ['following', 'seeking', 'leading', 'neutral', 'fault', 'now'] as const;
export type SceneTone = (typeof TONES)[number];

export type Text = string | number;

export type Row = {
  readonly label?: string | undefined;
  /** Marks the value as stored on disk. */
  readonly stable?: boolean | undefined;
} & (
  | { readonly value?: Text | boolean | null | undefined }
  /** `marks: { commit: 3 }` draws a named line after the third cell. */
  | {
      readonly cells: readonly (Text | Cell)[];
      readonly marks?: Readonly<Record<string, number>> | undefined;
      readonly span?: Span | undefined;
    }
  | { readonly count: number; readonly of: number }
  | { readonly level: number; readonly of: number }
);

/** A labelled frame around cells: a sliding window. Its ends count cells as marks do, and may lie inside a cell. */
export interface Span {
  readonly from: number;
  readonly to: number;
  readonly label?: string | undefined;
}

export interface Cell {
  readonly text?: Text | undefined;
  /** A subscript after the text, such as an epoch or version. */
  readonly subscript?: Text | undefined;
  readonly color?: ColorKey | undefined;
  readonly style?: CellStyle | undefined;
}

/** Equal keys get equal colours. A colour or tone name selects that colour, and a number selects that term's colour. */
export type ColorKey = string | number;

/** Committed, tentative, lost. */
export const CELL_STYLES = ['solid', 'dashed', 'struck'] as const;
export type CellStyle = (typeof CELL_STYLES)[number];

/** Draws the first row of some cards as logs under one ruler. It replaces `layout` and `pointers`. */
export interface Logs {
  /** From top to bottom. */
  readonly of: readonly string[];
  /** The other processes, from top to bottom. Those in neither list stand on the left. */
  readonly left?: readonly string[] | undefined;
  readonly right?: readonly string[] | undefined;
  /** What a position is called: offset, index, slot. */
  readonly ruler?: string | undefined;
  /** The position of each row's first cell. Defaults to 1. */
  readonly first?: number | undefined;
  /** What the cells' subscripts are called: term, epoch. */
  readonly subscript?: string | undefined;
  /** A threshold through all rows, before a position. `left` and `right` say what its sides mean. */
  readonly line?:
    | { readonly label: string; readonly before: number; readonly left?: string; readonly right?: string }
    | undefined;
  /** Maps a message type to the payload field that holds a log position. The arrow is drawn at, or after, it. */
  readonly at?: Readonly<Record<string, string>> | undefined;
  readonly after?: Readonly<Record<string, string>> | undefined;
  /** Each text says what cells of that style and colour mean. */
  readonly key?: readonly Cell[] | undefined;
}

/** A tree of blocks above a row of cards. It replaces `layout`, `groups` and `pointers`. */
export interface Tree {
  /** Of several children, the first continues its parent's row. */
  readonly blocks: readonly TreeBlock[];
  /** By process: the id of the block that carries its name. */
  readonly tips?: Readonly<Record<string, string>> | undefined;
}

export interface TreeBlock {
  readonly id: string;
  /** Its column. It is greater than its parent's. */
  readonly height: number;
  /** A parent that is not listed is drawn as a dotted line. */
  readonly parent?: string | undefined;
  readonly text?: string | undefined;
  /** A faint line in a block without `text`. It does not keep the block in view. */
  readonly detail?: string | undefined;
  /** Words after the last block of a branch. */
  readonly note?: string | undefined;
  readonly color?: ColorKey | undefined;
  readonly style?: CellStyle | undefined;
}

/** A labelled frame around processes. */
export interface Group {
  readonly of: readonly string[];
  readonly label?: string | undefined;
  readonly tone?: SceneTone | undefined;
}

/** An arrow that shows state, such as a process's successor, and not a message. */
export interface Pointer {
  readonly from: string;
  readonly to: string;
  readonly label?: string | undefined;
  readonly tone?: SceneTone | undefined;
}
