/** The name of a wall or of a faulty link. It is square and tinted, as no message's label is. */

import { type Box, centreOf, type Size } from '../../../core/base/geometry.ts';
import { soft } from '../../colors.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';

export function faultLabelSize(words: string): Size {
  return { width: textWidth(words, FONTS.strong) + 12, height: 20 };
}

/** It is filled while the sentence tells its fault. Without a place it is not drawn. */
export function drawFaultLabel(words: string, place: Box | undefined, isTold = false): readonly Shape[] {
  if (place === undefined) return [];
  return [
    rect(place, 2, { fill: isTold ? 'fault' : soft('fault'), stroke: 'fault', strokeWidth: 1 }),
    text(words, centreOf(place), FONTS.strong, isTold ? 'surface' : 'fault', 'middle'),
  ];
}
