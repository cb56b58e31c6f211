/** The painter for the page: shapes as elements, in its colours and fonts. */
import { createElement, type ReactNode } from 'react';
import type { Layer } from '../draw/drawing.ts';
import { elementOf, type Shape, type Theme } from '../draw/shapes.ts';

export const PAGE_THEME: Theme = { color: (name) => `var(--${name})`, family: (name) => `var(--font-${name})` };

export function drawn(shapes: readonly Shape[]): ReactNode {
  return shapes.map((shape, index) => {
    const { tag, attributes, text } = elementOf(shape, PAGE_THEME);
    return createElement(tag, { key: index, ...attributes }, text);
  });
}

export function drawnLayer({ x, y, scale, shapes }: Omit<Layer, 'clip'>, key?: number): ReactNode {
  return (
    <g key={key} transform={`translate(${x} ${y}) scale(${scale})`} strokeLinecap="round" strokeLinejoin="round">
      {drawn(shapes)}
    </g>
  );
}
