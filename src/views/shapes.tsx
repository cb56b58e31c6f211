/** The painter for the page: shapes as elements, in its colours and fonts. */
import { createElement, type ReactNode } from 'react';
import type { Layer } from '../draw/drawing.ts';
import { elementOf, PAGE_THEME, type Shape } from '../draw/shapes.ts';

/** Keys count by tag, so that a new shape does not replace the elements of all that follow it. */
export function drawn(shapes: readonly Shape[]): ReactNode {
  const counts = { rect: 0, path: 0, text: 0 };
  return shapes.map((shape) => {
    const { tag, attributes, text } = elementOf(shape, PAGE_THEME);
    counts[tag] += 1;
    return createElement(tag, { key: tag + counts[tag], ...attributes }, text);
  });
}

export function drawnLayer({ x, y, scale, shapes }: Omit<Layer, 'clip'>, key?: number): ReactNode {
  return (
    <g key={key} transform={`translate(${x} ${y}) scale(${scale})`} strokeLinecap="round" strokeLinejoin="round">
      {drawn(shapes)}
    </g>
  );
}
