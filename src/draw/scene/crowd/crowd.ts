/** The crowd form: equal processes as discs on a fixed ring (docs/scenes.md). */

import { present } from '../../../core/base/assert.ts';
import { type Box, boundsOf, padded } from '../../../core/base/geometry.ts';
import type { LegendEntry } from '../../../core/scene/scene.ts';
import { without } from '../../../core/sim/staging/lines.ts';
import { withNames } from '../../../story/names.ts';
import { TONE_HUES } from '../../colors.ts';
import { line, path, rounded, type Shape } from '../../shapes.ts';
import type { Board } from '../elements/arrow.ts';
import type { DrawnCard } from '../elements/card.ts';
import { closeUp } from '../elements/close-up.ts';
import { emphasisOf, withEmphasis } from '../elements/emphasis.ts';
import { drawFocus } from '../elements/focus.ts';
import { drawGroups } from '../elements/groups.ts';
import { initialOccupied } from '../elements/labels.ts';
import type { Ends } from '../elements/lanes.ts';
import { type DrawnLink, drawLinks, underArrows, withFaultyLinks } from '../elements/links.ts';
import { drawPointers } from '../elements/pointers.ts';
import { isSlide, presenceOf } from '../elements/presence.ts';
import { drawFlights } from '../elements/travelling.ts';
import { drawWalls, type WallBoard } from '../elements/walls.ts';
import type { CardContent } from '../input/content.ts';
import { areEndsShown, type SceneInput } from '../input/scene-input.ts';
import type { Route } from '../layout/arrangement.ts';
import { narrowestCell } from '../logs/cell.ts';
import { addPair, largestIn, layoutNeeds, pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import { emptyPicture, type Form, type Picture } from '../picture.ts';
import { alongChords, BESIDE_EDGE, chord } from './chords.ts';
import { drawCurve } from './curve.ts';
import { drawDisc, radiusFor } from './disc.ts';
import { type CrowdLayout, type CrowdMeasures, hidesLinks, layOutCrowd, rowsElsewhere } from './layout.ts';
import { drawLegend } from './legend.ts';
import { cellsOf, drawLogTable } from './log-table.ts';
import { refitCrowd, showsAllLines } from './refit.ts';
import { seatBoxes } from './seats.ts';
import { drawTextBlock, type TextBlock } from './text-block.ts';

const EDGE = { stroke: 'muted', strokeWidth: 8, opacity: 0.2 } as const;
/** For an edge whose fault is shown by a wall or a lost message. */
const CUT_EDGE = { stroke: 'fault', strokeWidth: 2, opacity: 0.2 } as const;

export const CROWD: Form = {
  measure(content): CrowdMeasures {
    const { scene, cards, named } = content;
    const { crowd } = scene;
    const isClient = ({ id }: CardContent) => named.scenario.clients.includes(id);
    const radii = cards.map((card) => ({ card, radius: radiusFor(card, !isClient(card) && crowd?.badge === true) }));
    const largest = (ofClients: boolean) =>
      Math.max(0, ...radii.map(({ card, radius }) => (isClient(card) === ofClients ? radius : 0)));
    return {
      processRadius: largest(false),
      clientRadius: largest(true),
      ...Object.fromEntries(radii.map(({ card, radius }) => [`radius ${card.id}`, radius])),
      cellWidth: Math.max(0, ...cards.flatMap(cellsOf).map(narrowestCell)),
      logLength: Math.max(0, ...cards.map((card) => cellsOf(card).length)),
      curveSteps: Math.max(4, (crowd?.curve?.values.length ?? 0) - 1),
    };
  },
  arrange(needs, size, places) {
    const base = layOutCrowd(layoutNeeds(needs), size);
    const empty = emptyPicture(size, base.scale);
    const layout = refitCrowd(base, needs, places, empty.frame);
    if (needs.isByHand && needs.room && !showsAllLines(layout, needs))
      return CROWD.arrange(without(needs, 'room'), size, places);
    const boxes = new Map(layout.seats.map((seat) => [seat.id, boundsOf(seatBoxes(seat))]));
    const routes = routesOf(needs, layout);
    const board: Board = { needs, routes, boxes, cards: new Map(), frame: empty.frame, scale: empty.scale };
    const cards = new Map(
      layout.seats.map((seat) => [seat.id, { reserved: boundsOf(seatBoxes(seat)), parts: seatBoxes(seat) }]),
    );
    // Walls are cached for each map of cards, so a map must outlive a frame.
    const subsets = new Map<string, typeof cards>();
    const cardsOf = (only: SceneInput['only']) => {
      if (only === undefined) return cards;
      const subset = subsets.get(only.join()) ?? new Map([...cards].filter(([id]) => only.includes(id)));
      subsets.set(only.join(), subset);
      return subset.size > 0 ? subset : cards;
    };
    return (input) => {
      const shown = cardsOf(input.only);
      const near = isCloseUp(input) ? [...shown.values()].map(({ reserved }) => reserved) : [];
      const framing = closeUp(empty, near);
      const forWalls = { cards: shown, routes, boxes: new Map(), frame: padded(layout.area, -4) };
      return {
        ...empty,
        ...framing,
        showsState: true,
        movable: [...cards.keys()],
        ...drawCrowd(input, layout, { ...board, ...framing }, forWalls),
      };
    };
  },
};

/** One or two processes are shown without the ring, the curve and the legend. */
function isCloseUp({ only }: SceneInput): boolean {
  return only !== undefined && only.length <= 2;
}

type Drawn = Omit<Picture, 'frame' | 'scale' | 'dots'>;

function drawCrowd(input: SceneInput, layout: CrowdLayout, board: Board, forWalls: WallBoard): Drawn {
  const { run, world, content } = input;
  const idle = content.cards.filter((card) => presenceOf(card, input, board.needs) !== 'full').map(({ id }) => id);
  const isOmitted = (id: string) => input.standsAlone && idle.includes(id);
  const isDrawn = (ends: Ends) => areEndsShown(input, ends) && ![ends.from, ends.to].some(isOmitted);
  const members = drawMembers(input, layout, board.needs).filter(({ disc }) => !isOmitted(disc.content.id));
  const servers = members.map(({ disc }) => disc.content).filter(({ id }) => run.scenario.processes.includes(id));
  const largest = largestIn<CrowdMeasures>(board.needs);
  const logs = layout.logs && !isCloseUp(input) ? drawLogTable(content, servers, largest, layout.logs) : undefined;
  const cards = members.map(({ disc, textBlock }) => ({
    ...disc,
    textBlock: textBlock.shapes,
    rows: [...disc.rows, ...textBlock.rows, ...(logs?.rows.get(disc.content.id) ?? [])],
  }));
  const occupied = initialOccupied(
    board.frame,
    members.flatMap(({ disc, textBlock }) => [disc.box, ...textBlock.boxes]),
  );
  occupied.labels.push(...[layout.legend ?? [], layout.curve ?? [], (logs && layout.logs) ?? []].flat());
  const groups = drawGroups(
    content.groups.filter(({ of }) => of.every((id) => input.only?.includes(id) !== false)),
    board,
    occupied,
  );
  const walls = drawWalls(input, forWalls, occupied);
  const hasEdges = board.needs.scene.crowd?.links !== undefined;
  // Labels keep off the edges where they can.
  if (hasEdges) occupied.arrows.push(...[...board.routes.values()].map(({ waypoints }) => waypoints));
  const focus = drawFocus(
    alongChords(layout, board.frame, input.focus.filter(isDrawn), hasEdges),
    withFaultyLinks(occupied, input, board),
  );
  const pointers = drawPointers(content.pointers.filter(isDrawn), world, board, occupied);
  const isBare = hidesLinks(board.needs);
  const links = drawLinks(input, { board, focus, occupied: isSlide(input) ? occupied : { ...occupied, arrows: [] } })
    .filter(isDrawn)
    .map((link) => (isBare && link.fault === '' ? { ...link, shapes: [] } : link));
  return {
    ground: [
      ...(content.scene.crowd?.ring && !isCloseUp(input) ? [drawEllipse(layout.outline)] : []),
      ...groups.ground,
      ...walls.ground,
    ],
    sides: walls.sides,
    between: walls.between,
    links: underArrows(links, focus).map((link) => shownLink(link, board.needs)),
    pointers: pointers.arrows,
    cards,
    labels: [
      ...members.flatMap(({ textBlock }) => textBlock.shapes),
      ...[groups, pointers].flatMap(({ labels }) => labels),
      ...walls.drawLabels(),
      ...(logs?.shapes ?? []),
      ...(isCloseUp(input) ? [] : drawAside(input, layout, board.needs, cards)),
    ],
    focus,
    flights: drawFlights(
      input,
      focus,
      (ends) => (isDrawn(ends) ? chord(layout, ends, hasEdges ? BESIDE_EDGE : Number(world.isHeld)) : undefined),
      occupied,
    ),
  };
}

/** The edges of a graph are part of the subject, so they stay under arrows and in exports. */
function shownLink(link: DrawnLink, needs: SpaceNeeds): DrawnLink {
  const edges = needs.scene.crowd?.links;
  const isEdge = edges?.some(({ from, to }) => pairKey(from, to) === pairKey(link.from, link.to));
  const isHealthy = link.fault === '';
  if (isEdge) {
    const isDrawnAsFault = !isHealthy && link.shapes.length > 0;
    return {
      ...link,
      isEdge,
      isSeen: true,
      shapes: isDrawnAsFault ? link.shapes : [line(link.track.points, isHealthy ? EDGE : CUT_EDGE)],
    };
  }
  if (!isHealthy) return link;
  if (edges) return { ...link, isSeen: false, shapes: [] };
  return needs.isOfOneMoment ? { ...link, shapes: [] } : link;
}

function drawMembers(
  input: SceneInput,
  { seats, detail, logs }: CrowdLayout,
  needs: SpaceNeeds,
): readonly { readonly disc: DrawnCard; readonly textBlock: TextBlock }[] {
  const { content, before, world, only, hidesNotes } = input;
  const { badge = false, timers = [] } = content.scene.crowd ?? {};
  // A single picture of an exchange is not about waiting.
  const hidesTimers =
    needs.isOfOneMoment &&
    input.focus.some(({ weight, fate, message }) => weight === 'key' && fate === 'arrived' && !message?.isRoutine);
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
    const emphasis = emphasisOf(given, input, presenceOf(given, input, needs));
    const disc = drawDisc(card, seat, { emphasis, hasBadge, hasSmallDisc: detail.hasSmallDisc, timer });
    const textBlock = drawTextBlock(
      card,
      before?.cards[lane],
      seat,
      rowsElsewhere(needs, present(needs.cards.get(seat.id), 'card'), logs),
    );
    return [{ disc, textBlock: { ...textBlock, shapes: withEmphasis(textBlock.shapes, emphasis) } }];
  });
}

