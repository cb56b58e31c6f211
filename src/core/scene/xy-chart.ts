/** A chart as data (docs/scenes.md). Marks are placed by their values and carry their own labels. */

export interface XyChart {
  readonly x: Axis;
  /** Its title is the heading of the chart. */
  readonly y?: Axis | undefined;
  /** Rows in place of a y axis, from the top: ids of processes, or any text. A lane's y is its index. */
  readonly lanes?: readonly string[] | undefined;
  /** The processes whose faults it shows. Defaults to all. */
  readonly of?: readonly string[] | undefined;
  /** From back to front. */
  readonly marks: readonly XyElement[];
  /** A line below the chart, such as a formula. */
  readonly note?: string | undefined;
  /** Places the chart below the previous one instead of beside it. */
  readonly below?: boolean | undefined;
  /** It gets less room, and is left out of a small box. */
  readonly minor?: boolean | undefined;
}

/** `time`: true time in µs; clicking seeks. `duration`: µs. `count`: integer ticks. `none`: no ticks. */
export const UNITS = ['time', 'duration', 'percent', 'count', 'none'] as const;

/** An omitted bound is fitted to the elements of the whole run, so that the scale stays fixed during playback. */
export interface Axis {
  readonly title?: string | undefined;
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  readonly unit?: (typeof UNITS)[number] | undefined;
}

export type Pair = readonly [number, number];

export const SIDES = ['above', 'right', 'left', 'below'] as const;
export type Side = (typeof SIDES)[number];

export interface ElementStyle {
  readonly color?: string | number | undefined;
  readonly label?: string | undefined;
  /** The preferred side for the label. */
  readonly side?: Side | undefined;
  /** Emphasizes the element with a thick line and a filled label. */
  readonly strong?: boolean | undefined;
  readonly dashed?: boolean | undefined;
  /** For an arrow or a curve that is a message: its send event. A press on it opens the message's controls. */
  readonly send?: number | undefined;
}

/** In order of x. Two points with the same x are a jump. */
export type Curve = ElementStyle & { readonly curve: readonly Pair[]; readonly filled?: boolean | undefined };
/** The last one has the label. */
export type Dots = ElementStyle & {
  readonly dots: readonly Pair[];
  readonly crosses?: boolean | undefined;
  readonly stems?: boolean | undefined;
};
export type Bar = ElementStyle & { readonly bar: Pair; readonly y: number };
/** `both`: a head at each end, for a distance. */
export type Arrow = ElementStyle & { readonly arrow: readonly [Pair, Pair]; readonly both?: boolean | undefined };
export type Rule = ElementStyle & { readonly rule: 'x' | 'y'; readonly at: number };
/** A shaded range of x. */
export type Shade = ElementStyle & { readonly span: Pair };
/** A shaded polygon. */
export type Area = ElementStyle & { readonly area: readonly Pair[] };
/** Only a label. */
type Spot = ElementStyle & { readonly point: Pair };

export type XyElement = Spot | Curve | Dots | Bar | Arrow | Rule | Shade | Area;
