/** The crowd form: equal processes as discs on a fixed ring (docs/scenes.md). */

import { type Box, boundsOf } from '../../../core/base/geometry.ts';
import type { LegendEntry } from '../../../core/sim/protocol/scene.ts';
import { withNames } from '../../../story/names.ts';
import { path, rounded, type Shape } from '../../shapes.ts';
import type { Route } from '../layout/arrangement.ts';
import type { Board } from '../marks/arrow.ts';
import type { CardMark } from '../marks/card.ts';
import { closeUp } from '../marks/close-up.ts';
import { emphasisOf, withEmphasis } from '../marks/emphasis.ts';
import { drawFocus } from '../marks/focus.ts';
import { drawGroups } from '../marks/groups.ts';
import { initialOccupied } from '../marks/labels.ts';
import type { Ends } from '../marks/lanes.ts';
import { drawLinks, drawPointers, underArrows } from '../marks/links.ts';
import { isSlide, omitsHealthyLinks, presenceOf } from '../marks/presence.ts';
import { drawFlights } from '../marks/travelling.ts';
import { drawWalls, type WallBoard } from '../marks/walls.ts';
import { emptyPicture, type Form, type Picture } from '../picture.ts';
import { addPair, largestIn, type Room } from '../room.ts';
import { areEndsShown, otherMessages, type Still } from '../still.ts';
import { cellTableOf } from './cell-table.ts';
import { alongChords, chord } from './chords.ts';
import { drawCurve } from './curve.ts';
import { drawDisc, radiusFor } from './disc.ts';
import { type CrowdLayout, type CrowdMeasures, hidesLinks, layOutCrowd } from './layout.ts';
import { drawLegend } from './legend.ts';
import { drawPlate, type Plate } from './plate.ts';
import { seatBoxes } from './seats.ts';

export const CROWD: Form = {
  measure(content): CrowdMeasures {
    const { scene, cards, named } = content;
    const { crowd } = scene;
    const largest = (isClient: boolean) =>
      cards
        .filter(({ id }) => named.scenario.clients.includes(id) === isClient)
        .reduce((most, card) => Math.max(most, radiusFor(card, !isClient && crowd?.badge === true)), 0);
    return {
      processRadius: largest(false),
      clientRadius: largest(true),
      tableWidth: cellTableOf(content)?.width ?? 0,
      curveSteps: Math.max(4, (crowd?.curve?.values.length ?? 0) - 1),
    };
  },
  arrange(room, size) {
    const layout = layOutCrowd(room, size);
    const empty = emptyPicture(size, layout.scale);
    const boxes = new Map(layout.seats.map((seat) => [seat.id, boundsOf(seatBoxes(seat))]));
    const routes = routesOf(room, layout);
    const board: Board = { room, routes, boxes, cards: new Map(), frame: empty.frame, scale: empty.scale };
    const cards = new Map(
      layout.seats.map((seat) => [seat.id, { reserved: boundsOf(seatBoxes(seat)), parts: seatBoxes(seat) }]),
    );
    // Walls are cached for each map of cards, so a map must outlive a frame.
    const subsets = new Map<string, typeof cards>();
    const cardsOf = (only: Still['only']) => {
      if (only === undefined) return cards;
      const subset = subsets.get(only.join()) ?? new Map([...cards].filter(([id]) => only.includes(id)));
      subsets.set(only.join(), subset);
      return subset.size > 0 ? subset : cards;
    };
    return (still) => {
      const shown = cardsOf(still.only);
      const near = isCloseUp(still) ? [...shown.values()].map(({ reserved }) => reserved) : [];
      const framing = closeUp(empty, near);
      const forWalls = { cards: shown, routes, boxes: new Map(), bottom: layout.legend.y };
      return { ...empty, ...framing, ...drawCrowd(still, layout, { ...board, ...framing }, forWalls) };
    };
  },
};

/** One or two processes are shown without the ring, the curve and the legend. */
function isCloseUp({ only }: Still): boolean {
  return only !== undefined && only.length <= 2;
}

function drawCrowd(
  still: Still,
  layout: CrowdLayout,
  board: Board,
  forWalls: WallBoard,
): Pick<Picture, 'ground' | 'links' | 'showsLinks' | 'pointers' | 'cards' | 'labels' | 'focus' | 'flights'> {
  const { run, world, content } = still;
  const idle = content.cards.filter((card) => presenceOf(card, still, board.room) !== 'full').map(({ id }) => id);
  const isOmitted = (id: string) => still.standsAlone && idle.includes(id);
  const isDrawn = (ends: Ends) => areEndsShown(still, ends) && ![ends.from, ends.to].some(isOmitted);
  const members = drawMembers(still, layout, board.room).filter(({ disc }) => !isOmitted(disc.content.id));
  const cards = members.map(({ disc, plate }) => ({ ...disc, rows: [...disc.rows, ...plate.rows] }));
  const occupied = initialOccupied(
    board.frame,
    members.flatMap(({ disc, plate }) => [disc.box, ...plate.boxes]),
  );
  occupied.labels.push(layout.legend, ...(layout.curve ? [layout.curve] : []));
  const groups = drawGroups(
    content.groups.filter(({ of }) => of.every((id) => still.only?.includes(id) !== false)),
    board,
    occupied,
  );
  const walls = drawWalls(still, forWalls, occupied);
  const focus = drawFocus(alongChords(layout, still.focus.filter(isDrawn)), occupied);
  const pointers = drawPointers(content.pointers.filter(isDrawn), board, occupied);
  const isBare = hidesLinks(board.room);
  const links = drawLinks(run, world, board, isSlide(still) ? occupied : { ...occupied, arrows: [] }, focus)
    .filter(isDrawn)
    .map((link) => (isBare && link.fault === '' ? { ...link, shapes: [] } : link));
  const isPausedBetween = still.upcoming === undefined && still.moment?.at !== world.at;
  return {
    ground: [
      ...(content.scene.crowd?.ring && !isCloseUp(still) ? [drawEllipse(layout.outline)] : []),
      ...groups.ground,
      ...walls.ground,
    ],
    showsLinks: !isBare,
    links: underArrows(links, focus).map((link) =>
      (omitsHealthyLinks(still) || board.room.isOfOneMoment) && link.fault === '' ? { ...link, shapes: [] } : link,
    ),
    pointers: pointers.arrows,
    cards,
    labels: [
      ...members.flatMap(({ plate }) => plate.shapes),
      ...[groups, pointers].flatMap(({ labels }) => labels),
      ...walls.drawLabels(),
      ...(isCloseUp(still) ? [] : drawAside(still, layout, board.room, cards)),
    ],
    focus,
    flights: drawFlights(
      otherMessages(still).filter(isDrawn),
      (ends) => chord(layout, ends, world.isHeld ? 1 : 0),
      occupied,
      isPausedBetween,
    ),
  };
}

