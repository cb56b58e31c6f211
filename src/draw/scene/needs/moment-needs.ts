/** A picture that stands alone needs no space for other moments, so it is laid out for its own content. */

import { own } from '../../../core/base/own.ts';
import { without } from '../../../core/sim/staging/lines.ts';
import { marksIn } from '../../../story/marks/visibility.ts';
import { isInvolved, isSlide, presenceOf } from '../elements/presence.ts';
import { formNameOf, isCircle } from '../form-name.ts';
import type { CardContent } from '../input/content.ts';
import { areSeparated, walledAt } from '../input/partitions.ts';
import { hasLinkFaults, type SceneInput } from '../input/scene-input.ts';
import { withTravelling } from '../input/travelling-arrows.ts';
import { placesIn } from '../layout/places.ts';
import type { FormOf } from '../picture.ts';
import { needsFor } from './needs-for.ts';
import { mergeNeeds, needsOf, type PairNeeds, pairKey, type SpaceNeeds } from './space-needs.ts';

/** The widths that a link keeps free, px. */
const FAULT_LABEL = 70;
const BARE_ARROW = 20;

/** `whole`: the run's needs. They are returned for a picture of a series, and for forms that scale by themselves. */
export function momentNeeds(formOf: FormOf, whole: SpaceNeeds, input: SceneInput): SpaceNeeds {
  const { content, before } = input;
  if (!input.standsAlone || !isSlide(input) || !['cards', 'crowd', 'logs'].includes(formNameOf(whole.scene)))
    return whole;
  // An author has placed processes, strokes and notes in the page's layout.
  if (placesIn(input.run, input.figure).chosen.size > 0) return whole;
  if (marksIn(input.moment, input.figure ?? 'scene').some(({ kind }) => kind === 'pen' || kind === 'note'))
    return whole;
  const { focus } = withTravelling(input);
  const current = needsOf(content, before);
  // Every process of a hash ring bounds an arc.
  const shown = content.cards.filter((card) => isCircle(whole.layout) || isNeeded(card, { ...input, focus }, whole));
  const cards = new Map(
    [...current.cards]
      .filter(([id]) => shown.some((card) => card.id === id))
      .map(([id, card]) => {
        const { timers, isActive, isRelevant } = whole.cards.get(id) ?? card;
        return [id, { ...card, timers, isActive, isRelevant: isRelevant || !isCircle(whole.layout) }];
      }),
  );
  if (cards.size === 0) return whole;
  const busy = [...focus, ...content.pointers].map(({ from, to }) => pairKey(from, to));
  const pairs = [...whole.pairs]
    .filter(
      ([key, { a, b }]) =>
        cards.has(a) && cards.has(b) && (busy.includes(key) || focus.length === 0 || hasLinkFaults(input)),
    )
    .map(([key, pair]) => {
      const pointer = current.pairs.get(key);
      const words = Math.max(
        hasFaultLabel(input, pair) ? FAULT_LABEL : 0,
        busy.includes(key) ? BARE_ARROW : 0,
        pointer?.words ?? 0,
      );
      return [key, { ...pair, words, hasPointer: pointer !== undefined }] as const;
    });
  return {
    ...without(whole, 'room'),
    scene: { ...withSidesTogether(whole.scene, input), groups: content.scene.groups },
    // Entries that were just removed are still drawn, struck out.
    measures: mergeNeeds(needsFor(formOf, content), needsFor(formOf, before ?? content)).measures,
    layout: alongPointers(whole.layout, input),
    focuses: [focus],
    cards,
    pairs: new Map(pairs),
    groupDepth: current.groupDepth,
    isOfOneMoment: true,
  };
}

/** A row that is one chain of pointers is put in the chain's order, so that no pointer needs a detour. */
function alongPointers(layout: SpaceNeeds['layout'], { content }: SceneInput): SpaceNeeds['layout'] {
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
function withSidesTogether(scene: SpaceNeeds['scene'], { run, world }: SceneInput): SpaceNeeds['scene'] {
  const { logs } = scene;
  if (logs === undefined) return scene;
  const { groups } = walledAt(run.scenario.faults, world.at);
  const sides = logs.of.map((id) =>
    logs.of.filter((other) => other === id || groups.some((side) => side.includes(id) && side.includes(other))),
  );
  return { ...scene, logs: { ...logs, of: [...new Set(sides.flat())] } };
}

/** Bystanders go if they are clients or stand beside logs. An outcome speaks of the whole run, and keeps them. */
function isNeeded(card: CardContent, input: SceneInput, whole: SpaceNeeds): boolean {
  const { run, content, moment } = input;
  const { cards = {}, logs } = content.scene;
  if (presenceOf(card, input, whole) !== 'full') return false;
  if (isInvolved(card, input)) return true;
  const isAside = logs
    ? !logs.of.includes(card.id)
    : run.scenario.clients.includes(card.id) && own(cards, card.id)?.idle !== false;
  return !isAside || moment?.event === undefined;
}

function hasFaultLabel({ run, world }: SceneInput, { a, b }: PairNeeds): boolean {
  if (areSeparated(run.scenario.faults, a, b, world.at)) return false;
  return world.links.some(({ from, to, cut, degraded }) => (cut || degraded) && pairKey(from, to) === pairKey(a, b));
}
