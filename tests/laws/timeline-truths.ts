/** What a timeline must not get wrong, read from its shapes and the trace. Each function returns what it finds wrong. */

import { pairs } from 'd3';
import { centreOf, distanceToBox } from '../../src/core/base/geometry.ts';
import { pointOf } from '../../src/draw/timeline/axes/plane.ts';
import { lossesAt } from '../../src/draw/timeline/faults/barriers.ts';
import { isDividing } from '../../src/draw/timeline/faults/walls.ts';
import { arrowEnds } from '../../src/draw/timeline/messages/arrow-ends.ts';
import { sendOf } from '../../src/draw/timeline/messages/endings.ts';
import { measuresOf } from '../../src/draw/timeline/moment/draw-spotlight.ts';

/** Between two vectors of a lane, a foreign counter grows only with a drawn message, or behind dots. */
function jumps({ laneArea, layers }) {
  const { trace, rows, excerpt } = laneArea;
  const vectors = layers.stamps.filter(({ text }) => text?.startsWith('['));
  // Dots are made of arcs. An arrowhead can have the same colour.
  const dots = layers.lines
    .filter(({ kind, fill, path }) => kind === 'path' && fill === 'ink' && path.includes('a'))
    .map((one) => one.path.split('M')[2].split(/[,m]/).map(Number));
  const countersOf = (one) => one.text.match(/-?\d+/g).map(Number);
  return rows.ordered.flatMap(({ lane, y }) => {
    const own = vectors.filter(({ box }) => Math.abs(centreOf(box).y - y) < 1).sort((a, b) => a.box.x - b.box.x);
    const arrivals = excerpt.flights
      .filter(({ end, ending }) => ending === 'arrived' && trace.lane(end) === lane)
      .map(({ end }) => pointOf(laneArea, end).x);
    return pairs(own).flatMap(([a, b]) => {
      const grows = countersOf(b).some((count, index) => index !== lane && count > countersOf(a)[index]);
      const hasMessage = arrivals.some((x) => Math.abs(x - centreOf(b.box).x) <= b.box.width / 2 + 8);
      const hasDots = dots.some((dot) => Math.abs(dot[1] - y) < 1 && dot[0] > a.box.x && dot[0] < b.box.x);
      return grows && !hasMessage && !hasDots ? [`${a.text} jumps to ${b.text}`] : [];
    });
  });
}

/** Checks undrawn losses too, since a zoom shows them. */
function piercedWalls({ laneArea, layers }) {
  const { trace, rows } = laneArea;
  const fences = layers.ground.filter(({ fill, box }) => fill && box.height > 5).map(({ box }) => box);
  const partitions = laneArea.faults.filter(isDividing);
  const losses = new Set(partitions.flatMap((fault) => lossesAt(trace, fault, laneArea.reached).slice(0, 20)));
  return [...losses].flatMap((end) => {
    const send = sendOf(trace, end);
    if (send < 0 || [trace.from(end), trace.to(end)].some((lane) => rows.rows[lane].height === 0)) return [];
    const { x1, y1, x2, y2 } = arrowEnds(laneArea, send, end, 'lost');
    const pierces = ({ x, y, width, height }) =>
      [y, y + height].some((edge) => {
        const at = x1 + ((x2 - x1) * (edge - y1)) / (y2 - y1);
        return (edge - y1) * (edge - y2) < 0 && Math.abs(edge - y2) > 2 && at > x && at < x + width;
      });
    return fences.some(pierces) ? [`${trace.address(end)} is drawn through a wall`] : [];
  });
}

function hiddenCrashes({ laneArea, layers, texts, input }) {
  const { trace, spotlight, rows, scale } = laneArea;
  const { text: sentence = '', at = 0 } = spotlight?.moment ?? {};
  // A pause looks "as if it had crashed", which speaks of no crash.
  if (!/(?<!as if it had )crash|is down|restart/.test(sentence)) return [];
  const all = trace.landmarks(0, trace.countAt(at)).filter((id) => trace.kind(id) === 'crash');
  const last = [...new Map(all.map((id) => [trace.lane(id), id])).values()];
  const named = last.filter((id) => sentence.split(/\W/).includes(trace.lanes[trace.lane(id)]));
  return (named.length > 0 ? named : last)
    .filter((id) => trace.at(id) >= input.story.span.from)
    .flatMap((id) => {
      const point = pointOf(laneArea, id);
      const isInView = rows.rows[trace.lane(id)].height > 0 && point.x >= 0 && point.x <= scale.width;
      const isCovered = layers.focus.some(({ box, fill }) => fill && box?.width > 8 && distanceToBox(point, box) === 0);
      const isNamed = texts.some((one) => one.text === 'crashed' && distanceToBox(point, one.box) < 70);
      return isInView && !isCovered && isNamed ? [] : [`the crash of ${trace.lanes[trace.lane(id)]} is hidden`];
    });
}

function wrongLengths({ laneArea: { trace, spotlight } }) {
  return (spotlight ? measuresOf(trace, spotlight) : []).flatMap(({ words, from, to }) => {
    const [, number, unit] = /([\d.]+)\s(ms|s|µs)/.exec(words) ?? [];
    const error = Math.abs(number * { s: 1e6, ms: 1e3, µs: 1 }[unit] - (to - from));
    return error > (unit === 's' ? 5000 : 500) ? [`“${words}” spans ${to - from} µs`] : [];
  });
}

export function misleading(drawn) {
  return [jumps, piercedWalls, hiddenCrashes, wrongLengths].flatMap((check) => check(drawn));
}
