/** Fits a run's logs and cards into the layout of its base run. */

import { centreOf, clamp } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import { orderedRows, type Places } from '../places.ts';
import { baseOf, largestIn, mergeRooms, type Room } from '../room.ts';
import { assignSlots, grownSlot, othersThan } from '../slots.ts';
import { type LogsLayout, rowParts } from './layout.ts';
import { LABEL_HEIGHT, type LogsMeasures } from './measure.ts';
import { routeOf } from './routes.ts';

/** The slots of a new card: for its name, role and request, or for its name alone. */
const NEW_CARDS = [
  { width: 104, height: 67 },
  { width: 68, height: 26 },
  { width: 30, height: 26 },
];
/** The share of a row that its head, or its tail, can grow to. */
const WIDEST_PART = 0.3;

export function refitLogs(base: LogsLayout, room: Room, places: Places): LogsLayout {
  if (room.base === undefined && places.chosen.size === 0) return base;
  const { frame, block, rulerY } = base;
  const rowOf = (id: ProcessId | undefined) => base.boxes.get(id ?? '') ?? block;
  const logs = orderedRows(base.logs, (id) => centreOf(rowOf(id)).y, places, frame);
  const laidOut = new Map([...base.boxes, ...logs.map((id, index) => [id, rowOf(base.logs[index])] as const)]);
  const chosen = new Map([...places.chosen].filter(([id]) => !logs.includes(id)));
  const ruler = {
    ...block,
    x: block.x + base.headWidth,
    y: rulerY - LABEL_HEIGHT / 2,
    width: block.width - base.headWidth,
    height: LABEL_HEIGHT,
  };
  const links = [...baseOf(room).pairs.values()].map(({ a, b }) => routeOf(base, { from: a, to: b }) ?? []);
  const boxes = new Map(
    assignSlots(
      laidOut,
      room,
      { ...places, chosen },
      { frame, fixed: [block, ruler], links, sizesOf: () => NEW_CARDS },
    ),
  );
  const loose = [...boxes.keys()].filter((id) => boxes.get(id) !== laidOut.get(id));
  const largest = largestIn<LogsMeasures>(mergeRooms(baseOf(room), room));
  for (const [id, slot] of boxes) {
    if (logs.includes(id)) continue;
    const width = Math.max(slot.width, largest(`cardWidth ${id}`));
    const height = Math.max(slot.height, largest(`cardHeight ${id}`));
    const sizes = [
      { width, height },
      { ...slot, width },
      { ...slot, height },
    ];
    boxes.set(
      id,
      sizes.flatMap((size) => grownSlot(slot, size, [...othersThan(id, boxes), ruler], frame) ?? [])[0] ?? slot,
    );
  }
  const inRow: typeof largest = (name) =>
    name === 'headWidth' || name === 'tailWidth'
      ? clamp(largest(name), base[name], WIDEST_PART * block.width)
      : largest(name);
  return { ...base, ...rowParts(inRow, rowOf(logs[0])), logs, boxes, loose };
}
