/**
 * Draws the phases form. It shows only past events, so that it does not reveal a lesson's answer.
 */

import { sum } from 'd3';
import type { Size } from '../../../core/base/geometry.ts';
import { isSame } from '../../../core/base/is-same.ts';
import { visibilityIn } from '../../../story/marks/visibility.ts';
import { circle } from '../../shapes.ts';
import { textFloor } from '../../text.ts';
import { orCards } from '../elements/cards.ts';
import { type DrawnFocus, drawFocus } from '../elements/focus.ts';
import { initialOccupied } from '../elements/labels.ts';
import { NO_PLACES, orderedRows, type Places } from '../layout/places.ts';
import { largestIn, layoutNeeds, type SpaceNeeds } from '../needs/space-needs.ts';
import { emptyPicture, type Form, type Picture } from '../picture.ts';
import { routeArrows } from './arrows.ts';
import { isMentioned } from './essentials.ts';
import { withLostMessages } from './fault-handles.ts';
import { drawBands, drawHeadings } from './headings.ts';
import { drawCuts, drawFooter, drawLane, drawNames, drawPartitions, namesWidth } from './lanes.ts';
import { gridOf, headingsHeight, LANE, type LaneRoom, laneShares } from './layout.ts';
import { actingBox, drawKey, drawLosses, drawNotes, laneEnds } from './notes.ts';
import { drawResults } from './results.ts';
import { type Story, storyOf, WINDOW } from './story.ts';
import { straysOf } from './strays.ts';

/** The width of the column of process names, in px at scale 1. */
type PhasesMeasures = { readonly namesWidth: number };

export const PHASES: Form = {
  measure: (content): PhasesMeasures => ({ namesWidth: namesWidth(content) }),
  readsAhead: WINDOW,
  arrange(needs, size, places) {
    const names = Math.max(...[layoutNeeds(needs), needs].map((one) => largestIn<PhasesMeasures>(one)('namesWidth')));
    const room = { names, clientLanes: needs.room && clientLanesOf(needs.room) };
    return orCards(
      (input) => drawPhases(storyOf(input, input.content.scene.phases ?? {}), size, room, places),
      needs,
      size,
      places,
    );
  },
};

function clientLanesOf({ scene, cards }: SpaceNeeds): number {
  return [...cards].filter(([id, { isClient }]) => isClient && scene.phases?.lanes?.includes(id) !== false).length;
}

/** A narrower picture, such as a thumbnail, is scaled down, px. */
const LEAST_WIDTH = 320;
const FOOTER = 24;

function drawPhases(story: Story, size: Size, room: LaneRoom, places: Places): Picture {
  const { content, only, standsAlone } = story.input;
  const others = content.cards
    .filter(({ id }) => !story.lanes.includes(id) && only?.includes(id) !== false)
    .filter(({ id }) => !standsAlone || isMentioned(story.input, id));
  const below = others.length > 0 || standsAlone ? FOOTER + 1 : 0;
  const leastHeight =
    below + (headingsHeight(story) + LANE * Math.round(sum(laneShares(story, room)))) * textFloor(size);
  const picture = emptyPicture(size, Math.min(1, size.height / leastHeight, size.width / LEAST_WIDTH));
  const frame = { ...picture.frame, height: picture.frame.height - below };
  const grid = gridOf(story, frame, room);
  const lanes = orderedRows(story.lanes, grid.yOf, places, picture.frame);
  if (!isSame(lanes, story.lanes)) return drawPhases({ ...story, lanes }, size, room, NO_PLACES);
  const footerEm = standsAlone ? grid.em : textFloor(size);
  const footer = drawFooter(others, { ...frame, y: frame.height, height: FOOTER }, footerEm);
  const cards = drawNames(story, grid);
  const results = grid.columns.flatMap((column) => drawResults(story, grid, column));
  const occupied = initialOccupied(frame, [
    { ...frame, height: grid.top },
    ...[...cards, ...results].map(({ box }) => box),
  ]);
  const { hidden } = visibilityIn(story.input.moment);
  const arrows = routeArrows(
    story,
    grid,
    results.map(({ box }) => box),
  ).filter(({ message }) => !message || !hidden.includes(message.send));
  const footerWidth = Math.max(0, ...footer.cards.map(({ box }) => box.x + box.width));
  const footerBox = { ...frame, y: frame.height, height: Math.min(below, FOOTER), width: footerWidth };
  const strays = straysOf(story, grid, arrows, { ...footerBox, x: footerWidth, width: frame.width - footerWidth });
  const focus = drawFocus([...arrows, ...strays.map(({ arrow }) => arrow)], occupied, Math.min(grid.em, 14)).map(
    (drawn) => withStartDot(drawn, grid.em),
  );
  const notes = drawNotes(story, grid, occupied);
  const lines = [
    ...story.lanes.map((id) => drawLane(story, grid, id, occupied)),
    ...drawPartitions(story, grid, occupied),
    ...drawCuts(story, grid, occupied),
  ];
  const withFooter = {
    ...occupied,
    frame: picture.frame,
    cards: [...occupied.cards, footerBox, ...strays.flatMap(({ card }) => card?.box ?? [])],
  };
  return {
    ...picture,
    ground: [...drawBands(story, grid), ...lines.flatMap(({ ground }) => ground)],
    cards: [
      ...cards,
      ...footer.cards.map((one) => strays.find(({ card }) => card?.content === one.content)?.card ?? one),
    ],
    movable: lanes,
    rows: lanes,
    focus,
    acting: actingBox(story, grid),
    laneEnds: laneEnds(story, grid),
    handles: lines.flatMap(({ handles = [] }) => handles).map((handle) => withLostMessages(handle, story, focus)),
    labels: [
      ...footer.labels,
      ...notes,
      ...drawLosses(focus, grid, occupied),
      ...drawKey(story, footerBox, footerEm, withFooter),
      ...drawHeadings(story, grid),
      ...results.flatMap(({ shapes }) => shapes),
      ...lines.flatMap(({ labels }) => labels),
    ],
  };
}

function withStartDot(drawn: DrawnFocus, em: number): DrawnFocus {
  const radius = em * (drawn.weight === 'sibling' ? 0.16 : 0.27);
  return {
    ...drawn,
    arrow: [...drawn.arrow, ...drawn.points.slice(0, 1).map((at) => circle(at, radius, { fill: drawn.color }))],
  };
}
