/** The logs form: rows of large cells under one ruler, with each message in the column of its entry. */

import * as strings from '#strings/scene.ts';
import { type Box, boxAt, centreOf, clamp, padded } from '../../../core/base/geometry.ts';
import { memoize } from '../../../core/base/memoize.ts';
import { own } from '../../../core/base/own.ts';
import { soft } from '../../colors.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { FONTS } from '../../text.ts';
import type { DrawnCard } from '../elements/card.ts';
import { type Emphasis, emphasisOf } from '../elements/emphasis.ts';
import { drawFocus } from '../elements/focus.ts';
import { initialOccupied } from '../elements/labels.ts';
import { isSlide, presenceOf } from '../elements/presence.ts';
import { drawFlights } from '../elements/travelling.ts';
import { drawWalls, type WallBoard } from '../elements/walls.ts';
import type { CardContent, CellContent, Content } from '../input/content.ts';
import type { Message } from '../input/messages.ts';
import { hasLinkFaults, type SceneInput } from '../input/scene-input.ts';
import type { SpaceNeeds } from '../needs/space-needs.ts';
import { layoutNeeds } from '../needs/space-needs.ts';
import { emptyPicture, type Form, type Picture } from '../picture.ts';
import { drawCell, drawPosition, logOf } from './cell.ts';
import { drawGroups, drawLegend, drawRuler, drawThreshold, drawThresholdLine, positionNames } from './guides.ts';
import { columnX, type LogsLayout, layOutLogs } from './layout.ts';
import { bodyLines, drawLinesCard, headLines, RADIUS, stacked } from './lines.ts';
import { drawLinks } from './links.ts';
import { CELL_GAP, measureLogs } from './measure.ts';
import { refitLogs } from './refit.ts';
import { routeAll, routeOf } from './routes.ts';
import { drawSpan } from './span.ts';

export const LOGS: Form = {
  measure: measureLogs,
  arrange(needs, size, places) {
    const whole = refitLogs(layOutLogs(layoutNeeds(needs), size), needs, places);
    return (input) => {
      const needsGaps = !needs.isOfOneMoment || hasWordsBetweenRows(input);
      if (input.only === undefined && needsGaps) return drawLogs(input, whole, needs);
      const shown = { ...needs, cards: new Map([...needs.cards].filter(([id]) => input.only?.includes(id) !== false)) };
      return drawLogs(
        input,
        refitLogs(layOutLogs(layoutNeeds(needs), size, input.only, needsGaps), shown, places),
        needs,
      );
    };
  },
};

function drawLogs(input: SceneInput, layout: LogsLayout, needs: SpaceNeeds): Picture {
  const { content } = input;
  const { frame, scale, boxes, columns } = layout;
  const start = firstInView(input, layout);
  const columnOf = (message: Message | undefined) => {
    const position = positionOf(input, message);
    return position === undefined
      ? undefined
      : clamp(position - start, -0.8, columns - (layout.tailWidth > 40 ? 0.1 : 0.8));
  };
  const arrows = input.focus
    .map((arrow) => ({ ...arrow, column: columnOf(arrow.message) }))
    .sort((a, b) => (a.message?.send ?? 0) - (b.message?.send ?? 0));
  const groups = drawGroups(content, layout);
  const labels = [
    ...drawRuler(content, layout, start, arrows.find(({ weight }) => weight === 'key')?.column),
    ...drawThreshold(input, layout, start),
    ...groups.labels,
    ...drawLegend(content, layout),
  ];
  const occupied = initialOccupied(frame, [...boxes.values()]);
  occupied.labels.push(...labels.flatMap((shape) => (shape.kind === 'path' ? [] : [shape.box])));
  const walls = drawWalls(input, wallBoardOf(layout, needs), occupied);
  const focus = drawFocus(routeAll(layout, arrows), occupied);
  const spans = content.cards.map((card) => drawSpan(card, input, layout, start - firstOf(content), occupied));
  const links = drawLinks(input, { layout, needs, occupied, focus });
  labels.unshift(
    ...drawThresholdLine(content, layout, start, occupied),
    ...spans.flatMap((span) => span?.beside ?? []),
  );
  labels.push(...walls.drawLabels());
  const wayOf = (message: Message) =>
    routeOf(layout, { ...message, column: columnOf(message) }, message.isReply ? 0.5 : -0.5);
  const flights = drawFlights(input, focus, wayOf, occupied);
  const cards = content.cards.flatMap((card, lane) => {
    const box = boxes.get(card.id);
    if (box === undefined) return [];
    const presence = presenceOf(card, input, needs);
    const emphasis = emphasisOf(card, input, presence);
    const drawn = drawProcess(input.hidesNotes ? { ...card, note: '' } : card, box, input, layout, start, emphasis);
    return [{ ...drawn, shapes: [...drawn.shapes, ...(spans[lane]?.inRow ?? [])], presence }];
  });
  return {
    ...emptyPicture(frame),
    scale,
    ground: [...groups.ground, ...walls.ground],
    cards,
    links,
    showsState: true,
    sides: walls.sides,
    between: walls.between,
    movable: [...boxes.keys()],
    rows: layout.logs,
    labels,
    focus,
    flights,
  };
}

/** Rows may stand closer together than a wall between cards would need. */
const WALL_INSET = 2;

/** Walls are cached for each map of cards, so a map must outlive a frame. */
const wallBoardOf = memoize(({ boxes, frame }: LogsLayout, { pairs }: SpaceNeeds): WallBoard => {
  const cards = new Map([...boxes].map(([id, box]) => [id, { reserved: padded(box, -WALL_INSET) }]));
  return { boxes, frame, routes: pairs, cards };
});

