/** A few operations as a textbook draws them: in their true order but not to scale, so that every label fits. */
import { scaleLinear } from 'd3';
import type { HistoryVerdict } from '../../core/check/verdict.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import { type NamedRun, nameOf, withNames } from '../../story/names.ts';
import { type Drawing, layer } from '../drawing.ts';
import { path, text } from '../shapes.ts';
import { FONTS } from '../text.ts';
import { type ArrangedHistory, arrangeHistory, drawHistory } from './draw-history.ts';

/** About a phone's width. A wider page enlarges the drawing. */
const WIDTH = 390;
const MARGIN = 10;
/** The least width of an operation, and the least distance between two calls or answers. */
const BAR = 60;
const GAP = 12;

/** Without a verdict it marks neither an order nor a conflict. */
export function shortHistory(run: NamedRun, operations: readonly Operation[], verdict?: HistoryVerdict): Drawing {
  const history = arrangeHistory(operations, { verdict }, true);
  const names = history.clients.map((client, lane) =>
    text(nameOf(run, client), { x: MARGIN, y: history.lines[lane] ?? 0 }, { ...FONTS.strong, size: 12 }, 'ink'),
  );
  const left = Math.max(...names.map(({ box }) => box.width)) + 2 * MARGIN;
  const places = placesOf(history);
  const needed = places.at(-1) ?? 0;
  const width = Math.max(WIDTH, left + needed + MARGIN);
  const x = scaleLinear(history.moments, places.map(scaleLinear([0, needed], [left, width - MARGIN])));
  const drawn = drawHistory(history, { x, left: 0, width, cursor: undefined, timeText: String });
  const lanes = history.lines.map((y) => path(`M${left},${y}H${width - MARGIN}`, { stroke: 'line', strokeWidth: 2 }));
  const shapes = [...names, ...lanes, ...drawn.operations.flatMap((one) => one.shapes), ...drawn.pointers];
  const words = verdict && { words: withNames(run, verdict.message) };
  return { width, height: history.height, layers: [layer(shapes)], ...words };
}

function placesOf({ moments, boxes }: ArrangedHistory): readonly number[] {
  const places: number[] = [];
  for (const at of moments) {
    const ends = boxes.filter(({ to }) => to === at).map(({ from }) => (places[moments.indexOf(from)] ?? 0) + BAR);
    places.push(Math.max((places.at(-1) ?? -GAP) + GAP, ...ends));
  }
  return places;
}
