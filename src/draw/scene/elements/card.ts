import { type Box, centreOf } from '../../../core/base/geometry.ts';
import type { TimerState } from '../../../core/sim/world.ts';
import { type Color, type Hue, soft } from '../../colors.ts';
import { linesBelow, path, rect, rounded, type Shape, text } from '../../shapes.ts';
import { balanced, FONTS, fitted, textWidth } from '../../text.ts';
import { type CardContent, hasChanged, statusOf } from '../input/content.ts';
import type { PlacedCard } from '../layout/arrangement.ts';
import { NOTE, PADDING, TIMER_WIDTH } from '../layout/card-size.ts';
import { GAP } from '../layout/row-size.ts';
import type { CellRange } from './cell-layout.ts';
import { type Emphasis, isGrey, outlineOf, withEmphasis } from './emphasis.ts';
import type { Presence } from './presence.ts';
import { drawRow, rowBox } from './rows.ts';
import { type DrawnTimer, drawStopwatch, TIMER_RADIUS } from './timer.ts';

export interface DrawnCard {
  readonly content: CardContent;
  /** Includes the current note. */
  readonly box: Box;
  /** The box whose middle is its place, if that is another one. */
  readonly assigned?: Box | undefined;
  readonly radius: number;
  readonly shapes: readonly Shape[];
  /** Its words that stand beside it. They are among the picture's labels. */
  readonly textBlock?: readonly Shape[];
  readonly timer: DrawnTimer | undefined;
  readonly presence?: Presence;
  /** The visible rows, each with its index in the content. */
  readonly rows: readonly { readonly row: number; readonly box: Box }[];
}

export interface CardDrawing {
  readonly content: CardContent;
  /** The content before the last notable event. */
  readonly before: CardContent | undefined;
  readonly placed: PlacedCard;
  readonly timer: TimerState | undefined;
  readonly emphasis?: Emphasis;
  readonly presence?: Presence;
  /** The sentence tells of a fault that hits it now. */
  readonly isHit?: boolean;
  /** The card shows a timer at some time in the run. */
  readonly hasTimers: boolean;
  /** By row: the range of cells that all `wide` cards show. */
  readonly cellRanges: readonly CellRange[];
}

const RADIUS = 9;

export function drawCard(drawing: CardDrawing): DrawnCard {
  const { content, before, placed, cellRanges, presence = 'full', emphasis = 'plain' } = drawing;
  const { size, box: body } = placed;
  const isDown = content.fault === 'crashed' || content.fault === 'paused';
  const hue = isDown ? 'fault' : content.hue;
  const wanted = balanced(content.note, FONTS.strong, body.width - 2 * PADDING);
  const lines = wanted.length * NOTE.line < size.noteHeight ? wanted : [];
  const note = {
    ...body,
    y: body.y + body.height,
    height: lines.length === 0 ? 0 : lines.length * NOTE.line + 2 * NOTE.padding,
  };
  const box = { ...body, height: body.height + note.height };
  const rows = size.rows.flatMap((place) => {
    const row = content.rows[place.row];
    const old = before?.rows[place.row];
    if (row === undefined) return [];
    const changed = old !== undefined && hasChanged(old, row) ? old : undefined;
    return drawRow({
      row,
      before: changed,
      place,
      size,
      card: body,
      hue: content.hue,
      cellRange: cellRanges[place.row],
    });
  });
  const [head, timer] = drawHead(drawing, hue, box);
  const noteTop = { x: centreOf(note).x, y: note.y + NOTE.padding };
  const noteLines = linesBelow(
    lines,
    noteTop,
    NOTE.line,
    FONTS.strong,
    isGrey(content.hue) ? 'ink' : content.hue,
    'middle',
  );
  const shapes = [
    rect(box, RADIUS, { fill: isDown ? 'fault-soft' : 'surface' }),
    ...head,
    ...rows,
    ...(lines.length === 0 ? [] : [path(partOf(note, box), { fill: tintOf(content.hue) }), ...noteLines]),
    rect(box, RADIUS, {
      ...outlineOf(hue, emphasis),
      dash: content.fault === 'crashed' ? '7 5' : undefined,
    }),
  ];
  return {
    content,
    box,
    assigned: placed.assigned,
    radius: RADIUS,
    shapes: withEmphasis(shapes, emphasis),
    timer: timer && { ...timer, isQuiet: emphasis === 'quiet' },
    presence,
    rows: size.rows.map((place) => ({ row: place.row, box: rowBox(place, size, body) })),
  };
}