function drawMembers(
  still: Still,
  { seats, detail }: CrowdLayout,
  room: Room,
): readonly { readonly disc: CardMark; readonly plate: Plate }[] {
  const { content, before, world, only, hidesNotes } = still;
  const { badge = false, timers = [] } = content.scene.crowd ?? {};
  // A single picture of an exchange is not about waiting.
  const hidesTimers =
    room.isOfOneMoment &&
    still.focus.some(({ weight, fate, message }) => weight === 'key' && fate === 'arrived' && !message?.isRoutine);
  const table = cellTableOf(content);
  return content.cards.flatMap((given, lane) => {
    const seat = seats.find(({ id }) => id === given.id);
    if (seat === undefined || only?.includes(seat.id) === false) return [];
    const card = hidesNotes ? { ...given, note: '' } : given;
    const hasBadge = badge && !seat.isClient;
    // Under a hold no timer runs out by itself.
    const timer =
      world.isHeld || hidesTimers || seat.isClient
        ? undefined
        : world.processes[lane]?.timers.find(({ name }) => timers.includes(name));
    const emphasis = emphasisOf(given, still, presenceOf(given, still, room));
    const disc = drawDisc(card, seat, { emphasis, hasBadge, hasSmallDisc: detail.hasSmallDisc, timer });
    const plate = drawPlate(card, before?.cards[lane], seat, hasBadge, detail, table);
    return [{ disc, plate: { ...plate, shapes: withEmphasis(plate.shapes, emphasis) } }];
  });
}

/** Draws the curve and the legend. The legend lists only marks that are visible. */
function drawAside(
  { content, focus, upcoming }: Still,
  layout: CrowdLayout,
  room: Room,
  cards: readonly CardMark[],
): readonly Shape[] {
  const { curve, legend = [] } = content.scene.crowd ?? {};
  const say = (words: string) => withNames(content.named, words);
  const styles = cards
    .flatMap((card) => card.rows.map(({ row }) => card.content.rows[row]))
    .flatMap((row) => (row?.kind === 'cells' ? row.cells.map(({ style }) => style) : []));
  const inView = {
    disc: true,
    arrow: true,
    // Hidden during playback, when it would flicker.
    'under way': upcoming === undefined && focus.some(({ fate }) => fate === 'under way'),
    timer: cards.some(({ timer }) => timer),
    solid: styles.includes('solid'),
    dashed: styles.includes('dashed') || (upcoming !== undefined && styles.length > 0),
  };
  const isInView = ({ mark = 'disc' }: LegendEntry) => inView[mark];
  return [
    ...(curve && layout.curve
      ? drawCurve({ ...curve, title: say(curve.title) }, largestIn<CrowdMeasures>(room)('curveSteps'), layout.curve)
      : []),
    ...drawLegend(
      legend.filter(isInView).map((entry) => ({ ...entry, label: say(entry.label) })),
      layout.legend,
    ),
  ];
}

function routesOf(room: Room, layout: CrowdLayout): ReadonlyMap<string, Route> {
  const pairs = new Map(room.pairs);
  const linked = hidesLinks(room) ? [] : layout.seats.filter(({ isClient }) => !isClient);
  for (const a of linked) for (const b of linked) addPair(pairs, a.id, b.id, 0);
  return new Map(
    [...pairs]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, pair]) => {
        const points = (chord(layout, { from: pair.a, to: pair.b }) ?? []).filter(
          (_, index, { length }) => length === 2 || index % 4 === 0,
        );
        return [key, { ...pair, lanes: 1, waypoints: points.map(({ x, y }) => ({ x, y, aside: { x: 0, y: 0 } })) }];
      }),
  );
}

function drawEllipse({ x, y, width, height }: Box): Shape {
  const half = (by: number) => `a${rounded(width) / 2} ${rounded(height / 2)} 0 0 1 ${by * rounded(width)} 0`;
  return path(`M${rounded(x)} ${rounded(y + height / 2)}${half(1)}${half(-1)}`, { stroke: 'line', strokeWidth: 1.2 });
}
