/**
 * `SpaceNeeds` are a scene's space requirements: the maximum of each size over the whole run. The layout is computed from
 * them, so that cards do not move during playback.
 */

import { own } from '../../../core/base/own.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Layout, Scene } from '../../../core/scene/scene.ts';
import { lettersOf } from '../../../core/sim/display-name.ts';
import { FONTS, textWidth, widestOf } from '../../text.ts';
import { type CardContent, type Content, FAULT_WORDS, NOTHING, type RowContent } from '../input/content.ts';
import type { FocusArrow } from '../input/focus-arrows.ts';
import { cellWidth, contentWidth, labelWidth, MAX_CELLS_SHOWN, oldWidth } from '../layout/row-size.ts';

export interface SpaceNeeds {
  /** The scene at the start, which decides the form. */
  readonly scene: Scene;
  /** The largest of each size that the form measures. Read it with `largestIn`. */
  readonly measures: ReadonlyMap<string, number>;
  /** The focus of each moment. */
  readonly focuses: readonly (readonly FocusArrow[])[];
  /** The scene's initial layout. A circle includes every process that is ever on it. */
  readonly layout: Layout;
  readonly cards: ReadonlyMap<ProcessId, CardNeeds>;
  /** By `pairKey`: the processes between which something is drawn. */
  readonly pairs: ReadonlyMap<string, PairNeeds>;
  /** The most groups that one process is in at a time. */
  readonly groupDepth: number;
  /** The legend icons that the run uses. */
  readonly keyIcons: readonly KeyIcon[];
  /** It holds the needs of a single picture, and not those of a run. */
  readonly isOfOneMoment?: true;
  /** Moves are made by hand, so each row must be shown: some are buttons. */
  readonly isByHand?: true;
  /** Its links may never be used. They keep space free, and are not drawn. */
  readonly isGuess?: boolean;
  /** The needs that decide places and scale, if they are others (`src/tell/room.ts`). */
  readonly room?: SpaceNeeds;
}

export function layoutNeeds(needs: SpaceNeeds): SpaceNeeds {
  return needs.room ?? needs;
}

/** A room without a key stays the same object, so that nothing glides. */
export function withoutKey(needs: SpaceNeeds): SpaceNeeds {
  const { room } = needs;
  return {
    ...needs,
    keyIcons: [],
    ...(room && room.keyIcons.length > 0 && { room: withoutKey(room) }),
  };
}

/** A single picture is meant for a slide, so it aims at larger text than the page does. */
export function enlargement({ isOfOneMoment }: SpaceNeeds): number {
  return isOfOneMoment ? 1.2 : 1;
}

/** Looks up a measure's maximum over the run; 0 if it never occurs. Each form declares its own `Measures`. */
export type Largest<Measures> = (name: keyof Measures & string) => number;

export function largestIn<Measures>({ measures }: SpaceNeeds): Largest<Measures> {
  return (name) => measures.get(name) ?? 0;
}

/** The icons that the legend can explain, in display order. */
export const KEY_ICONS = ['timer', 'disk'] as const;
export type KeyIcon = (typeof KEY_ICONS)[number];

