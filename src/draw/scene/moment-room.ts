/** A picture that stands alone needs no space for other moments, so it is laid out for its own content. */

import { own } from '../../core/base/own.ts';
import { without } from '../../core/sim/staging/lines.ts';
import { marksIn } from '../../story/marks/visibility.ts';
import type { CardContent } from './content.ts';
import { formNameOf, isCircle } from './form-name.ts';
import { emphasisOf } from './marks/emphasis.ts';
import { isInvolved, isSlide, presenceOf } from './marks/presence.ts';
import { areSeparated, walledAt } from './partitions.ts';
import type { FormOf } from './picture.ts';
import { placesIn } from './places.ts';
import { mergeRooms, type PairRoom, pairKey, type Room, roomOf } from './room.ts';
import { roomFor } from './room-for.ts';
import { hasLinkFaults, otherMessages, type Still } from './still.ts';

/** The widths that a link keeps free, px. */
const FAULT_LABEL = 70;
const BARE_ARROW = 20;

/** `whole`: the run's room. It is returned for a still of a series, and for forms that scale by themselves. */
export function momentRoom(formOf: FormOf, whole: Room, still: Still): Room {
  const { content, before, focus } = still;
  if (!still.standsAlone || !isSlide(still) || !['cards', 'crowd', 'logs'].includes(formNameOf(whole.scene)))
    return whole;
  // An author has placed processes, strokes and notes in the page's layout.
  if (placesIn(still.run, still.figure).chosen.size > 0) return whole;
  if (marksIn(still.moment, still.figure ?? 'scene').some(({ kind }) => kind === 'pen' || kind === 'note'))
    return whole;
  const needs = roomOf(content, before);
  // Every process of a hash ring bounds an arc.
  const shown = content.cards.filter((card) => isCircle(whole.layout) || isNeeded(card, still, whole));
  const cards = new Map(
    [...needs.cards]
      .filter(([id]) => shown.some((card) => card.id === id))
      .map(([id, card]) => {
        const { timers, isActive, isRelevant } = whole.cards.get(id) ?? card;
        return [id, { ...card, timers, isActive, isRelevant: isRelevant || !isCircle(whole.layout) }];
      }),
  );
  if (cards.size === 0) return whole;
  const busy = [...focus, ...otherMessages(still), ...content.pointers].map(({ from, to }) => pairKey(from, to));
  const pairs = [...whole.pairs]
    .filter(
      ([key, { a, b }]) =>
        cards.has(a) && cards.has(b) && (busy.includes(key) || focus.length === 0 || hasLinkFaults(still)),
    )
    .map(([key, pair]) => {
      const pointer = needs.pairs.get(key);
      const words = Math.max(
        hasFaultLabel(still, pair) ? FAULT_LABEL : 0,
        busy.includes(key) ? BARE_ARROW : 0,
        pointer?.words ?? 0,
      );
      return [key, { ...pair, words, hasPointer: pointer !== undefined }] as const;
    });
  return {
    ...without(whole, 'base'),
    scene: { ...withSidesTogether(whole.scene, still), groups: content.scene.groups },
    // Entries that were just removed are still drawn, struck out.
    measures: mergeRooms(roomFor(formOf, content), roomFor(formOf, before ?? content)).measures,
    layout: alongPointers(whole.layout, still),
    focuses: [focus],
    cards,
    pairs: new Map(pairs),
    groupDepth: needs.groupDepth,
    isOfOneMoment: true,
  };
}

/** A row that is one chain of pointers is put in the chain's order, so that no pointer needs a detour. */
function alongPointers(layout: Room['layout'], { content }: Still): Room['layout'] {
  if (typeof layout === 'string' || !('rows' in layout)) return layout;
  const rows = layout.rows.map((row) => {
    const pointers = content.pointers.filter(({ from, to }) => row.includes(from) && row.includes(to));
    const chain = new Set(row.filter((id) => pointers.every(({ to }) => to !== id)).slice(0, 1));
    for (const id of chain) chain.add(pointers.find(({ from }) => from === id)?.to ?? id);
    return chain.size === row.length ? [...chain] : row;
  });
  return { ...layout, rows };
}

/** One wall then separates two sides' logs. */
function withSidesTogether(scene: Room['scene'], { run, world }: Still): Room['scene'] {
  const { logs } = scene;
  if (logs === undefined) return scene;
  const { groups } = walledAt(run.scenario.faults, world.at);
  const sides = logs.of.map((id) =>
    logs.of.filter((other) => other === id || groups.some((side) => side.includes(id) && side.includes(other))),
  );
  return { ...scene, logs: { ...logs, of: [...new Set(sides.flat())] } };
}

/** Bystanders go if they are clients or stand beside logs, unless the sentence speaks of their kind: "the clients". */
function isNeeded(card: CardContent, still: Still, whole: Room): boolean {
  const { run, content, moment } = still;
  const { cards = {}, logs } = content.scene;
  if (presenceOf(card, still, whole) !== 'full') return false;
  if (isInvolved(card, still) || emphasisOf(card, still) !== 'quiet') return true;
  const [kind = ''] = card.name.toLowerCase().split(' ');
  const isAside = logs
    ? !logs.of.includes(card.id)
    : run.scenario.clients.includes(card.id) && own(cards, card.id)?.idle !== false;
  return !isAside || moment?.text.toLowerCase().includes(kind) === true;
}

function hasFaultLabel({ run, world }: Still, { a, b }: PairRoom): boolean {
  if (areSeparated(run.scenario.faults, a, b, world.at)) return false;
  return world.links.some(({ from, to, cut, degraded }) => (cut || degraded) && pairKey(from, to) === pairKey(a, b));
}
