/** Computes each card's size and row positions from its space requirements (`Room`). */

import type { Size } from '../../core/base/geometry.ts';
import { lettersOf } from '../../core/sim/display-name.ts';
import type { ProcessId } from '../../core/sim/scenario.ts';
import { FONTS, textWidth, wordsOf, wrapped } from '../text.ts';
import { FAULT_WORDS } from './content.ts';
import type { CardRoom, Room, RowRoom } from './room.ts';
import { CELL, GAP, ROW_HEIGHT, SMALL_LINE } from './row-size.ts';

/** `wide`: the name is left of the rows. `plain`: no note. `short`: one row. `brief`: one unlabelled row. */
export type CardForm = 'full' | 'wide' | 'plain' | 'short' | 'brief' | 'name';

export interface CardSize {
  readonly form: CardForm;
  readonly width: number;
  /** Excludes the note below the card. */
  readonly height: number;
  readonly noteHeight: number;
  readonly head: { readonly width: number; readonly height: number; readonly lines: 1 | 2 };
  readonly rows: readonly RowPlace[];
  /** Label and cell widths shared by all wide cards, so that their cells line up. */
  readonly grid?: { readonly label: number; readonly cell: number };
}

export interface RowPlace {
  /** An index into the card's rows. */
  readonly row: number;
  readonly y: number;
  readonly height: number;
  readonly label: 'beside' | 'above' | 'none';
}

export const PADDING = 9;
export const TIMER_WIDTH = 19;
export const NOTE = { line: 17, padding: 4 };
const HEAD_HEIGHT = 27;
/** Wider values and rows of cells are truncated, px. */
const WIDEST_CONTENT = 210;

export interface CardStyle {
  readonly form: CardForm;
  /** The width at which a card wraps its lines. */
  readonly widest: (id: ProcessId) => number;
  /** The cards that use the `wide` form in a stack layout. */
  readonly wide?: readonly ProcessId[];
  /** Groups of cards with equal width. By default, ids with the same letters form a group. */
  readonly alike?: readonly (readonly ProcessId[])[];
}

export function sizeCards(
  { cards }: Room,
  { form, widest, wide = [], alike }: CardStyle,
): ReadonlyMap<ProcessId, CardSize> {
  const all = [...cards];
  const stacked = wide.flatMap((id) => cards.get(id) ?? []);
  const widths = new Map(all.map(([id, room]) => [id, room.isSmall ? 0 : widthOf(room, form, widest(id))]));
  const alikeOf = (id: ProcessId) =>
    alike?.find((ids) => ids.includes(id)) ??
    [...cards.keys()].filter((other) => lettersOf(other) === lettersOf(id) && widest(other) === widest(id));
  const sizeOf = (id: ProcessId, room: CardRoom) =>
    form === 'name' || room.isSmall
      ? nameSize(room)
      : wide.includes(id)
        ? wideSize(form === 'full' ? room : { ...room, notes: [] }, stacked, widest(id))
        : tallSize(room, form, Math.max(...alikeOf(id).map((other) => widths.get(other) ?? 0)));
  return new Map(all.map(([id, room]) => [id, sizeOf(id, room)]));
}

/** Sizes for a card that needs more than its slot was made for, the best first. None is narrower than the slot. */
export function sizesFor(room: CardRoom, slot: Size, old: CardSize | undefined, form: CardForm): readonly CardSize[] {
  const withFewerNotes = (size: CardSize) => [
    size,
    { ...size, noteHeight: Math.min(size.noteHeight, old?.noteHeight ?? 0) },
  ];
  if (old?.form === 'wide') {
    const { height, rows } = wideSize(room, [room], old.width);
    const head = {
      ...old.head,
      height,
      width: Math.max(old.head.width, Math.min(room.name + 2 * PADDING, old.width / 2)),
    };
    return withFewerNotes({
      ...old,
      height,
      rows,
      head,
      noteHeight: form === 'full' ? noteHeight(room, old.width - 2 * PADDING) : 0,
    });
  }
  const named = nameSize(room, Math.max(slot.width, nameSize(room).width));
  if (form === 'name' || (old?.form === 'name' && !(room.isRelevant && room.isActive))) return [named];
  // A long row of cells shows its end, but a value should stay whole.
  const whole = shownRows(room, form).map(
    ([, row]) => Math.min(row.cells > 2 ? 0 : row.content, WIDEST_CONTENT) + 2 * PADDING,
  );
  const bare = { ...room, notes: [], rows: room.rows.map((row) => ({ ...row, withOld: 0 })) };
  const sizes = [slot.width, Infinity]
    .map((widest) => tallSize(room, form, Math.max(slot.width, widthOf(bare, form, widest), ...whole)))
    .sort((a, b) => a.width * a.height - b.width * b.height);
  return [
    ...sizes.flatMap(withFewerNotes),
    ...(old === undefined || old.form === 'name'
      ? [tallSize(room, 'brief', Math.max(slot.width, widthOf(bare, 'brief', Infinity))), named]
      : []),
  ];
}

/** A fault label replaces the role and timer. Full cards reserve its width, so that a crash causes no layout shift. */
function roleWidth({ role, timers }: CardRoom, form: CardForm = 'full'): number {
  const faults = (form === 'full' ? Object.values(FAULT_WORDS) : []).map((word) => textWidth(word, FONTS.strong));
  return Math.max(role + (timers.length > 0 ? TIMER_WIDTH : 0), ...faults);
}

