/** The shapes of which every figure is made, and their SVG elements, which the page and files share. */
import { type Box, type Point, padded } from '../core/base/geometry.ts';
import type { Color } from './colors.ts';
import { type Font, textWidth } from './text.ts';

interface Labelled {
  /** The words of the label that it is a part of. An author can hide a label by them. */
  readonly label?: string;
}

/** For the painters whose lines have heads of their own. */
interface ArrowPart {
  /** The path is a shaft, and its head ends here. */
  readonly tip?: Point;
  readonly isHead?: boolean;
}

export interface Paint {
  readonly fill?: Color | undefined;
  readonly stroke?: Color | undefined;
  readonly strokeWidth?: number;
  readonly dash?: string | undefined;
  readonly opacity?: number;
}

export type Shape =
  | ({ readonly kind: 'rect'; readonly box: Box; readonly radius: number } & Paint & Labelled)
  | ({ readonly kind: 'path'; readonly path: string } & Paint & Labelled & ArrowPart)
  | TextShape;

export interface TextShape extends Labelled {
  readonly kind: 'text';
  readonly text: string;
  /** The TeX that the text stands for, if its author wrote TeX. It may come from a stranger's link. */
  readonly tex?: string | undefined;
  readonly font: Font;
  readonly fill: Color;
  /** The measured bounding box. */
  readonly box: Box;
  readonly anchor: Anchor;
}

type Anchor = 'start' | 'middle' | 'end';

export const BEFORE_ANCHOR = { start: 0, middle: 0.5, end: 1 };

export function rect(box: Box, radius: number, paint: Paint): Shape {
  return { kind: 'rect', box, radius, ...paint };
}

export function circle({ x, y }: Point, radius: number, paint: Paint): Shape {
  return rect({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius }, radius, paint);
}

export function path(data: string, paint: Paint & ArrowPart): Shape {
  return { kind: 'path', path: data, ...paint };
}

export function line(points: readonly Point[], paint: Paint & ArrowPart): Shape {
  return path(pathThrough(points), paint);
}

export function pathThrough(points: readonly Point[]): string {
  return points.map(({ x, y }, index) => `${index === 0 ? 'M' : 'L'}${rounded(x)} ${rounded(y)}`).join('');
}

/** `y` is the middle of the line. */
export function text(words: string, { x, y }: Point, font: Font, fill: Color, anchor: Anchor = 'start'): TextShape {
  const width = textWidth(words, font);
  const box = { x: x - width * BEFORE_ANCHOR[anchor], y: y - font.size / 2, width, height: font.size };
  return { kind: 'text', text: words, font, fill, box, anchor };
}

/** Lines of text below `top`, each `pitch` high. */
export function linesBelow(
  lines: readonly string[],
  top: Point,
  pitch: number,
  font: Font,
  fill: Color,
  anchor: Anchor = 'start',
): readonly TextShape[] {
  return lines.map((words, index) => text(words, { x: top.x, y: top.y + (index + 0.5) * pitch }, font, fill, anchor));
}

/** Lines of text around `centre`, each `pitch` high. */
export function centredLines(
  lines: readonly string[],
  centre: Point,
  pitch: number,
  font: Font,
  fill: Color,
): readonly TextShape[] {
  return linesBelow(lines, { x: centre.x, y: centre.y - (lines.length * pitch) / 2 }, pitch, font, fill, 'middle');
}

/** Keeps lines from running through the text. */
export function withBackground(shape: TextShape): readonly Shape[] {
  return labelled(shape.text, [rect(padded(shape.box, 1), 3, { fill: 'surface' }), shape]);
}

export function labelled(label: string, shapes: readonly Shape[]): readonly Shape[] {
  return shapes.map((shape) => ({ ...shape, label }));
}

/** Whether these shapes say the words, which may be broken into lines. */
export function hasWords(shapes: readonly Shape[], words: string): boolean {
  const drawn = shapes.map((shape) => (shape.kind === 'text' ? shape.text : '')).join('');
  return drawn.replaceAll(' ', '').includes(words.replaceAll(' ', ''));
}

export interface Element {
  readonly tag: 'rect' | 'path' | 'text';
  /** Attribute names are in React's camel case. */
  readonly attributes: Readonly<Record<string, string | number | undefined>>;
  readonly text?: string;
}

/** Resolves colours and fonts to CSS variables (on the page) or literal values (in files). */
export interface Theme {
  color(name: Color): string;
  family(name: Font['family']): string;
}

export const PAGE_THEME: Theme = { color: (name) => `var(--${name})`, family: (name) => `var(--font-${name})` };

/** The distance from a line's top to its baseline, in ems. It centres capitals and digits vertically. */
const BASELINE = 0.86;
export const STROKE_WIDTH = 1.5;

export function baselineOf({ box, font }: TextShape): number {
  return box.y + BASELINE * font.size;
}

export function elementOf(shape: Shape, theme: Theme): Element {
  if (shape.kind === 'text') {
    const { box, font, anchor } = shape;
    const attributes = {
      x: rounded(box.x + box.width * BEFORE_ANCHOR[anchor]),
      y: rounded(baselineOf(shape)),
      textAnchor: anchor === 'start' ? undefined : anchor,
      fontFamily: theme.family(font.family),
      fontSize: font.size,
      fontWeight: font.weight,
      fill: theme.color(shape.fill),
    };
    return { tag: 'text', attributes, text: shape.text };
  }
  const paint = {
    fill: shape.fill === undefined ? 'none' : theme.color(shape.fill),
    stroke: shape.stroke && theme.color(shape.stroke),
    strokeWidth: shape.stroke && (shape.strokeWidth ?? STROKE_WIDTH),
    strokeDasharray: shape.dash,
    opacity: shape.opacity && Math.round(shape.opacity * 100) / 100,
  };
  if (shape.kind === 'path') return { tag: 'path', attributes: { d: shape.path, ...paint } };
  const { x, y, width, height } = shape.box;
  const place = { x: rounded(x), y: rounded(y), width: rounded(width), height: rounded(height) };
  return { tag: 'rect', attributes: { ...place, rx: shape.radius, ...paint } };
}

export function rounded(value: number): number {
  return Math.round(value * 10) / 10;
}
