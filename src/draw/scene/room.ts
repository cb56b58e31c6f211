/**
 * A `Room` holds a scene's space requirements: the maximum of each size over the whole run. The layout is computed from
 * it, so that cards do not move during playback.
 */

import { own } from '../../core/base/own.ts';
import { lettersOf } from '../../core/sim/display-name.ts';
import type { Layout, Scene } from '../../core/sim/protocol/scene.ts';
import type { ProcessId } from '../../core/sim/scenario.ts';
import { FONTS, textWidth } from '../text.ts';
import { type CardContent, type Content, FAULT_WORDS, NOTHING, type RowContent } from './content.ts';
import type { FocusArrow } from './focus-arrows.ts';
import { cellWidth, contentWidth, labelWidth, MAX_CELLS_SHOWN, oldWidth } from './row-size.ts';

export interface Room {
  /** The scene at the start, which decides the form. */
  readonly scene: Scene;
  /** The largest of each size that the form measures. Read it with `largestIn`. */
  readonly measures: ReadonlyMap<string, number>;
  /** The focus of each moment. */
  readonly focuses: readonly (readonly FocusArrow[])[];
  /** The scene's initial layout. A circle includes every process that is ever on it. */
  readonly layout: Layout;
  readonly cards: ReadonlyMap<ProcessId, CardRoom>;
  /** By `pairKey`: the processes between which something is drawn. */
  readonly pairs: ReadonlyMap<string, PairRoom>;
  /** The most groups that one process is in at a time. */
  readonly groupDepth: number;
  /** The legend icons that the run uses. */
  readonly marks: readonly KeyMark[];
  /** It holds the needs of a single picture, and not those of a run. */
  readonly isOfOneMoment?: true;
  /** An estimate that a survey will replace. */
  readonly isProvisional?: true;
  /** The room that decides places and scale, if that is another one (`base-run.ts`). */
  readonly base?: Room;
}

export function baseOf(room: Room): Room {
  return room.base ?? room;
}

/** A base that has no key stays the same object, so that nothing glides. */
export function withoutKey(room: Room): Room {
  const { base } = room;
  return { ...room, marks: [], ...(base && base.marks.length > 0 && { base: withoutKey(base) }) };
}

/** A single picture is meant for a slide, so it aims at larger text than the page does. */
export function enlargement({ isOfOneMoment }: Room): number {
  return isOfOneMoment ? 1.2 : 1;
}

/** Looks up a measure's maximum over the run; 0 if it never occurs. Each form declares its own `Measures`. */
export type Largest<Measures> = (name: keyof Measures & string) => number;

export function largestIn<Measures>({ measures }: Room): Largest<Measures> {
  return (name) => measures.get(name) ?? 0;
}

/** The icons that the legend can explain, in display order. */
export const KEY_MARKS = ['timer', 'disk'] as const;
export type KeyMark = (typeof KEY_MARKS)[number];

/** A card's space requirements. Numbers are widths in px. */
export interface CardRoom {
  readonly isClient: boolean;
  readonly name: number;
  readonly role: number;
  readonly rows: readonly RowRoom[];
  /** The widest ones. */
  readonly notes: readonly string[];
  readonly isGrouped: boolean;
  /** False if the scene always marks it `idle`, and no fault or moment involves it. */
  readonly isRelevant: boolean;
  /** Its rows change, or a note, group, fault or moment involves it. */
  readonly isActive: boolean;
  /** Set by the layout if the card shows only its name. */
  readonly isSmall?: boolean;
  /** Names of the timers that are shown. */
  readonly timers: readonly string[];
}

export interface RowRoom {
  readonly label: number;
  readonly content: number;
  /** The largest combined width of label and content at any one time. */
  readonly together: number;
  /** Like `together`, but including the old value that is shown after a change. */
  readonly withOld: number;
  readonly cell: number;
  readonly cells: number;
  readonly hasValue: boolean;
  readonly hasMarks: boolean;
  /** The width of the longest mark or span label. */
  readonly mark: number;
}

export interface PairRoom {
  readonly a: ProcessId;
  readonly b: ProcessId;
  /** The width of the link's longest label; 0 if it carries only routine traffic. */
  readonly words: number;
  readonly hasPointer: boolean;
}

