/** Where a pointer can take hold of the faults on the lanes. Only what is drawn has a grip. */

import { paused } from '#strings/timeline.ts';
import { crashed } from '#strings/timeline-labels.ts';
import { type Box, overlaps, padded } from '../../../core/base/geometry.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { isLasting } from '../../../story/faults/fault-kinds.ts';
import type { Shape } from '../../shapes.ts';
import { extentOf, type Plane } from '../axes/plane.ts';
import type { AnnotationInput } from '../labels/annotation-input.ts';
import { spanAt } from '../lanes/lane-spans.ts';
import { fenceBoxes, stripBox } from './barriers.ts';
import { FEW } from './fault-clips.ts';
import type { FaultWords } from './fault-words.ts';
import { isDividing } from './walls.ts';

export interface FaultGrip {
  /** Of the scenario's faults. */
  readonly index: number;
  /** The fault's shapes, as far as they are in view. Their left and right edges are its ends. */
  readonly boxes: readonly Box[];
  readonly labels: readonly Box[];
}

/** A thin shape is this high for a pointer, px. */
const LEAST_HEIGHT = 14;

type GripInput = Plane & Pick<AnnotationInput, 'faults' | 'spans'>;

/** `words`: those that are shown. */
export function gripsOf(input: GripInput, named: readonly FaultWords[], words: readonly Shape[]): readonly FaultGrip[] {
  const grips = input.faults.flatMap((fault, index) => {
    const own = named.filter((one) => one.fault === fault);
    const isOutage = fault.kind === 'crash' || fault.kind === 'pause';
    const boxes = own.length > 0 || (isOutage && !input.spans.moot.has(index)) ? boxesOf(input, fault) : [];
    const labels = isOutage
      ? boxes.flatMap((box) => outageLabels(box, words))
      : own.flatMap(({ shapes }) =>
          shapes.flatMap((shape) => (shape.kind === 'text' && words.includes(shape) ? shape.box : [])),
        );
    return boxes.length + labels.length > 0 ? { index, boxes, labels } : [];
  });
  return grips.length > FEW ? [] : grips;
}

function boxesOf(input: GripInput, fault: Fault): readonly Box[] {
  if (!isLasting(fault)) return [];
  const box = fault.kind === 'crash' || fault.kind === 'pause' ? outageBox(input, fault) : stripBox(input, fault);
  return (isDividing(fault) ? fenceBoxes(input, fault) : box ? [box] : [])
    .filter(({ width }) => width > 0)
    .map((one) => {
      const height = Math.max(one.height, LEAST_HEIGHT);
      return { ...one, y: one.y - (height - one.height) / 2, height };
    });
}

/** A restart may end the outage before its fault ends. */
function outageBox(input: GripInput, fault: Extract<Fault, { kind: 'crash' | 'pause' }>): Box | undefined {
  const lane = input.trace.lanes.indexOf(fault.process);
  const row = input.rows.rows[lane];
  const outage = spanAt(input.spans.lanes[lane]?.outages ?? [], fault.at);
  if (!row?.height || outage === undefined) return undefined;
  const span = { from: fault.at, to: Math.min(fault.until ?? Infinity, outage.to) };
  return { ...extentOf(input, span), y: row.y - row.edge, height: 2 * row.edge };
}

/** The words beside the outage. */
function outageLabels(box: Box, words: readonly Shape[]): readonly Box[] {
  return words.flatMap((shape) =>
    shape.kind === 'text' &&
    shape.fill === 'fault' &&
    overlaps(shape.box, padded(box, shape.font.size)) &&
    [crashed, paused].some((word) => shape.text.includes(word))
      ? shape.box
      : [],
  );
}
