/**
 * Fits a run's processes into the ring that was laid out for its room. Text blocks may move or shrink; discs stay put.
 */

import { present } from '../../../core/base/assert.ts';
import {
  type Box,
  boxAt,
  centreOf,
  contains,
  distance,
  overlaps,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Places } from '../layout/places.ts';
import { assignBoxes, othersThan, type ProcessBoxes } from '../layout/process-boxes.ts';
import { largestIn, layoutNeeds, type SpaceNeeds } from '../needs/space-needs.ts';
import { seatClients } from './client-seats.ts';
import { DISC_MARGIN } from './disc.ts';
import { type CrowdLayout, type CrowdMeasures, rowsElsewhere } from './layout.ts';
import { discBox, type Seat, seatAt } from './seats.ts';
import { type Detail, textBlockSize } from './text-block.ts';

const NEW_CLIENT_RADIUS = 28;
/** The size of the box inside the ring that is kept free for links, as a fraction of the ring's size. */
const INNER_SHARE = 0.75;
const SIDES = ['left', 'right', 'above', 'below'] as const;
const ALL_LINES: Detail = { lines: Infinity, hasNotes: false, hasSmallDisc: false };
const NO_TEXT_BLOCK = { width: 0, height: 0 };

export function refitCrowd(base: CrowdLayout, needs: SpaceNeeds, places: Places, frame: Box): CrowdLayout {
  const { area, detail, logs, outline } = base;
  const known = new Map(base.seats.map((seat) => [seat.id, seat]));
  const clients = [...needs.cards].flatMap(([id, { isClient, isRelevant }]) => (isClient && isRelevant ? [id] : []));
  const clientDiscs = seatClients(base, clients, places);
  const laidOut = new Map([...base.seats.map((seat) => [seat.id, discBox(seat)] as const), ...clientDiscs]);
  const isShared = base.seats.some(({ id }) => clientDiscs.has(id));
  const discs = assignBoxes(laidOut, needs, places, {
    frame,
    fixed: [base.curve ?? [], logs ?? [], base.legend ?? []].flat(),
    avoided: [boxAt(centreOf(outline), { width: INNER_SHARE * outline.width, height: INNER_SHARE * outline.height })],
    sizesOf: () => [{ width: 2 * NEW_CLIENT_RADIUS, height: 2 * NEW_CLIENT_RADIUS }],
  });
  const isCovered = (box: Box) => clientDiscs.values().some((disc) => overlaps(disc, box));
  const textBlocks = new Map(
    base.seats.flatMap(({ id, isClient, textBlock }) =>
      discs.get(id) === laidOut.get(id) && !(isShared && isClient) && !isCovered(textBlock) ? [[id, textBlock]] : [],
    ),
  );
  const seats = [...discs].map(([id, disc]) => {
    const card = present(needs.cards.get(id), 'card');
    const old = known.get(id);
    const radius = radiusOf(id, needs, base, discs);
    const taken = [...othersThan(id, discs), ...othersThan(id, textBlocks)];
    const fits = ({ textBlock }: Seat) => contains(area, textBlock) && !taken.some((box) => overlaps(box, textBlock));
    const seated = (textBlock: Size, side: Seat['side']) =>
      seatAt({ id, isClient: card.isClient, radius, textBlock }, centreOf(disc), side);
    const outwards = (side: Seat['side']) => -distance(seated(NO_TEXT_BLOCK, side).textBlock, centreOf(outline));
    const outer = card.isClient && disc === laidOut.get(id) ? base.clientSeats[0]?.side : undefined;
    const sides = SIDES.toSorted((a, b) => Number(b === outer) - Number(a === outer) || outwards(a) - outwards(b));
    const sizeAt = (less: Partial<Detail>) =>
      textBlockSize(card, rowsElsewhere(needs, card, logs), { ...detail, ...less }, frame.width < frame.height);
    const sizes = [sizeAt({}), sizeAt({ hasNotes: false })];
    const kept = old && textBlocks.has(id) ? old : undefined;
    const onSides = (size: Size) => sides.map((side) => seated(size, side));
    const whole = onSides(sizeAt({ hasNotes: false }));
    const choices = [
      ...(kept ? sizes.map((size) => seated(size, kept.side)) : []),
      ...whole.slice(0, -1),
      // Inside the ring, arrows would cross a client's request. Prefer to keep it outside, even without its label.
      ...(kept?.isClient && kept.textBlock.height > 0 ? [seated(kept.textBlock, kept.side)] : []),
      ...whole.slice(-1),
      ...onSides(sizeAt({ hasNotes: false, lines: 1 })),
    ];
    // When clients are packed together, keep their text outside the ring, where it does not cover the links.
    const isAllowed = ({ side }: Seat) => !isShared || outer === undefined || side === outer;
    const seat = choices.filter(isAllowed).find(fits) ?? seated(NO_TEXT_BLOCK, 'below');
    textBlocks.set(id, seat.textBlock);
    return seat;
  });
  return { ...base, seats };
}

export function showsAllLines({ seats, logs }: CrowdLayout, needs: SpaceNeeds): boolean {
  return seats.every(({ id, textBlock }) => {
    const card = present(needs.cards.get(id), 'card');
    return textBlock.height >= textBlockSize(card, rowsElsewhere(needs, card, logs), ALL_LINES, false).height;
  });
}

/** A disc grows only for a longer name, and only into free space. */
function radiusOf(id: ProcessId, needs: SpaceNeeds, { area, detail }: CrowdLayout, discs: ProcessBoxes): number {
  const disc = present(discs.get(id), 'disc');
  const usual = disc.width / 2;
  const isRenamed = needs.cards.get(id)?.name !== layoutNeeds(needs).cards.get(id)?.name;
  if (!isRenamed || detail.hasSmallDisc) return usual;
  const wanted = Math.max(usual, largestIn<CrowdMeasures>(needs)(`radius ${id}`) + DISC_MARGIN);
  const box = padded(disc, wanted - usual);
  return contains(area, box) && !othersThan(id, discs).some((other) => overlaps(box, other)) ? wanted : usual;
}
