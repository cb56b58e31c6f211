/** Skews and drifts on their lanes. Each has a clock face, and as many words as there is room for. */

import * as strings from '#strings/timeline-labels.ts';
import { boxAt } from '../../../core/base/geometry.ts';
import type { Fault } from '../../../core/model/scenario.ts';
import { clockChange, describeFault } from '../../../story/faults/fault-label.ts';
import { type NamedRun, withNames } from '../../../story/names.ts';
import type { Occupied } from '../../scene/elements/labels.ts';
import { circle, path } from '../../shapes.ts';
import { FONTS } from '../../text.ts';
import type { Plane } from '../axes/plane.ts';
import { smallFont } from '../axes/rows.ts';
import { timeAt, xOf } from '../axes/scale.ts';
import { drawNote, type LaneNote } from '../labels/notes.ts';
import { type LaneSpans, spansIn } from '../lanes/lane-spans.ts';
import { stampPath } from '../messages/arrow.ts';
import type { FaultWords } from './fault-words.ts';

interface ClockFaultInput extends Plane {
  readonly spans: LaneSpans;
  readonly faults: readonly Fault[];
  readonly named: NamedRun;
}

/** Of the face, px. */
const RADIUS = 6;
/** In a narrower lane area, a whole sentence would crowd out other words, px. */
const NARROW = 560;
/** More faces on one lane would hide it. The fault track has them all. */
const MAX_PER_LANE = 6;

/** A clock stays wrong, so a lane's last fault before the view stands at its left edge. */
export function drawClockFaults(input: ClockFaultInput, taken: Occupied): readonly FaultWords[] {
  const { trace, rows, scale, reached, named } = input;
  const { from, to } = scale.window;
  const all = input.faults
    .filter((fault) => fault.kind === 'skew' || fault.kind === 'drift')
    .filter(({ at }) => at <= Math.min(to, reached))
    .sort((a, b) => b.at - a.at);
  return rows.ordered.flatMap(({ lane, y }) =>
    all
      .filter(({ process }) => process === trace.lanes[lane])
      .filter((_, index, own) => index < MAX_PER_LANE && (own[index - 1]?.at ?? from) >= from)
      .map((fault) => {
        const at = Math.max(fault.at, from);
        const centre = { x: xOf(scale, at), y };
        const amount = clockChange(fault);
        const longest = fault.at < from ? strings.clockSetEarlier(amount) : withNames(named, describeFault(fault));
        const note: LaneNote = {
          lane,
          at,
          wordings: [...(scale.width < NARROW ? [] : [longest]), strings.clockReads(amount), amount],
          font: smallFont(rows, FONTS.strong),
          color: 'fault',
          onLaneUntil: rows.isTall ? at : to,
        };
        const words = drawNote(input, note, taken);
        taken.labels.push(boxAt(centre, { width: 2 * RADIUS, height: RADIUS }));
        const face = [
          circle(centre, RADIUS, { fill: 'surface', stroke: 'fault' }),
          path(stampPath([centre.x, y], 'm0,-3.5v3.5h3'), { stroke: 'fault', strokeWidth: 1.2 }),
        ];
        return { fault, shapes: coversCrash(input, lane, centre.x) ? words : [...words, ...face] };
      }),
  );
}

/** The cross of a crash matters more than the face, whose words say it all. */
function coversCrash({ spans, scale }: ClockFaultInput, lane: number, x: number): boolean {
  const from = timeAt(scale, x - RADIUS);
  const outages = spansIn(spans.lanes[lane]?.outages ?? [], from, timeAt(scale, x + RADIUS));
  return outages.some((one) => one.kind === 'down' && one.from >= from);
}
