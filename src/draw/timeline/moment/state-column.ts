/** The column beside the lanes: each process's role and values at the playhead. */

import { greatest, sum } from 'd3';
import { paused } from '#strings/timeline.ts';
import * as strings from '#strings/timeline-labels.ts';
import { type Box, centreOf, clamp } from '../../../core/base/geometry.ts';
import { operationText } from '../../../core/model/trace/operation-text.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { nameOf } from '../../../story/names.ts';
import { type Color, soft } from '../../colors.ts';
import { inCell } from '../../scene/elements/cells.ts';
import { labelled, rect, type Shape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth, wrapped } from '../../text.ts';
import type { Row } from '../axes/rows.ts';
import type { AnnotationInput } from '../labels/annotation-input.ts';
import { spanAt } from '../lanes/lane-spans.ts';
import { intervalsIn } from '../lanes/operations.ts';
import { ribbonLook, roleWordings } from '../lanes/ribbons.ts';
import { logTrimmer } from './logs.ts';
import { type Item, itemWidth, labelOfItems } from './value-items.ts';
import { type LaneValues, SEPARATOR } from './values.ts';

/** The column's width. It does not depend on the moment, so the lanes keep their width. */
export function stateWidth({ logicalClock }: Pick<ProtocolDefinition, 'logicalClock'>, width: number): number {
  return logicalClock ? 0 : Math.round(clamp(0.23 * width, 104, 290));
}

export type StateInput = Pick<AnnotationInput, 'trace' | 'rows' | 'spans' | 'tones' | 'calls' | 'named' | 'now'>;

interface Column extends StateInput {
  readonly left: number;
  readonly width: number;
  readonly size: number;
}

/** One line of a lane's state. If not all lines fit, those with the lowest `rank` are kept. */
interface Line {
  readonly height: number;
  readonly rank: number;
  draw(y: number): readonly Shape[];
}

export function drawState(input: StateInput, gutter: number, values: readonly LaneValues[]): readonly Shape[] {
  const { rows } = input;
  if (gutter === 0) return [];
  const isNarrow = gutter < 120;
  const left = isNarrow ? 5 : 9;
  const frame = {
    ...input,
    left,
    width: gutter - left - (isNarrow ? 4 : 12),
    size: isNarrow ? Math.min(rows.wordSize, 13) : clamp(gutter / 17, 13, Math.max(rows.wordSize - 2, 13)),
  };
  const logs = values.filter(({ items }) => items[0]?.column);
  const trimmed = logTrimmer(
    logs.map(({ items }) => items),
    frame.width / frame.size,
  );
  const longest = greatest(logs, ({ items }) => items.length)?.items ?? [];
  const font = { ...FONTS.label, size: frame.size };
  const title = logs.length > 0 && !isNarrow ? `${strings.stateNow}: ${longest[0]?.text}` : strings.stateNow;
  const titleY = logs.length > 0 ? rows.head - 4 - 1.5 * frame.size : rows.head / 2;
  const stacks = rows.ordered.flatMap((row) => {
    const { items = [], before = [], note = '', isHarm } = values.find(({ lane }) => lane === row.lane) ?? {};
    // A row is shown next to a log only if the sentence refers to it, so it has priority over the role.
    const [first, ...more] = itemLines(frame, trimmed(items), items[0]?.column ? 0.5 : 2);
    const lines: Line[] = [
      ...roleLine(frame, row),
      ...(first ? [{ ...first, rank: 0 }, ...more] : []),
      ...(note ? [noteLine(frame, note, isHarm ? 'fault' : 'ink')] : []),
      ...itemLines(frame, before, 4),
    ];
    const kept: Line[] = [];
    for (const one of lines.toSorted((a, b) => a.rank - b.rank))
      if (sum([...kept, one], ({ height }) => height) <= row.height + 1) kept.push(one);
    kept.sort((a, b) => lines.indexOf(a) - lines.indexOf(b));
    const isCut = more.some((one) => !kept.includes(one));
    const top = row.y - sum(kept, ({ height }) => height) / 2;
    const middleOf = (one: Line) =>
      top + sum(kept.slice(0, kept.indexOf(one)), ({ height }) => height) + one.height / 2;
    const dots =
      isCut && first && kept.includes(first)
        ? text('…', { x: gutter - 2, y: middleOf(first) }, font, 'muted', 'end')
        : [];
    return [...kept.flatMap((one) => one.draw(middleOf(one))), dots].flat();
  });
  return [
    rect({ x: 0, y: 0, width: gutter, height: rows.height }, 0, { fill: 'sunken', opacity: 0.45 }),
    ...(titleY < frame.size / 2 ? [] : [text(title, { x: left + 2, y: titleY }, font, 'muted')]),
    ...drawRuler(frame, trimmed(longest), rows.head - 2 - frame.size / 2),
    ...rows.ordered.map(({ top }) =>
      rect({ x: 0, y: top, width: gutter, height: 1 }, 0, { fill: 'line', opacity: 0.7 }),
    ),
    ...stacks,
  ];
}

