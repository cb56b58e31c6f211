/** Measures a protocol's gallery for its `.rooms` file (src/tell/kept-room.ts). */

import { greatest } from 'd3';
import { present } from '../../src/core/base/assert.ts';
import { atOnce } from '../../src/core/base/at-once.ts';
import { begin } from '../../src/core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { formNameOf, isCircle } from '../../src/draw/scene/form-name.ts';
import type { FocusArrow } from '../../src/draw/scene/input/focus-arrows.ts';
import { arrowLabelsWidth } from '../../src/draw/scene/logs/plan.ts';
import { type CardNeeds, pairKey, type RowNeeds, type SpaceNeeds } from '../../src/draw/scene/needs/space-needs.ts';
import { folderOf } from '../../src/protocols/modules.ts';
import { isScene, pictureIds } from '../../src/story/figure-titles.ts';
import { galleryScenario } from '../../src/story/origin.ts';
import { shapeOf } from '../../src/tell/room.ts';
import { measureScene } from '../../src/tell/still-scene.ts';

const CARD_FLAGS = { c: 'isClient', g: 'isGrouped', r: 'isRelevant', a: 'isActive' } as const;

export function roomsFileOf({ id }: ProtocolDefinition): string {
  return `src/protocols/${folderOf(id)}/${id}.rooms`;
}

/** A steady crowd has no line, because its first state is enough. */
export function measuredRooms(protocol: ProtocolDefinition): string {
  const figures = pictureIds(protocol).filter((id) => isScene(protocol, id));
  const lines = protocol.gallery.flatMap((gallery) => {
    const run = begin(present(galleryScenario(gallery, protocol), gallery.path), protocol);
    return figures.flatMap((figure) => {
      const needs = atOnce(measureScene(run, figure));
      if (needs.scene.crowd?.steady) return [];
      const room = { run: gallery.path, figure, shape: shapeOf(run, figure), ...partsOf(needs) };
      return `${JSON.stringify(Object.fromEntries(Object.entries(room).filter(([, part]) => !isEmpty(part))))}\n`;
    });
  });
  return lines.join('');
}

/** Only what the scene's form needs for its places and its first picture. */
function partsOf(needs: SpaceNeeds) {
  const form = formNameOf(needs.scene);
  const hasLinks = form !== 'chart' && form !== 'phases';
  const isSized = form === 'cards' || form === 'crowd' || form === 'routing';
  const cards = Map.groupBy(needs.cards, ([, card]) => JSON.stringify(cardOf(card, isSized)));
  const focuses = form === 'cards' ? needs.focuses : form === 'logs' ? [widestArrows(needs)] : [];
  // A log is never drawn as a card.
  const isUsed = (name: string) => !name.startsWith('card') || !needs.measures.has(`hasLog ${name.split(' ')[1]}`);
  return {
    measures: Object.fromEntries(
      [...needs.measures].flatMap(([name, size]) => (size && isUsed(name) ? [[name, roundedUp(size)]] : [])),
    ),
    cards: [...cards].map(([card, equal]) => [equal.map(([id]) => id), ...JSON.parse(card)]),
    pairs: [...(hasLinks ? needs.pairs.values() : [])].map(({ a, b, words, hasPointer }) =>
      hasPointer ? [a, b, Math.ceil(words), 1] : [a, b, Math.ceil(words)],
    ),
    focuses: distinct(focuses.map((focus) => focus.map(arrowOf)).filter(({ length }) => length > 0)),
    circle: isCircle(needs.layout) ? { circle: needs.layout.circle, size: needs.layout.size } : undefined,
    groupDepth: needs.groupDepth || undefined,
    keyIcons: form === 'cards' ? needs.keyIcons : undefined,
  };
}

function cardOf(card: CardNeeds, isSized: boolean): readonly unknown[] {
  const flags = Object.entries(CARD_FLAGS).flatMap(([letter, flag]) => (card[flag] ? letter : []));
  const sizes = isSized ? trimmed([Math.ceil(card.role), card.rows.map(rowOf), card.notes, card.timers]) : [];
  return [flags.join(''), ...sizes];
}

function rowOf(row: RowNeeds): readonly unknown[] {
  const { hasValue, label, content, together, withOld, cell, cells, hasNamesBelow, nameBelow } = row;
  const all = [hasValue, label, content, together, withOld, cell, cells, hasNamesBelow, nameBelow];
  return trimmed(all.map((one) => Math.ceil(Number(one))));
}

function arrowOf({ from, to, words, weight, step, fate, tone, mark }: FocusArrow): readonly unknown[] {
  return trimmed([from, to, words, weight, step ?? 0, fate === 'arrived' ? null : fate, tone, mark]);
}

/** Logs ask only which links have arrows, and how wide their words are. */
function widestArrows({ focuses }: SpaceNeeds): readonly FocusArrow[] {
  const links = Map.groupBy(focuses.flat(), ({ from, to }) => pairKey(from, to));
  return [...links.values()].flatMap(
    (arrows) => greatest(arrows, (arrow) => (arrow.weight === 'sibling' ? 0 : arrowLabelsWidth([arrow]))) ?? [],
  );
}

/** Sizes are in px, ems or an axis's unit, so it keeps digits and not decimals. */
function roundedUp(size: number): number {
  const unit = 10 ** (Math.floor(Math.log10(Math.abs(size))) - 3);
  return Number.isInteger(size) ? size : Number((Math.ceil(size / unit) * unit).toPrecision(4));
}

function distinct<Item>(items: readonly Item[]): readonly Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}

function trimmed(values: readonly unknown[]): readonly unknown[] {
  return values.slice(0, values.findLastIndex((value) => value && !isEmpty(value)) + 1);
}

function isEmpty(value: unknown): boolean {
  return value instanceof Object && Object.keys(value).length === 0;
}
