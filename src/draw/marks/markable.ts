/** What an author's marks need to know of a picture. Scenes and the timeline each provide it. */

import type { Box } from '../../core/base/geometry.ts';
import type { MarkTarget, PlacedMark } from '../../story/marks/placed-marks.ts';
import type { Shape } from '../shapes.ts';

export interface Markable {
  /** A figure's id, or `timeline`. */
  readonly view: string;
  readonly frame: Box;
  /** The processes, arrows and events that are drawn. */
  readonly targets: readonly MarkTarget[];
  /** undefined: it is not drawn. */
  boxOf(target: MarkTarget): Box | undefined;
}

/** Without the labels that the marks hide. */
export function withoutHiddenLabels(shapes: readonly Shape[], marks: readonly PlacedMark[]): readonly Shape[] {
  const hidden = hiddenLabels(marks);
  return hidden.length === 0 ? shapes : shapes.filter(({ label }) => !label || !hidden.includes(label));
}

export function hiddenLabels(marks: readonly PlacedMark[]): readonly string[] {
  return marks.filter(({ kind }) => kind === 'hide').map(({ text }) => text);
}