export const NO_ROOM: Room = {
  scene: {},
  measures: new Map(),
  focuses: [],
  layout: 'ring',
  cards: new Map(),
  pairs: new Map(),
  groupDepth: 0,
  marks: [],
};

const NO_CARD: CardRoom = {
  isClient: false,
  name: 0,
  role: 0,
  rows: [],
  notes: [],
  isGrouped: false,
  isRelevant: false,
  isActive: false,
  timers: [],
};
const NO_ROW: RowRoom = {
  label: 0,
  content: 0,
  together: 0,
  withOld: 0,
  cell: 0,
  cells: 0,
  hasValue: false,
  hasMarks: false,
  mark: 0,
};
/** A card does not grow for a longer old value. */
const WIDEST_OLD = 64;
const MAX_NOTES = 6;

export function pairKey(a: ProcessId, b: ProcessId): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

/** The room that one moment needs for its cards, groups and pointers. */
export function roomOf({ scene, layout, cards, groups, pointers, named }: Content, before?: Content): Room {
  const depthOf = (id: ProcessId) => groups.filter(({ of }) => of.includes(id)).length;
  const cardRoom = ({ id, name, role, rows, note, fault, clock }: CardContent, lane: number): CardRoom => ({
    isClient: named.scenario.clients.includes(id),
    name: textWidth(name, FONTS.name),
    role: textWidth(fault === undefined ? role : FAULT_WORDS[fault], FONTS.strong),
    rows: rows.map((row, index) => rowRoom(row, before?.cards[lane]?.rows[index])),
    notes: note === '' ? [] : [note],
    isGrouped: depthOf(id) > 0,
    isRelevant: fault !== undefined || clock !== undefined || own(scene.cards ?? {}, id)?.idle !== true,
    isActive: fault !== undefined || note !== '' || depthOf(id) > 0,
    timers: [],
  });
  const pairs = new Map<string, PairRoom>();
  for (const { from, to, label } of pointers) addPair(pairs, from, to, textWidth(label, FONTS.label), true);
  return {
    ...NO_ROOM,
    scene,
    layout,
    cards: new Map(cards.map((card, lane) => [card.id, cardRoom(card, lane)])),
    pairs,
    groupDepth: Math.max(0, ...cards.map(({ id }) => depthOf(id))),
    marks: cards.some(({ rows }) => rows.some(({ stable }) => stable)) ? ['disk'] : [],
  };
}

function rowRoom(row: RowContent, before: RowContent | undefined): RowRoom {
  const label = labelWidth(row);
  const content = contentWidth(row);
  const cells = row.kind === 'cells' ? row.cells.slice(-MAX_CELLS_SHOWN) : [];
  const hasMarks = row.kind === 'cells' && (row.marks.length > 0 || row.span !== undefined);
  const names = row.kind === 'cells' ? [row.span?.label ?? '', ...row.marks.map(([name]) => name)] : [];
  const mark = Math.max(0, ...names.map((name) => textWidth(name, FONTS.strong)));
  const cell = Math.max(0, ...cells.map(cellWidth));
  const old = before === undefined ? 0 : oldWidth(before, row);
  const withOld = old === 0 || old > WIDEST_OLD ? 0 : label + old + content;
  const hasValue = row.kind !== 'value' || row.text !== NOTHING;
  return { hasValue, label, content, withOld, together: label + content, cell, cells: cells.length, hasMarks, mark };
}

/** Adds the link to `pairs` in place, or widens its entry. */
export function addPair(
  pairs: Map<string, PairRoom>,
  from: ProcessId,
  to: ProcessId,
  words: number,
  hasPointer = false,
): void {
  if (from === to) return;
  const key = pairKey(from, to);
  const [a, b] = from < to ? [from, to] : [to, from];
  pairs.set(key, mergeMax(pairs.get(key) ?? { a, b, words, hasPointer }, { words, hasPointer }));
}

