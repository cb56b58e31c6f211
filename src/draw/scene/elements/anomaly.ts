/** An anomaly as shapes: its transactions in a row, or in a column where that is too wide, and an arrow back. */

import * as strings from '#strings/transaction-checker.ts';
import type { Box, Point, Size } from '../../../core/base/geometry.ts';
import { abridged } from '../../../core/base/words.ts';
import { keyText, valueText } from '../../../core/check/transactions/anomaly.ts';
import type {
  Access,
  Anomaly,
  AnomalyName,
  Dependency,
  DependencyKind,
  Transaction,
} from '../../../core/check/transactions/transaction.ts';
import type { Hue } from '../../colors.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { balanced, FONTS, fitted, textWidth } from '../../text.ts';
import { horizontal } from '../../track.ts';
import { drawArrow, drawPill, pillSize } from './arrow.ts';

interface DrawnAnomaly extends Size {
  readonly shapes: readonly Shape[];
}

interface Card {
  readonly name: string;
  readonly remark: string;
  readonly rows: readonly { readonly verb: string; readonly value: string; readonly matters: boolean }[];
}

interface Label {
  readonly kind: string;
  readonly hue: Hue;
  readonly words: string;
}

/** `between[i]` leads from card `i` to the next, and `back` from the last to the first. */
interface Chain {
  readonly cards: readonly Card[];
  readonly between: readonly (Label | undefined)[];
  readonly back: Label | undefined;
}

const MOST = { cards: 8, rows: 6 };
const LINE = 21;
const PADDING = 12;
const MARGIN = 2;
const STROKE = { strokeWidth: 2 };
/** The width of the words beside an arrow in a row, and the room for the arrow back. */
const WORDS = 130;
const LOOP = 30;

export const ANOMALY_TITLES: Readonly<Record<AnomalyName, string>> = {
  'dirty write': strings.dirtyWrite,
  'aborted read': strings.abortedRead,
  'intermediate read': strings.intermediateRead,
  'circular information flow': strings.circularFlow,
  'lost update': strings.lostUpdate,
  'non-repeatable read': strings.nonRepeatableRead,
  'read skew': strings.readSkew,
  'stale read': strings.staleRead,
  'long fork': strings.longFork,
  'write skew': strings.writeSkew,
  'read-only anomaly': strings.readOnlyAnomaly,
  phantom: strings.phantom,
  'dependency cycle': strings.dependencyCycle,
  'missed own write': strings.missedOwnWrite,
  'future read': strings.futureRead,
  'garbage read': strings.garbageRead,
  'duplicate append': strings.duplicateAppend,
  'torn appends': strings.tornAppends,
  'incompatible order': strings.incompatibleOrder,
};

const KINDS: Readonly<Record<DependencyKind, readonly [string, Hue]>> = {
  'write-write': [strings.writeWrite, 'epoch-1'],
  'write-read': [strings.writeRead, 'epoch-2'],
  'read-write': [strings.readWrite, 'fault'],
  process: [strings.processOrder, 'epoch-0'],
  'real-time': [strings.realTime, 'epoch-0'],
};

export function drawAnomaly(anomaly: Anomaly, width: number): DrawnAnomaly {
  const chain = chainOf(anomaly);
  const row = inRow(chain);
  return row.width <= width ? row : inColumn(chain, Math.min(width, 420));
}

function chainOf({ transactions, dependencies, keys }: Anomaly): Chain {
  const isCut = transactions.length > MOST.cards;
  const shown = isCut ? transactions.slice(0, MOST.cards - 1) : transactions;
  const rest = { name: strings.moreTransactions(transactions.length - shown.length), remark: '', rows: [] };
  const cards = [...shown.map((transaction) => cardOf(transaction, keys)), ...(isCut ? [rest] : [])];
  const labelAt = (at: number) => dependencies[at] && labelOf(dependencies[at], transactions);
  return { cards, between: cards.slice(1).map((_, at) => labelAt(at)), back: labelAt(transactions.length - 1) };
}

function cardOf({ name, status, client = '', accesses }: Transaction, keys: readonly string[]): Card {
  const all = accesses.map((access) => ({ ...rowOf(access), matters: keys.includes(access.key) }));
  const rows = all.length > MOST.rows ? all.filter(({ matters }) => matters).slice(0, MOST.rows) : all;
  const hidden = all.length - rows.length;
  return {
    name,
    remark: { committed: client, aborted: strings.aborted, unknown: strings.outcomeUnknown }[status],
    rows: hidden > 0 ? [...rows, { verb: strings.more(hidden), value: '', matters: false }] : rows,
  };
}

function rowOf(access: Access): { readonly verb: string; readonly value: string } {
  if (access.op === 'read-list' && access.where !== undefined)
    return { verb: strings.query, value: `${access.where} → ${access.values.join(', ') || strings.noRows}` };
  const verb = { read: strings.read, 'read-list': strings.read, write: strings.write, append: strings.append };
  const sign = access.op === 'append' ? '+=' : '=';
  return { verb: verb[access.op], value: `${keyText(access.key)} ${sign} ${valueText(access)}` };
}

function labelOf(dependency: Dependency, transactions: readonly Transaction[]): Label {
  const nameAt = (index: number): string => abridged(transactions[index]?.name ?? '', 16);
  const key = abridged(keyText(dependency.key), 16);
  const from = nameAt(dependency.from);
  const to = nameAt(dependency.to);
  const words = {
    'write-write': strings.overwrittenBy(key, to),
    'write-read': strings.readBy(key, from, to),
    'read-write': strings.missedBy(key, from, to),
    process: strings.sameClient,
    'real-time': strings.endedFirst(from, to),
  };
  const [kind, hue] = KINDS[dependency.kind];
  return { kind, hue, words: words[dependency.kind] };
}