/** A pill with the lane's outage, its role, or a client's open operation. */
function roleLine({ trace, spans, tones, calls, named, now, left, width, size }: Column, { lane, edge }: Row): Line[] {
  const pill = (wordings: readonly string[], fill: Color, ink: Color, rank = 1): Line[] => {
    const font = { ...FONTS.strong, size };
    const words = wordings.find((one) => textWidth(one, font) + size <= width) ?? wordings.at(-1);
    if (words === undefined) return [];
    const height = size + 4;
    const draw = (y: number) => {
      const label = text(fitted(words, font, width - size), { x: left + size / 2, y }, font, ink);
      const box = { x: left, y: y - height / 2, width: label.box.width + size, height };
      return [rect(box, height / 2, { fill }), label];
    };
    return [{ height: height + 2, rank, draw }];
  };
  const { roles = [], outages = [] } = spans.lanes[lane] ?? {};
  const outage = spanAt(outages, now);
  if (outage) return pill([outage.kind === 'down' ? strings.crashed : paused], 'fault-soft', 'fault');
  const own = calls.byLane[lane];
  const open = own && intervalsIn(own, now + 0.5, now + 0.5, 1)[0];
  const asked = open && operationText(open.operation);
  if (asked) return pill([strings.waits(asked), strings.waitsFor(asked), strings.waiting], 'epoch-0-soft', 'muted');
  const span = lane < trace.serverCount && edge > 1 ? spanAt(roles, now) : undefined;
  if (span === undefined) return [];
  const wordings = roleWordings(span, tones, nameOf(named, trace.lanes[lane] ?? ''));
  const { hue, opacity } = ribbonLook(span, tones);
  return opacity === 1
    ? pill(wordings, hue, 'surface')
    : pill(wordings, soft(hue), hue, hue === 'epoch-0' || hue === 'role-following' ? 3 : 1);
}

function noteLine({ left, width, size }: Column, note: string, color: Color): Line {
  const font = { ...FONTS.strong, size };
  const lines = wrapped(note, font, width - 6);
  const draw = (y: number) =>
    lines.map((words, at) =>
      text(words, { x: left + 2, y: y + (at - (lines.length - 1) / 2) * (size + 2) }, font, color),
    );
  return { height: lines.length * (size + 2) + 2, rank: 2, draw };
}

/** The indices of the logs' columns. */
function drawRuler({ left, size }: Column, items: readonly Item[], y: number): readonly Shape[] {
  return items.flatMap(({ column }, index) => {
    const x = left + (sum(items.slice(0, index), itemWidth) + (column?.width ?? 0) / 2) * size;
    return column?.heading ? text(column.heading, { x, y }, { ...FONTS.label, size }, 'muted', 'middle') : [];
  });
}

/** Each row of a card starts a new line, and wraps if it is too long. */
function itemLines({ left, width, size }: Column, items: readonly Item[], rank: number): Line[] {
  const lines: Item[][] = [[]];
  for (const whole of items) {
    const item =
      itemWidth(whole) * size > width + 2
        ? { ...whole, text: fitted(whole.text, { ...FONTS.strong, size }, width - 2 * size) }
        : whole;
    const last = lines.at(-1) ?? [];
    if (item === SEPARATOR) lines.push([]);
    else if (sum([...last, item], itemWidth) * size > width + 2) lines.push([item]);
    else last.push(item);
  }
  const height = 1.6 * size;
  return lines
    .filter(({ length }) => length > 0)
    .map((line) => ({
      height,
      rank,
      draw: (y) => drawItems(size, line, { x: left, y: y - height / 2, width, height }),
    }));
}

function drawItems(size: number, items: readonly Item[], box: Box): readonly Shape[] {
  const { y } = centreOf(box);
  let x = box.x;
  const shapes = items.flatMap((item) => {
    const { isLabel, isFramed } = item;
    // Drop the solid style, because it would draw more attention than the sentence's arrows.
    const cell = item.cell?.style === 'solid' ? { ...item.cell, style: undefined } : item.cell;
    const own = { x: x + 1.5, y: box.y + 1.5, width: itemWidth(item) * size - 3, height: box.height - 3 };
    x += itemWidth(item) * size;
    const ink = isLabel ? 'muted' : cell?.hue === 'fault' ? 'fault' : 'ink';
    const font = { ...FONTS.label, size: Math.min(size, 13) };
    const middle = { x: centreOf(own).x - textWidth(cell?.subscript ?? '', font) / 2, y };
    const words = text(item.text, middle, { ...(isLabel ? FONTS.label : FONTS.strong), size }, ink, 'middle');
    const subscript = cell?.subscript
      ? [text(cell.subscript, { x: words.box.x + words.box.width + 2.5, y: y + 2 }, font, 'muted')]
      : [];
    const frame = isFramed
      ? [
          rect(own, 5, {
            stroke: cell?.hue ?? 'fault',
            strokeWidth: 1.75,
            dash: cell?.style === 'dashed' ? '4 4' : undefined,
          }),
        ]
      : [];
    return [...(cell ? [...inCell(cell, own, words), ...subscript] : item.text ? [words] : []), ...frame];
  });
  return labelled(labelOfItems(items), shapes);
}
