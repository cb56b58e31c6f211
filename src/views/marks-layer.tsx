/** Paints an author's marks, and lets the page find out what the picture under them shows. */

import type { Box } from '../core/base/geometry.ts';
import type { Markable } from '../draw/marks/markable.ts';
import type { Shape } from '../draw/shapes.ts';
import { drawn } from './shapes.tsx';

export interface ShownPicture extends Markable {
  /** All shapes that may belong to a label. */
  readonly shapes: readonly Shape[];
}

const pictures = new WeakMap<Element, () => ShownPicture>();

interface MarksLayerProps {
  readonly frame: Box;
  readonly marks: readonly Shape[];
  readonly picture: () => ShownPicture;
}

export function MarksLayer({ frame, marks, picture }: MarksLayerProps) {
  return (
    <g data-marks pointerEvents="none" strokeLinecap="round" strokeLinejoin="round">
      <rect ref={(element) => void (element && pictures.set(element, picture))} {...frame} fill="none" />
      {drawn(marks)}
    </g>
  );
}

/** Each with the place of its frame in the window. */
export function picturesIn(root: Element | null): readonly (ShownPicture & { readonly onScreen: Box })[] {
  return [...(root?.querySelectorAll('[data-marks] > rect') ?? [])].flatMap((element) => {
    const picture = pictures.get(element)?.();
    return picture ? { ...picture, onScreen: element.getBoundingClientRect() } : [];
  });
}