/** A card's space requirements. Numbers are widths in px. */
export interface CardNeeds {
  readonly isClient: boolean;
  readonly name: number;
  readonly role: number;
  readonly rows: readonly RowNeeds[];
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

export interface RowNeeds {
  readonly label: number;
  readonly content: number;
  /** The largest combined width of label and content at any one time. */
  readonly together: number;
  /** Like `together`, but including the old value that is shown after a change. */
  readonly withOld: number;
  readonly cell: number;
  readonly cells: number;
  readonly hasValue: boolean;
  readonly hasNamesBelow: boolean;
  /** The width of the longest name of a position or span. */
  readonly nameBelow: number;
}

export interface PairNeeds {
  readonly a: ProcessId;
  readonly b: ProcessId;
  /** The width of the link's longest label; 0 if it carries only routine traffic. */
  readonly words: number;
  readonly hasPointer: boolean;
}

export const NO_NEEDS: SpaceNeeds = {
  scene: {},
  measures: new Map(),
  focuses: [],
  layout: 'ring',
  cards: new Map(),
  pairs: new Map(),
  groupDepth: 0,
  keyIcons: [],
};

const NO_CARD: CardNeeds = {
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
const NO_ROW: RowNeeds = {
  label: 0,
  content: 0,
  together: 0,
  withOld: 0,
  cell: 0,
  cells: 0,
  hasValue: false,
  hasNamesBelow: false,
  nameBelow: 0,
};
/** A card does not grow for a longer old value. */
const WIDEST_OLD = 64;
const MAX_NOTES = 6;

export function pairKey(a: ProcessId, b: ProcessId): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

/** The space that one moment needs for its cards, groups and pointers. */
export function needsOf({ scene, layout, cards, groups, pointers, named }: Content, before?: Content): SpaceNeeds {
  const depthOf = (id: ProcessId) => groups.filter(({ of }) => of.includes(id)).length;
  const needsOfCard = ({ id, name, role, rows, note, fault, clock }: CardContent, lane: number): CardNeeds => ({
    isClient: named.scenario.clients.includes(id),
    name: textWidth(name, FONTS.name),
    role: textWidth(fault === undefined ? role : FAULT_WORDS[fault], FONTS.strong),
    rows: rows.map((row, index) => needsOfRow(row, before?.cards[lane]?.rows[index])),
    notes: note === '' ? [] : [note],
    isGrouped: depthOf(id) > 0,
    isRelevant: fault !== undefined || clock !== undefined || own(scene.cards ?? {}, id)?.idle !== true,
    isActive: fault !== undefined || note !== '' || depthOf(id) > 0,
    timers: [],
  });
  const pairs = new Map<string, PairNeeds>();
  for (const { from, to, label } of pointers) addPair(pairs, from, to, textWidth(label, FONTS.label), true);
  return {
    ...NO_NEEDS,
    scene,
    layout,
    cards: new Map(cards.map((card, lane) => [card.id, needsOfCard(card, lane)])),
    pairs,
    groupDepth: Math.max(0, ...cards.map(({ id }) => depthOf(id))),
    keyIcons: cards.some(({ rows }) => rows.some(({ stable }) => stable)) ? ['disk'] : [],
  };
}

function needsOfRow(row: RowContent, before: RowContent | undefined): RowNeeds {
  const label = labelWidth(row);
  const content = contentWidth(row);
  const cells = row.kind === 'cells' ? row.cells.slice(-MAX_CELLS_SHOWN) : [];
  const hasNamesBelow = row.kind === 'cells' && (row.positions.length > 0 || row.span !== undefined);
  const names = row.kind === 'cells' ? [row.span?.label ?? '', ...row.positions.map(([name]) => name)] : [];
  const nameBelow = widestOf(names, FONTS.strong);
  const cell = Math.max(0, ...cells.map(cellWidth));
  const old = before === undefined ? 0 : oldWidth(before, row);
  const withOld = old === 0 || old > WIDEST_OLD ? 0 : label + old + content;
  const hasValue = row.kind !== 'value' || row.text !== NOTHING;
  return {
    hasValue,
    label,
    content,
    withOld,
    together: label + content,
    cell,
    cells: cells.length,
    hasNamesBelow,
    nameBelow,
  };
}

/** Adds the link to `pairs` in place, or widens its entry. */
export function addPair(
  pairs: Map<string, PairNeeds>,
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

/** Merges two sets of requirements. Returns `needs` itself if it already covers `more`. */
export function mergeNeeds(needs: SpaceNeeds, more: SpaceNeeds): SpaceNeeds {
  if (needs === NO_NEEDS) return more;
  return reuseObject(needs, {
    ...needs,
    measures: mergeMaps(needs.measures, more.measures, Math.max),
    focuses: more.focuses.length > 0 ? more.focuses : needs.focuses,
    layout: mergeLayouts(needs.layout, more.layout),
    cards: mergeMaps(needs.cards, more.cards, mergeCards),
    pairs: mergeMaps(needs.pairs, more.pairs, mergeMax),
    groupDepth: Math.max(needs.groupDepth, more.groupDepth),
    keyIcons: union(needs.keyIcons, more.keyIcons),
  });
}

export function withTimers(needs: SpaceNeeds, timers: ReadonlyMap<ProcessId, readonly string[]>): SpaceNeeds {
  return mergeNeeds(needs, {
    ...NO_NEEDS,
    cards: new Map([...timers].map(([id, names]) => [id, { ...NO_CARD, timers: names }])),
    keyIcons: timers.size > 0 ? ['timer'] : [],
  });
}

export function withActive(needs: SpaceNeeds, ids: readonly ProcessId[], isRelevant = false): SpaceNeeds {
  return mergeNeeds(needs, {
    ...NO_NEEDS,
    cards: new Map(ids.map((id) => [id, { ...NO_CARD, isActive: true, isRelevant }])),
  });
}

/** Gives each card the needs of all cards of its kind, for a run in which they may swap parts. */
export function withEqualCards(needs: SpaceNeeds): SpaceNeeds {
  const all = [...needs.cards];
  const alike = (id: ProcessId) => all.flatMap(([other, card]) => (lettersOf(other) === lettersOf(id) ? [card] : []));
  return { ...needs, cards: new Map(all.map(([id, card]) => [id, alike(id).reduce(mergeCards, card)])) };
}

function mergeLayouts(layout: Layout, more: Layout): Layout {
  if (typeof layout === 'string' || typeof more === 'string' || !('circle' in layout && 'circle' in more))
    return layout;
  const isKnown = Object.keys(more.circle).every((id) => Object.hasOwn(layout.circle, id));
  return isKnown ? layout : { ...layout, circle: { ...more.circle, ...layout.circle } };
}

function mergeCards(card: CardNeeds, more: CardNeeds): CardNeeds {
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