function shownRows({ rows }: CardRoom, form: CardForm): readonly (readonly [number, RowRoom])[] {
  const all = [...rows.entries()];
  if (form !== 'short' && form !== 'brief') return all;
  const mainRow = all.find(([, { cells }]) => cells > 0) ?? all[0];
  if (mainRow === undefined) return [];
  return [form === 'short' ? mainRow : [mainRow[0], { ...mainRow[1], label: 0 }]];
}

function oneLineWidth({ label, content, together }: RowRoom): number {
  return Math.min(together, label + Math.min(content, WIDEST_CONTENT)) + (label > 0 ? GAP : 0);
}

function widthOf(room: CardRoom, form: CardForm, widest: number): number {
  const inner = widest - 2 * PADDING;
  const widthOrWrapped = (whole: number, ...parts: readonly number[]) => (whole <= inner ? whole : Math.max(...parts));
  const head = widthOrWrapped(room.name + GAP + roleWidth(room, form), room.name, roleWidth(room, form));
  const rows = shownRows(room, form).map(([, row]) => {
    const least = row.cells > 2 ? row.cell + 4 * GAP : Math.min(row.content, CELL.most);
    return widthOrWrapped(oneLineWidth(row), row.label, Math.min(row.content, inner, WIDEST_CONTENT), least, row.mark);
  });
  const changes = shownRows(room, form).map(([, { withOld }]) => widthOrWrapped(withOld + GAP, 0));
  const notes = (form !== 'full' ? [] : room.notes).flatMap((note) => [
    Math.min(inner, textWidth(note, FONTS.strong) * 0.6),
    ...wordsOf(note).map((word) => textWidth(word.trim(), FONTS.strong)),
  ]);
  return Math.min(Math.max(head, ...rows, ...changes, ...notes), 2 * WIDEST_CONTENT) + 2 * PADDING;
}

function tallSize(room: CardRoom, form: CardForm, width: number): CardSize {
  const inner = width - 2 * PADDING;
  const lines = roleWidth(room, form) === 0 || room.name + GAP + roleWidth(room, form) <= inner ? 1 : 2;
  const head = { width, height: HEAD_HEIGHT + (lines - 1) * (SMALL_LINE - 2), lines } as const;
  const labelOf = (row: RowRoom) => (row.label === 0 ? 'none' : oneLineWidth(row) <= inner ? 'beside' : 'above');
  const rows = placeRows(shownRows(room, form), head.height + 2, labelOf);
  const height = rows.reduce((sum, row) => sum + row.height, head.height + (rows.length > 0 ? 5 : 0));
  return { form, width, height, noteHeight: form !== 'full' ? 0 : noteHeight(room, inner), head, rows };
}

function wideSize(room: CardRoom, all: readonly CardRoom[], widest: number): CardSize {
  const allRows = all.flatMap(({ rows }) => rows);
  const headWidth = Math.max(...all.map((one) => Math.max(one.name, roleWidth(one)))) + 2 * PADDING;
  const label = Math.max(0, ...allRows.map((row) => (row.label > 0 ? row.label + GAP : 0)));
  const cell = Math.max(CELL.least, ...allRows.map((row) => row.cell));
  const before = headWidth + label + 2 * PADDING;
  const contents = allRows.map(({ cells, content, hasMarks, mark }) => {
    const wanted = cells > 0 ? Math.max(cells * (cell + CELL.gap), hasMarks ? WIDEST_CONTENT : 0) : content;
    return Math.min(wanted, Math.max(widest - before, mark, cells > 0 ? 3 * (cell + CELL.gap) : CELL.most));
  });
  const width = before + Math.max(0, ...contents);
  const heightOf = (rows: readonly RowPlace[]) => rows.reduce((sum, row) => sum + row.height, 0);
  const placed = placeRows([...room.rows.entries()], 0, () => 'beside');
  const height = Math.max(heightOf(placed) + 8, HEAD_HEIGHT + SMALL_LINE);
  const rows = placed.map((row) => ({ ...row, y: row.y + (height - heightOf(placed)) / 2 }));
  const head = { width: headWidth, height, lines: 2 } as const;
  return {
    form: 'wide',
    width,
    height,
    noteHeight: noteHeight(room, width - 2 * PADDING),
    head,
    rows,
    grid: { label, cell },
  };
}

export function nameSize({ name, role, isRelevant }: CardRoom, width?: number): CardSize {
  // An idle card also shows its role, to explain why it is in the scene.
  const more = isRelevant || role === 0 ? 0 : GAP + role;
  const size = { width: width ?? Math.min(name, WIDEST_CONTENT) + more + 2 * PADDING, height: HEAD_HEIGHT + 3 };
  return { form: 'name', ...size, noteHeight: 0, head: { ...size, lines: 1 }, rows: [] };
}

function placeRows(
  rows: readonly (readonly [number, RowRoom])[],
  top: number,
  labelOf: (row: RowRoom) => RowPlace['label'],
): readonly RowPlace[] {
  let y = top;
  return rows.map(([row, room]) => {
    const label = labelOf(room);
    const height = ROW_HEIGHT + (label === 'above' ? SMALL_LINE - 2 : 0) + (room.hasMarks ? SMALL_LINE : 0);
    y += height;
    return { row, y: y - height, height, label };
  });
}

function noteHeight({ notes }: CardRoom, width: number): number {
  const lines = Math.max(0, ...notes.map((note) => wrapped(note, FONTS.strong, width).length));
  return lines === 0 ? 0 : lines * NOTE.line + 2 * NOTE.padding;
}