/** Merges two sets of requirements. Returns `room` itself if it already covers `more`. */
export function mergeRooms(room: Room, more: Room): Room {
  if (room === NO_ROOM) return more;
  return reuseObject(room, {
    ...room,
    measures: mergeMaps(room.measures, more.measures, Math.max),
    focuses: more.focuses.length > 0 ? more.focuses : room.focuses,
    layout: mergeLayouts(room.layout, more.layout),
    cards: mergeMaps(room.cards, more.cards, mergeCards),
    pairs: mergeMaps(room.pairs, more.pairs, mergeMax),
    groupDepth: Math.max(room.groupDepth, more.groupDepth),
    marks: union(room.marks, more.marks),
  });
}

export function withTimers(room: Room, timers: ReadonlyMap<ProcessId, readonly string[]>): Room {
  return mergeRooms(room, {
    ...NO_ROOM,
    cards: new Map([...timers].map(([id, names]) => [id, { ...NO_CARD, timers: names }])),
    marks: timers.size > 0 ? ['timer'] : [],
  });
}

export function withActive(room: Room, ids: readonly ProcessId[], isRelevant = false): Room {
  return mergeRooms(room, {
    ...NO_ROOM,
    cards: new Map(ids.map((id) => [id, { ...NO_CARD, isActive: true, isRelevant }])),
  });
}

/** Gives each card the room of all cards of its kind, for a run in which they may swap parts. */
export function withEqualCards(room: Room): Room {
  const all = [...room.cards];
  const alike = (id: ProcessId) => all.flatMap(([other, card]) => (lettersOf(other) === lettersOf(id) ? [card] : []));
  return { ...room, cards: new Map(all.map(([id, card]) => [id, alike(id).reduce(mergeCards, card)])) };
}

function mergeLayouts(layout: Layout, more: Layout): Layout {
  if (typeof layout === 'string' || typeof more === 'string' || !('circle' in layout && 'circle' in more))
    return layout;
  const isKnown = Object.keys(more.circle).every((id) => Object.hasOwn(layout.circle, id));
  return isKnown ? layout : { ...layout, circle: { ...more.circle, ...layout.circle } };
}

function mergeCards(card: CardRoom, more: CardRoom): CardRoom {
  const length = Math.max(card.rows.length, more.rows.length);
  const rows = Array.from({ length }, (_, index) => mergeMax(card.rows[index] ?? NO_ROW, more.rows[index] ?? NO_ROW));
  const widthOf = (note: string) => textWidth(note, FONTS.strong);
  const notes = union(card.notes, more.notes);
  return reuseObject(card, {
    ...mergeMax(card, {
      name: more.name,
      role: more.role,
      isGrouped: more.isGrouped,
      isRelevant: more.isRelevant,
      isActive: more.isActive,
    }),
    rows: reuseArray(card.rows, rows),
    notes:
      notes === card.notes
        ? notes
        : reuseArray(card.notes, notes.toSorted((a, b) => widthOf(b) - widthOf(a)).slice(0, MAX_NOTES)),
    timers: union(card.timers, more.timers),
  });
}

/** Merges two size requirements: the maximum of each number, and the OR of each flag. */
function mergeMax<Value extends object>(value: Value, more: Partial<Value>): Value {
  let merged = value;
  for (const key of Object.keys(more) as (keyof Value)[])
    if (Number(more[key]) > Number(value[key])) merged = { ...merged, [key]: more[key] };
  return merged;
}

function mergeMaps<Value>(
  known: ReadonlyMap<string, Value>,
  more: ReadonlyMap<string, Value>,
  widen: (known: Value, more: Value) => Value,
): ReadonlyMap<string, Value> {
  let result = known;
  for (const [key, value] of more) {
    const before = known.get(key);
    const now = before === undefined ? value : widen(before, value);
    if (now !== before) result = new Map(result).set(key, now);
  }
  return result;
}

function union<Item>(known: readonly Item[], more: readonly Item[]): readonly Item[] {
  return more.every((one) => known.includes(one)) ? known : [...new Set([...known, ...more])];
}

function reuseArray<Item>(before: readonly Item[], now: readonly Item[]): readonly Item[] {
  return before.length === now.length && before.every((item, index) => item === now[index]) ? before : now;
}

function reuseObject<Value extends object>(before: Value, now: Value): Value {
  return Object.keys(now).every((key) => Reflect.get(before, key) === Reflect.get(now, key)) ? before : now;
}
