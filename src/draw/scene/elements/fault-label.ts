/** The label of a wall or a faulty link. It has square corners and a tinted background, unlike message labels. */

import { type Box, centreOf, type Size } from '../../../core/base/geometry.ts';
import { soft } from '../../colors.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';

export function faultLabelSize(words: string): Size {
  return { width: textWidth(words, FONTS.strong) + 12, height: 20 };
}

/** The label is filled while the current sentence is about its fault (`isTold`). Nothing is drawn without a `place`. */
export function drawFaultLabel(words: string, place: Box | undefined, isTold = false): readonly Shape[] {
  if (place === undefined) return [];
  return [
    rect(place, 2, { fill: isTold ? 'fault' : soft('fault'), stroke: 'fault', strokeWidth: 1 }),
    text(words, centreOf(place), FONTS.strong, isTold ? 'surface' : 'fault', 'middle'),
  ];
}
