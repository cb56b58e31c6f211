/** The usual form of a scene: a card for each process, with arrows between them. */

import { type Box, boxAt } from '../../../core/base/geometry.ts';
import { memoize } from '../../../core/base/memoize.ts';
import { without } from '../../../core/sim/staging/lines.ts';
import { trackOf } from '../../track.ts';
import type { CardContent } from '../input/content.ts';
import { areEndsShown, type SceneInput } from '../input/scene-input.ts';
import { arrange } from '../layout/arrange.ts';
import type { Arrangement } from '../layout/arrangement.ts';
import { refit, showsAllRows } from '../layout/refit.ts';
import { layoutNeeds, pairKey } from '../needs/space-needs.ts';
import type { Draw, Form, Picture } from '../picture.ts';
import { fromCardToCard } from './arrow.ts';
import { type DrawnCard, drawCard } from './card.ts';
import { cellRangeOf } from './cell-layout.ts';
import { closeUp } from './close-up.ts';
import { emphasisOf } from './emphasis.ts';
import { drawFocus } from './focus.ts';
import { drawGroups } from './groups.ts';
import { drawHashRing, drawRule } from './hash-ring.ts';
import { drawKey } from './key.ts';
import { initialOccupied } from './labels.ts';
import { alongRoutes, boardFor, type Ends } from './lanes.ts';
import { drawLinks, underArrows, withFaultyLinks } from './links.ts';
import { drawPointers } from './pointers.ts';
import { presenceOf, showsTimer } from './presence.ts';
import { drawFlights } from './travelling.ts';
import { drawWalls } from './walls.ts';

/** The search for an arrangement is slow, and edits and drags keep its layout needs. */
const arranged = memoize(arrange, (needs, { width, height }) => [needs, width, height]);

export const CARDS: Form = {
  arrange(needs, size, places) {
    const fitted = refit(arranged(layoutNeeds(needs), size), needs, places);
    if (needs.isByHand && needs.room && !showsAllRows(fitted))
      return CARDS.arrange(without(needs, 'room'), size, places);
    return (input) => drawScene(input, fitted);
  },
};

/**
 * Another form's drawing, but cards where it has none, and for moves by hand. Those need each waiting message with its
 * words, and buttons. Only cards have room for them.
 */
export function orCards(draw: Draw | undefined, ...layout: Parameters<Form['arrange']>): Draw {
  let drawCards: Draw | undefined;
  return (input) => {
    if (draw !== undefined && !input.world.isHeld) return draw(input);
    drawCards ??= CARDS.arrange(...layout);
    return drawCards(input);
  };
}

/** The drawing order sets the priority of labels: each avoids those placed before it. */
export function drawScene(input: SceneInput, arrangement: Arrangement): Picture {
  const { world, content } = input;
  const isShown = (id: string) => input.only?.includes(id) !== false;
  const isDrawn = (ends: Ends) => areEndsShown(input, ends);
  const cards = drawCards(input, arrangement);
  const arrows = [...input.focus, ...content.pointers].filter(isDrawn);
  const board = boardFor(arrangement, new Map(cards.map((card) => [card.content.id, card.box])), arrows);
  const { frame, scale } = closeUp(arrangement, boxesOf(arrangement, input.only ?? []));
  const shown = cards.filter((card) => isShown(card.content.id));
  const occupied = initialOccupied(
    frame,
    shown.map(({ box }) => box),
  );
  const ring = drawHashRing(content, board, occupied);
  const groups = drawGroups(
    content.groups.filter(({ of }) => of.every(isShown)),
    board,
    occupied,
  );
  const walls = drawWalls(input, board, occupied);
  const focus = drawFocus(alongRoutes(input.focus.filter(isDrawn), board), withFaultyLinks(occupied, input, board));
  const isDoubled = ({ from, to }: Ends) => focus.some((arrow) => arrow.from === from && arrow.to === to);
  const lasting = content.pointers.filter((one) => isDrawn(one) && (one.label !== '' || !isDoubled(one)));
  const pointers = drawPointers(lasting, world, board, occupied);
  const links = drawLinks(input, { board, occupied, focus }).filter(isDrawn);
  const rule = drawRule(content, board, occupied);
  const wayOf = ({ from, to }: Ends) => {
    const route = board.routes.get(pairKey(from, to));
    return route && fromCardToCard(trackOf(route, from, 1), from, to, board);
  };
  const tags = walls.drawLabels();
  const flights = drawFlights(input, focus, wayOf, occupied);
  return {
    frame,
    scale,
    ground: [...groups.ground, ...ring.ground, ...walls.ground],
    showsState: true,
    sides: walls.sides,
    between: walls.between,
    movable: [...arrangement.cards.keys()],
    links: underArrows(links, arrows),
    pointers: pointers.arrows,
    cards: shown,
    dots: arrangement.circle?.dots ?? new Map(),
    labels: [...[ring, groups, pointers].flatMap(({ labels }) => labels), ...tags, ...rule],
    focus,
    flights,
    key: drawKey(arrangement, shown),
  };
}

/** The shown cards, and the bends of the routes between them. */
function boxesOf({ cards, routes }: Arrangement, only: readonly string[]): readonly Box[] {
  const bends = [...routes.values()].flatMap(({ a, b, waypoints }) =>
    only.includes(a) && only.includes(b) ? waypoints : [],
  );
  return [
    ...only.flatMap((id) => cards.get(id)?.reserved ?? []),
    ...bends.map((bend) => boxAt(bend, { width: 0, height: 0 })),
  ];
}

function drawCards(input: SceneInput, { cards, needs }: Arrangement): readonly DrawnCard[] {
  const { world, content, before, hidesNotes, about } = input;
  const stacked = content.cards.filter(({ id }) => cards.get(id)?.size.detail === 'wide');
  return content.cards.flatMap((card, lane) => {
    const placed = cards.get(card.id);
    // A level shows the time that is left better than a stopwatch does.
    const hasLevel = card.rows.some(({ kind }) => kind === 'level');
    const timerNames = hasLevel ? [] : (needs.cards.get(card.id)?.timers ?? []);
    const [timer] = (world.processes[lane]?.timers ?? [])
      .filter(({ name }) => timerNames.includes(name))
      .sort((a, b) => a.dueAt - b.dueAt);
    const partners = stacked.filter(({ id }) => id === card.id || needs.pairs.has(pairKey(id, card.id)));
    const rowsAt = (of: readonly CardContent[], index: number) => of.flatMap(({ rows }) => rows[index] ?? []);
    const cellRanges = card.rows.map((_, index) => cellRangeOf(rowsAt(stacked, index), rowsAt(partners, index)));
    const presence = presenceOf(card, input, needs);
    return placed === undefined
      ? []
      : [
          drawCard({
            content: hidesNotes ? { ...card, note: '' } : card,
            before: before?.cards[lane],
            placed,
            timer: showsTimer(card.id, input) ? timer : undefined,
            presence,
            emphasis: emphasisOf(card, input, presence),
            isHit: about.faults.some(
              ({ fault, phase }) => phase === 'begins' && 'process' in fault && fault.process === card.id,
            ),
            hasTimers: timerNames.length > 0,
            cellRanges,
          }),
        ];
  });
}