/** Draws the curve and the legend. The legend lists only symbols that are visible. */
function drawAside(
  { content, focus, upcoming }: SceneInput,
  layout: CrowdLayout,
  needs: SpaceNeeds,
  cards: readonly DrawnCard[],
): readonly Shape[] {
  const { curve, legend = [] } = content.scene.crowd ?? {};
  const say = (words: string) => withNames(content.named, words);
  const styles = cards
    .flatMap((card) => card.rows.map(({ row }) => card.content.rows[row]))
    .flatMap((row) => (row?.kind === 'cells' ? row.cells.map(({ style }) => style) : []));
  const inView = {
    arrow: upcoming !== undefined || content.pointers.length > 0 || focus.some(({ weight }) => weight === 'sibling'),
    // Hidden during playback, when it would flicker.
    'under way': upcoming === undefined && focus.some(({ fate }) => fate === 'under way'),
    timer: cards.some(({ timer }) => timer),
    solid: styles.includes('solid'),
    dashed: styles.includes('dashed') || (upcoming !== undefined && styles.length > 0),
  };
  const isInView = ({ mark: icon = 'disc', tone = 'neutral' }: LegendEntry) =>
    icon === 'disc' ? upcoming !== undefined || cards.some((one) => one.content.hue === TONE_HUES[tone]) : inView[icon];
  const entries = legend.filter(isInView).map((entry) => ({ ...entry, label: say(entry.label) }));
  return [
    ...(curve && layout.curve
      ? drawCurve({ ...curve, title: say(curve.title) }, largestIn<CrowdMeasures>(needs)('curveSteps'), layout.curve)
      : []),
    ...(layout.legend ? drawLegend(entries, layout.legend) : []),
  ];
}

function routesOf(needs: SpaceNeeds, layout: CrowdLayout): ReadonlyMap<string, Route> {
  const pairs = new Map(needs.pairs);
  const edges = needs.scene.crowd?.links;
  for (const { from, to } of edges ?? []) addPair(pairs, from, to, 0);
  const linked = edges || hidesLinks(needs) ? [] : layout.seats.filter(({ isClient }) => !isClient);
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