/** A single kind of message can pass beside the rows. */
function hasWordsBetweenRows(input: SceneInput): boolean {
  const { content, focus } = input;
  const { of = [] } = content.scene.logs ?? {};
  const kinds = focus.flatMap(({ from, to, words, fate }) =>
    of.includes(from) && of.includes(to) ? `${fate} ${words}` : [],
  );
  return (
    new Set(kinds).size > 1 ||
    hasLinkFaults(input) ||
    content.cards.map(logOf).some(({ span, cells }) => span && span.to < cells.length)
  );
}

function firstOf({ scene }: Content): number {
  return scene.logs?.first ?? 1;
}

function positionOf({ run, content }: SceneInput, message: Message | undefined): number | undefined {
  if (message === undefined) return undefined;
  const { at = {}, after = {} } = content.scene.logs ?? {};
  const field = own(at, message.type) ?? own(after, message.type);
  const value: unknown = field && Reflect.get(Object(run.trace.extra(message.send)), field);
  return typeof value === 'number' ? value + (Object.hasOwn(at, message.type) ? 0 : 1) : undefined;
}

/** Long logs show their ends, unless the key message, or a span or wrong entry of a named process, comes earlier. */
function firstInView(input: SceneInput, { logs, columns }: LogsLayout): number {
  const { content, focus } = input;
  const first = firstOf(content);
  const rows = content.cards.filter(({ id }) => logs.includes(id)).map((card) => ({ ...logOf(card), id: card.id }));
  const longest = Math.max(0, ...rows.map(({ cells }) => cells.length));
  const isHarm = isSlide(input) && input.moment?.weight === 'harm';
  const pinned = rows
    .filter(({ id }) => input.about.processes.includes(id))
    .map(({ cells, span }) => span?.from ?? (isHarm ? cells.findIndex(({ hue }) => hue === 'fault') : -1))
    .filter((index) => index >= 0);
  const key = positionOf(input, focus.find(({ weight }) => weight === 'key')?.message) ?? Infinity;
  return Math.max(first, Math.min(first + Math.min(longest - columns, ...pinned.map(Math.floor)), key - 1));
}

function drawProcess(
  content: CardContent,
  box: Box,
  input: SceneInput,
  layout: LogsLayout,
  start: number,
  emphasis: Emphasis,
): DrawnCard {
  const { id, fault, hue, color } = content;
  const { headWidth, tailWidth } = layout;
  const before = input.before?.cards.find((card) => card.id === id);
  if (!layout.logs.includes(id)) {
    const lines = stacked([...headLines(content), ...bodyLines(content, 0, before)], padded(box, -4));
    return drawLinesCard(content, box, lines, emphasis);
  }
  const head = { ...box, width: headWidth };
  const tail = { ...box, x: box.x + box.width - tailWidth + 4, width: tailWidth - 8 };
  const lines = [
    ...stacked(headLines(content), head),
    ...stacked(bodyLines(content, 1, before, layout.hasWideTails), tail),
  ];
  const tint =
    color && fault === undefined && hue !== 'fault'
      ? [
          rect(padded(head, -3), RADIUS - 3, {
            fill: soft(color),
            ...(hue === 'role-leading' && { stroke: color, strokeWidth: 2.5 }),
          }),
        ]
      : [];
  const card = drawLinesCard(content, box, lines, emphasis, [
    ...tint,
    ...drawCells(content, box, input, layout, start),
  ]);
  const cells = { ...padded(box, -3), x: box.x + headWidth, width: box.width - headWidth - tailWidth };
  return content.rows.length === 0 ? card : { ...card, rows: [{ row: 0, box: cells }, ...card.rows] };
}

function drawCells(
  card: CardContent,
  row: Box,
  input: SceneInput,
  layout: LogsLayout,
  start: number,
): readonly Shape[] {
  const { content, before = content } = input;
  const { cells, positions, span } = logOf(card);
  const old = logOf(before.cards.find(({ id }) => id === card.id)).cells;
  const size = { width: layout.pitch - CELL_GAP, height: layout.cellHeight };
  const name = content.scene.logs?.subscript;
  const prefix = name && layout.fitsSubscriptName ? `${name} ` : '';
  const hidden = start - firstOf(content);
  if (Math.max(cells.length, span?.to ?? 0) <= hidden && (cells.length > 0 || firstOf(content) > 1))
    return [text(strings.endsEarlier, { x: columnX(layout, 0), y: centreOf(row).y }, FONTS.label, 'muted')];
  const drawn = Array.from({ length: layout.columns }, (_, column) => {
    const cell = cells[hidden + column];
    const box = boxAt({ x: columnX(layout, column + 0.5), y: centreOf(row).y }, size);
    const earlier = old[start + column - firstOf(before)];
    const removed: CellContent | undefined =
      earlier?.text && isSlide(input) && input.moment?.process === card.id
        ? { ...earlier, hue: 'fault', style: 'struck' }
        : undefined;
    return drawCell(cell ?? removed, box, { isNew: differs(cell, earlier), fontSize: layout.cellFont, prefix });
  });
  const pins = positions
    .filter(([, after]) => after >= hidden && after <= hidden + layout.columns)
    .map(([name, after]) => {
      const kind = positionNames(content).indexOf(name);
      return drawPosition(
        { x: columnX(layout, after - hidden) - CELL_GAP, y: row.y + (kind % 2 === 0 ? row.height - 2 : 2) },
        kind,
      );
    });
  return [...drawn.flat(), ...pins];
}

function differs(cell: CellContent | undefined, old: CellContent | undefined): boolean {
  const isReplaced = old?.subscript !== undefined && cell?.subscript !== old.subscript;
  return isReplaced || cell?.text !== old?.text || cell?.style !== old?.style;
}
