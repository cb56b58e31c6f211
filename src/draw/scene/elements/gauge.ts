/** A row that counts or measures: a dot for each vote, or a progress bar. */

import { range } from 'd3';
import * as strings from '#strings/scene.ts';
import { type Box, centreOf, clamp } from '../../../core/base/geometry.ts';
import type { Hue } from '../../colors.ts';
import { circle, rect, type Shape, text } from '../../shapes.ts';
import { FONTS } from '../../text.ts';
import type { RowContent } from '../input/content.ts';
import { PIP, pipsOf } from '../layout/row-size.ts';

/** It fills the width of `box`. A count that is complete turns green. */
export function drawGauge(row: Extract<RowContent, { kind: 'count' | 'level' }>, box: Box, hue: Hue): readonly Shape[] {
  const { x, width } = box;
  const { y } = centreOf(box);
  if (row.kind === 'level') {
    const bar = { x, y: y - 5, width, height: 10 };
    const filled = rect({ ...bar, width: width * clamp(row.share, 0, 1) }, 3, { fill: hue });
    return [rect(bar, 3, { fill: 'surface', stroke: hue, strokeWidth: 1 }), filled];
  }
  const stroke = row.count >= row.of ? 'role-leading' : hue;
  const pips = range(pipsOf(row)).map((index) =>
    circle({ x: x + PIP.radius + index * PIP.pitch, y }, PIP.radius - 0.5, {
      fill: index < row.count ? stroke : 'surface',
      stroke,
    }),
  );
  return [...pips, text(strings.countOf(row.count, row.of), { x: x + width, y }, FONTS.strong, 'ink', 'end')];
}
