/**
 * Divides the box among ring, curve, logs and legend, and chooses the scale and how much each process shows. A process is a
 * disc with a text block beside it.
 */

import { type Box, padded, type Size } from '../../../core/base/geometry.ts';
import { leastScale } from '../layout/arrangement.ts';
import { type CardNeeds, enlargement, largestIn, type SpaceNeeds } from '../needs/space-needs.ts';
import { DISC_MARGIN } from './disc.ts';
import { legendHeight } from './legend.ts';
import { type LogMeasures, logRowOf, tableHeights } from './log-table.ts';
import { type Member, type Ring, seatRing } from './seats.ts';
import { type Detail, textBlockSize } from './text-block.ts';

export interface CrowdLayout extends Ring {
  readonly scale: number;
  readonly detail: Detail;
  readonly curve: Box | undefined;
  readonly logs: Box | undefined;
  readonly legend: Box | undefined;
  /** The ring's part of the box. */
  readonly area: Box;
}

/** Radii are in px at scale 1. */
export type CrowdMeasures = LogMeasures & {
  readonly processRadius: number;
  readonly clientRadius: number;
  readonly [radius: `radius ${string}`]: number;
  /** The number of steps on the curve's x axis. */
  readonly curveSteps: number;
};

/** From most to least detailed. The first that fits is used. */
const DETAILS: readonly Detail[] = [
  { lines: Infinity, hasNotes: true, hasSmallDisc: false },
  ...[Infinity, 4, 3, 2, 1].map((lines) => ({ lines, hasNotes: false, hasSmallDisc: false })),
  ...[1, 0].map((lines) => ({ lines, hasNotes: false, hasSmallDisc: true })),
];
/** With more servers than this, individual links are hidden. */
const MAX_WITH_LINKS = 7;
const MARGIN = 8;
/** Around the ring, for the frames of groups. */
const GROUP_MARGIN = 24;
/** The curve takes a share of a wide box's width, beside the ring, or else a share of the height, below it. */
const CURVE = { besideFromRatio: 1.15, widthShare: 0.39, heightShare: 0.34, gap: 16 };
/**
 * The logs take a share of a wide box's width, or else at most a share of the height. Text shrinks to keep `ringGap`.
 * In a box lower than `legendFromHeight` they take the legend's place, so that the discs keep their badges.
 */
const LOGS = { ringGap: 60, besideFromWidth: 560, widthShare: 0.33, heightShare: 0.36, legendFromHeight: 360 };
const SMALL_DISC_RADIUS = 16;
/** In px². A box with four times this area is drawn at scale 2 at most, so that text stays in proportion. */
const AREA_AT_SCALE_1 = 320_000;

export function layOutCrowd(needs: SpaceNeeds, size: Size): CrowdLayout {
  const minScale = leastScale(size);
  const maxScale = Math.max(minScale, Math.sqrt((size.width * size.height) / AREA_AT_SCALE_1) * enlargement(needs));
  const scales = [...new Set([1, 0.75, 0.5, 0.25, 0].map((share) => minScale + share * (maxScale - minScale)))];
  const { length } = ringMembers(needs);
  // In a small crowd, arrows between neighbours need space for their labels.
  const preferredGap = length > 10 ? 14 : length > 6 ? 34 : 70;
  // A badge is worth more than a text block.
  const details = needs.scene.crowd?.badge
    ? DETAILS.toSpliced(-2, 0, { lines: 0, hasNotes: false, hasSmallDisc: false })
    : DETAILS;
  for (const detail of details)
    for (const scale of scales) {
      const layout = layOut(needs, size, scale, detail);
      // At the smallest scale, accept a tight ring before dropping more detail.
      if (
        scale === minScale
          ? layout.gap >= preferredGap / 2
          : layout.gap >= Math.max(preferredGap, layout.logs ? LOGS.ringGap : 0) &&
            (layout.crossedTextBlocks === 0 || !hidesLinks(needs))
      )
        return layout;
    }
  // Nothing fits with readable text, so shrink until the discs no longer overlap.
  for (let scale = minScale; ; scale *= 0.85) {
    const layout = layOut(needs, size, scale, { lines: 0, hasNotes: false, hasSmallDisc: true });
    if (layout.gap >= 0 || scale < 0.1) return layout;
  }
}