function tintOf(hue: Hue): Color {
  return isGrey(hue) ? 'sunken' : soft(hue);
}

function drawHead(
  { content, placed, timer, hasTimers, emphasis, isHit = false }: CardDrawing,
  hue: Hue,
  card: Box,
): readonly [readonly Shape[], DrawnTimer | undefined] {
  const { fault, name } = content;
  const { width, height, lines } = placed.size.head;
  const head = { x: card.x, y: card.y, width, height };
  const { y } = centreOf(head);
  const isSmall = placed.size.detail === 'name';
  const room = width - 2 * PADDING - (lines === 1 ? textWidth(name, FONTS.name) + GAP / 2 : 0);
  const status = statusOf(content, (words) => textWidth(words, FONTS.strong) <= room);
  const spare = room - textWidth(status, FONTS.strong);
  const role = spare < 0 ? '' : status;
  const isFilled = fault === 'crashed' && emphasis === 'strong' && isHit;
  const [nameColor, roleColor]: readonly [Color, Color] = isFilled
    ? ['surface', 'surface']
    : [isSmall && isGrey(hue) ? 'muted' : 'ink', fault ? 'fault' : hue];
  const nameAt = { x: head.x + PADDING, y: lines === 1 || (role === '' && !hasTimers) ? y : y - 8 };
  const roleAt = lines === 1 ? { x: head.x + width - PADDING, y } : { x: head.x + PADDING, y: y + 9 };
  const within = (words: string, font: typeof FONTS.name | typeof FONTS.strong) =>
    fitted(words, font, width - 2 * PADDING);
  const shapes = [
    path(partOf(head, card), { fill: isFilled ? hue : tintOf(hue) }),
    text(within(name, FONTS.name), nameAt, FONTS.name, nameColor),
    text(
      within(role, FONTS.strong),
      roleAt,
      isGrey(hue) && !fault ? FONTS.label : FONTS.strong,
      roleColor,
      lines === 1 ? 'end' : 'start',
    ),
  ];
  if (isSmall || spare < TIMER_WIDTH || timer === undefined || fault !== undefined) return [shapes, undefined];
  const x =
    lines === 1
      ? roleAt.x - textWidth(role, FONTS.strong) - TIMER_WIDTH + TIMER_RADIUS + 1
      : head.x + width - PADDING - TIMER_RADIUS;
  const stopwatch = { ...timer, x, y: lines === 1 ? y : roleAt.y + 2, hue };
  return [[...shapes, ...drawStopwatch(stopwatch, hue)], stopwatch];
}

/** The SVG path of a section of the card, rounded at the corners that it shares with the card. */
function partOf(part: Box, card: Box): string {
  const { x, y, width, height } = part;
  const top = y <= card.y;
  const bottom = y + height >= card.y + card.height - 0.5;
  const right = x + width >= card.x + card.width - 0.5;
  const [a = 0, b = 0, c = 0, d = 0] = [top, top && right, bottom && right, bottom].map((isCorner) =>
    isCorner ? RADIUS : 0,
  );
  const corner = (radius: number, dx: number, dy: number) => `a${radius} ${radius} 0 0 1 ${dx * radius} ${dy * radius}`;
  const across = (less: number) => rounded(width - less);
  const down = (less: number) => rounded(height - less);
  return `M${rounded(x)} ${rounded(y + a)}${corner(a, 1, -1)}h${across(a + b)}${corner(b, 1, 1)}v${down(b + c)}${corner(c, -1, 1)}h${-across(c + d)}${corner(d, -1, -1)}z`;
}
