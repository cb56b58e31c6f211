/** Decides what stands beside a process, because it matters now and the process's box does not show it. */

import * as queues from '#strings/queues.ts';
import * as strings from '#strings/scene.ts';
import { own } from '../../../core/base/own.ts';
import type { Tiers } from '../../../core/scene/scene.ts';
import { DEFAULT_QUEUE } from '../../../core/sim/engine/service.ts';
import type { Hue } from '../../colors.ts';
import type { DrawnCard } from '../elements/card.ts';
import { isSlide, namedIn } from '../elements/presence.ts';
import { type CardContent, FAULT_WORDS, hasChanged, NOTHING, type RowContent } from '../input/content.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { singleText } from '../layout/row-size.ts';
import type { Picture } from '../picture.ts';

export interface Tag {
  readonly of: CardContent;
  readonly hue: Hue;
  /** The first that fits at the process is drawn. */
  readonly wordings: readonly { readonly words: string; readonly bars?: number }[];
  /** Without room at its process it is left out. Others then name the process, and stand anywhere. */
  readonly isOptional?: boolean;
}

/** A queue has a bar for each message, up to this many. */
const MAX_BARS = 8;
const SIDE_HUES = ['fault', 'epoch-6', 'epoch-7', 'epoch-3', 'epoch-5'] as const;

export function sideHue(side: number): Hue {
  return SIDE_HUES[side % SIDE_HUES.length] ?? 'fault';
}

/** The most important come first. */
export function tagsOf(picture: Picture, input: SceneInput): readonly Tag[] {
  const { cards, sides = [], showsState } = picture;
  const named = showsState && !input.hidesNotes && isSlide(input) ? namedIn(input) : [];
  return [
    ...cards.flatMap(({ content }) => sideTag(content, sides) ?? []),
    ...input.content.cards.flatMap((card) => queueTag(card, input) ?? []),
    ...cards.flatMap((card) => (showsState && nameTag(card, input)) || []),
    ...cards.flatMap((card) => clockTag(card) ?? []),
    ...(showsState ? cards : []).flatMap((card) => leftOutTags(card, named.includes(card.content.id), input)),
  ];
}

function sideTag(of: CardContent, sides: Tiers): Tag | undefined {
  const side = sides.findIndex((ids) => ids.includes(of.id));
  if (side < 0) return undefined;
  const letter = String.fromCharCode('A'.charCodeAt(0) + side);
  return { of, hue: sideHue(side), wordings: [{ words: strings.side(letter) }, { words: letter }] };
}

function queueTag(of: CardContent, { run }: SceneInput): Tag | undefined {
  const { queued } = of;
  if (queued === undefined) return undefined;
  const isFull = queued >= (run.scenario.model.queue ?? DEFAULT_QUEUE);
  const words = (isFull ? queues.fullQueue : queues.queue)(queued);
  const wordings = [
    { words, bars: Math.min(queued, MAX_BARS) },
    { words },
    { words: String(queued), bars: Math.min(queued, 3) },
  ];
  return { of, hue: isFull ? 'fault' : 'role-seeking', wordings };
}

/** For a name that the scenario gives. */
function nameTag(card: DrawnCard, { run }: SceneInput): Tag | undefined {
  const { content: of } = card;
  if (own(run.scenario.names ?? {}, of.id) === undefined || shows(card, of.name)) return undefined;
  return { of, hue: 'epoch-0', wordings: [{ words: of.name }], isOptional: true };
}

/** The words may be broken into lines. */
function shows({ shapes, textBlock = [] }: DrawnCard, words: string): boolean {
  const drawn = [...shapes, ...textBlock].map((shape) => (shape.kind === 'text' ? shape.text : '')).join('');
  return drawn.replaceAll(' ', '').includes(words.replaceAll(' ', ''));
}

/** A scene may have a row or a role of its own for the clock. */
function clockTag(card: DrawnCard): Tag | undefined {
  const { content: of, rows } = card;
  if (of.clock === undefined || rows.some(({ row }) => of.rows[row]?.label === strings.clock)) return undefined;
  const words = `${strings.clock} ${of.clock}`;
  return shows(card, words) ? undefined : { of, hue: 'fault', wordings: [{ words }, { words: of.clock }] };
}

/** A fault is always told. A role, a note and changed rows are told of a process that the sentence names. */
function leftOutTags(card: DrawnCard, isNamed: boolean, { before }: SceneInput): readonly Tag[] {
  const { content: of, rows } = card;
  if (!isNamed && of.fault === undefined) return [];
  const old = before?.cards.find(({ id }) => id === of.id);
  const changed = of.rows.filter(
    (row, index) => !rows.some((one) => one.row === index) && hasChanged(old?.rows[index] ?? row, row),
  );
  const status = of.fault ? FAULT_WORDS[of.fault] : old?.role === of.role ? '' : of.role;
  return [status, ...(isNamed ? [of.note, ...changed.map(rowWords)] : [])]
    .filter((words) => !shows(card, words))
    .map((words) => ({ of, hue: of.fault ? 'fault' : of.hue, wordings: [{ words }], isOptional: true }));
}

/** Empty for a row that a few plain words cannot tell. */
function rowWords(row: RowContent): string {
  const isPlain = row.kind !== 'cells' || row.cells.every(({ style }) => style !== 'struck' && style !== 'dashed');
  const value = row.kind === 'count' ? strings.countOf(row.count, row.of) : singleText(row);
  return isPlain && value && value !== NOTHING ? `${row.label} ${value}`.trim() : '';
}