export function hidesLinks(needs: SpaceNeeds): boolean {
  if (needs.scene.crowd?.links) return false;
  return (
    needs.scene.crowd?.ring === true || ringMembers(needs).filter(([, card]) => !card.isClient).length > MAX_WITH_LINKS
  );
}

/** In the order of the ring, without idle clients. */
function ringMembers({ scene, cards }: SpaceNeeds): readonly (readonly [id: string, card: CardNeeds])[] {
  const order = [...(scene.crowd?.order ?? []), ...cards.keys()];
  return [...cards]
    .filter(([, card]) => card.isRelevant || !card.isClient)
    .sort(
      ([a, one], [b, other]) => Number(one.isClient) - Number(other.isClient) || order.indexOf(a) - order.indexOf(b),
    );
}

function layOut(needs: SpaceNeeds, size: Size, scale: number, detail: Detail): CrowdLayout {
  const inner = padded({ x: 0, y: 0, width: size.width / scale, height: size.height / scale }, -MARGIN);
  const { ring, curve, logs, legend } = divide(inner, needs);
  const largest = largestIn<CrowdMeasures>(needs);
  const members = ringMembers(needs).map(([id, card]): Member => {
    const radius = detail.hasSmallDisc ? SMALL_DISC_RADIUS : largest(card.isClient ? 'clientRadius' : 'processRadius');
    const textBlock = textBlockSize(card, rowsElsewhere(needs, card, logs), detail, size.width < size.height);
    return { id, isClient: card.isClient, radius: radius + DISC_MARGIN, textBlock };
  });
  return {
    ...seatRing(members, padded(ring, needs.groupDepth > 0 ? -GROUP_MARGIN : 0), hidesLinks(needs)),
    scale,
    detail,
    curve,
    logs,
    legend,
    area: padded(ring, MARGIN),
  };
}

/** The rows of a process that are not on its text block: the badge, and the log. */
export function rowsElsewhere({ scene }: SpaceNeeds, card: CardNeeds, logs: Box | undefined): readonly number[] {
  return [scene.crowd?.badge && !card.isClient ? 0 : -1, logs ? logRowOf(scene, card) : -1];
}

/** The logs have their room from the start, if only for their last entries. */
function divide(box: Box, needs: SpaceNeeds): Pick<CrowdLayout, 'curve' | 'logs' | 'legend'> & { readonly ring: Box } {
  const parts = withCurve(box, needs);
  const { ring } = parts;
  const count = [...needs.cards.values()].filter((card) => logRowOf(needs.scene, card) >= 0).length;
  if (count === 0) return { ...parts, logs: undefined };
  const [full = 0, ...lower] = tableHeights(count, ring.width);
  const isWide = box.width > Math.max(LOGS.besideFromWidth, CURVE.besideFromRatio * box.height);
  if (!isWide || full > ring.height) {
    const height = [full, ...lower].find((one) => one <= ring.height * LOGS.heightShare);
    if (height === undefined) return { ...parts, logs: undefined };
    const isLow = box.height < LOGS.legendFromHeight && parts.curve === undefined;
    const [above, logs] = splitOff(isLow ? box : ring, height);
    return { ...parts, ring: { ...above, height: above.height - MARGIN }, logs, ...(isLow && { legend: undefined }) };
  }
  const width = LOGS.widthShare * ring.width;
  return {
    ...parts,
    ring: { ...ring, width: ring.width - width - CURVE.gap },
    logs: { ...ring, x: ring.x + ring.width - width, width },
  };
}

function withCurve(box: Box, { scene }: SpaceNeeds): Pick<CrowdLayout, 'curve' | 'legend'> & { readonly ring: Box } {
  const { curve, legend: entries = [] } = scene.crowd ?? {};
  if (curve !== undefined && box.width > CURVE.besideFromRatio * box.height) {
    const width = CURVE.widthShare * box.width;
    const [chart, legend] = splitOff({ ...box, x: box.x + box.width - width, width }, legendHeight(entries, width));
    return { ring: { ...box, width: box.width - width - CURVE.gap }, curve: chart, legend };
  }
  const [rest, legend] = splitOff(box, legendHeight(entries, box.width));
  const [ring, chart] = splitOff(rest, curve === undefined ? 0 : CURVE.heightShare * rest.height);
  return { ring, curve: curve && chart, legend };
}

function splitOff(box: Box, height: number): readonly [top: Box, bottom: Box] {
  return [
    { ...box, height: box.height - height },
    { ...box, y: box.y + box.height - height, height },
  ];
}