function verbsWidth({ rows }: Card): number {
  return Math.max(0, ...rows.map(({ verb, value }) => (value === '' ? 0 : textWidth(verb, FONTS.label) + 8)));
}

function sizeOf(card: Card): Size {
  const head = textWidth(card.name, FONTS.name) + PADDING + textWidth(card.remark, FONTS.label);
  const rows = card.rows.map(({ value }) => verbsWidth(card) + textWidth(value, FONTS.value));
  return {
    width: Math.min(Math.max(90, head, ...rows), 300) + 2 * PADDING,
    height: (card.rows.length + 1) * LINE + 2 * PADDING - 4,
  };
}

function drawCard(card: Card, box: Box): readonly Shape[] {
  const x = box.x + PADDING;
  const y = box.y + PADDING + 7;
  const room = box.width - 2 * PADDING;
  const name = text(fitted(card.name, FONTS.name, room), { x, y }, FONTS.name, 'ink');
  const remark = card.remark && fitted(card.remark, FONTS.label, room - name.box.width - 8);
  const indent = verbsWidth(card);
  return [
    rect(box, 10, { fill: 'role-following-soft', stroke: 'role-following' }),
    name,
    text(remark, { x: x + room, y }, FONTS.label, card.remark === strings.aborted ? 'red' : 'muted', 'end'),
    ...card.rows.flatMap(({ verb, value, matters }, at) => {
      const line = y + 2 + (at + 1) * LINE;
      const font = matters ? FONTS.value : ({ ...FONTS.value, weight: 500 } as const);
      return [
        text(verb, { x, y: line }, FONTS.label, matters ? 'ink' : 'muted'),
        text(fitted(value, font, room - indent), { x: x + indent, y: line }, font, matters ? 'ink' : 'muted'),
      ];
    }),
  ];
}

/** Draws the pill at `at`, with the wrapped text below it. */
function drawLabel({ kind, hue, words }: Label, at: Point, width: number): readonly Shape[] {
  const lines = balanced(words, FONTS.label, width);
  return [
    ...drawPill(kind, at, hue, true),
    ...lines.map((line, index) => text(line, { x: at.x, y: at.y + 24 + 18 * index }, FONTS.label, 'ink', 'middle')),
  ];
}

function bottomOf(shapes: readonly Shape[]): number {
  return Math.max(...shapes.map((shape) => (shape.kind === 'path' ? 0 : shape.box.y + shape.box.height)));
}

function inRow({ cards, between, back }: Chain): DrawnAnomaly {
  const height = Math.max(...cards.map((card) => sizeOf(card).height));
  const shapes: Shape[] = [];
  const middles: number[] = [];
  let x = MARGIN;
  cards.forEach((card, at) => {
    const { width } = sizeOf(card);
    shapes.push(...drawCard(card, { x, y: MARGIN, width, height }));
    middles.push(x + width / 2);
    x += width;
    if (at === cards.length - 1) return;
    const label = between[at];
    const gap = label === undefined ? LOOP : Math.max(WORDS, pillSize(label.kind).width + 24) + 24;
    const y = MARGIN + PADDING + 7;
    if (label !== undefined)
      shapes.push(
        ...drawArrow(horizontal(y, x, x + gap), label.hue, STROKE),
        ...drawLabel(label, { x: x + gap / 2 - 4, y }, WORDS),
      );
    x += gap;
  });
  if (back !== undefined) {
    const [left = 0, right = 0] = [middles[0], middles.at(-1)];
    const top = MARGIN + height;
    const y = bottomOf(shapes) + LOOP;
    const corners = [
      { x: right, y: top },
      { x: right, y },
      { x: left, y },
      { x: left, y: top },
    ];
    shapes.push(
      ...drawArrow(corners, back.hue, STROKE),
      ...drawLabel(back, { x: (left + right) / 2, y }, right - left),
    );
  }
  return { shapes, width: x + MARGIN, height: bottomOf(shapes) + 2 * MARGIN };
}

function inColumn({ cards, between, back }: Chain, width: number): DrawnAnomaly {
  const left = back === undefined ? MARGIN : LOOP;
  const room = width - left - MARGIN;
  const x = left + 24;
  const middle = (x + left + room) / 2;
  const shapes: Shape[] = [];
  let y = MARGIN;
  cards.forEach((card, at) => {
    const { height } = sizeOf(card);
    shapes.push(...drawCard(card, { x: left, y, width: room, height }));
    y += height;
    const isLast = at === cards.length - 1;
    const label = isLast ? back : between[at];
    if (label === undefined) {
      y += PADDING;
      return;
    }
    const words = drawLabel(label, { x: middle, y: y + 22 }, room - 48);
    const head = MARGIN + PADDING + 7;
    const end = bottomOf(words) + PADDING;
    const onward = isLast
      ? [
          { x: middle, y: y + 22 },
          { x: MARGIN, y: y + 22 },
          { x: MARGIN, y: head },
          { x: left, y: head },
        ]
      : [{ x, y: end }];
    shapes.push(...drawArrow([{ x: isLast ? middle : x, y }, ...onward], label.hue, STROKE), ...words);
    y = end;
  });
  return { shapes, width, height: bottomOf(shapes) + 2 * MARGIN };
}
