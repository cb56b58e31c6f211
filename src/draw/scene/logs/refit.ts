/** Fits a run's logs and cards into the layout of its room. */

import { centreOf, clamp } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { FONTS, textWidth } from '../../text.ts';
import { orderedRows, type Places } from '../layout/places.ts';
import { assignBoxes, grownBox, othersThan } from '../layout/process-boxes.ts';
import { largestIn, layoutNeeds, mergeNeeds, type SpaceNeeds } from '../needs/space-needs.ts';
import { type LogsLayout, rowParts } from './layout.ts';
import { LABEL_HEIGHT, type LogsMeasures } from './measure.ts';
import { routeOf } from './routes.ts';

/** The boxes of a new card: for its name, role and request, or for its name alone. */
const NEW_CARDS = [
  { width: 104, height: 67 },
  { width: 68, height: 26 },
  { width: 30, height: 26 },
];
/** The share of a row that its head, or its tail, can grow to. */
const WIDEST_PART = 0.3;

export function refitLogs(base: LogsLayout, needs: SpaceNeeds, places: Places): LogsLayout {
  if (needs.room === undefined && places.chosen.size === 0) return base;
  const { frame, block, rulerY } = base;
  const rowOf = (id: ProcessId | undefined) => base.boxes.get(id ?? '') ?? block;
  const logs = orderedRows(base.logs, (id) => centreOf(rowOf(id)).y, places, frame);
  const laidOut = new Map([...base.boxes, ...logs.map((id, index) => [id, rowOf(base.logs[index])] as const)]);
  const chosen = new Map([...places.chosen].filter(([id]) => !logs.includes(id)));
  // The ruler's title stands before its first number.
  const beforeRuler = base.headWidth - textWidth(needs.scene.logs?.ruler ?? '', FONTS.label);
  const ruler = {
    ...block,
    x: block.x + beforeRuler,
    y: rulerY - LABEL_HEIGHT / 2,
    width: block.width - beforeRuler,
    height: LABEL_HEIGHT,
  };
  const links = [...layoutNeeds(needs).pairs.values()].map(({ a, b }) => routeOf(base, { from: a, to: b }) ?? []);
  const boxes = new Map(
    assignBoxes(
      laidOut,
      needs,
      { ...places, chosen },
      { frame, fixed: [block, ruler], links, sizesOf: () => NEW_CARDS },
    ),
  );
  const loose = [...boxes.keys()].filter((id) => boxes.get(id) !== laidOut.get(id));
  const largest = largestIn<LogsMeasures>(mergeNeeds(layoutNeeds(needs), needs));
  for (const [id, assigned] of boxes) {
    if (logs.includes(id)) continue;
    const width = Math.max(assigned.width, largest(`cardWidth ${id}`));
    const height = Math.max(assigned.height, largest(`cardHeight ${id}`));
    const sizes = [
      { width, height },
      { ...assigned, width },
      { ...assigned, height },
    ];
    boxes.set(
      id,
      sizes.flatMap((size) => grownBox(assigned, size, [...othersThan(id, boxes), ruler], frame) ?? [])[0] ?? assigned,
    );
  }
  const inRow: typeof largest = (name) =>
    name === 'headWidth' || name === 'tailWidth'
      ? clamp(largest(name), base[name], WIDEST_PART * block.width)
      : largest(name);
  return { ...base, ...rowParts(inRow, rowOf(logs[0])), logs, boxes, loose };
}
