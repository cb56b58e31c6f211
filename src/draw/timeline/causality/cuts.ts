/** The cuts that a protocol declares: a line through one step of each process, and the messages that cross it. */

import * as strings from '#strings/timeline-labels.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { CutSpec } from '../../../core/sim/protocol/presentation.ts';
import { type Cut, recordedCuts, wayAcross } from '../../../story/drawn/cuts.ts';
import { path, type Shape, type TextShape, text } from '../../shapes.ts';
import { FONTS } from '../../text.ts';
import type { Rows } from '../axes/rows.ts';
import { shown, type TimeScale, xOf } from '../axes/scale.ts';
import { arrowEnds } from '../messages/arrow-ends.ts';
import { eachFlight, isDense } from '../messages/flights.ts';

export interface CutInput {
  readonly trace: Trace;
  readonly spec: CutSpec;
  readonly rows: Rows;
  readonly scale: TimeScale;
  readonly reached: TrueTime;
  /** Later events are ignored. */
  readonly until: TrueTime;
}

/** `forward`: a message from the cut's past into its future. `backward`: one that makes the cut inconsistent. */
const LOOKS = {
  cut: { stroke: 'ink', strokeWidth: 2, opacity: 0.8, dash: '7 5' },
  forward: { stroke: 'role-leading', strokeWidth: 11, opacity: 0.2 },
  backward: { stroke: 'fault', strokeWidth: 11, opacity: 0.25 },
} as const;

export interface DrawnCuts {
  readonly shapes: readonly Shape[];
  readonly labels: readonly TextShape[];
}

/** The past of a run's only cut is shaded and named. */
export function drawCuts(input: CutInput): DrawnCuts {
  const { rows, trace, scale } = input;
  const cuts = recordedCuts(trace, input.spec, input.until);
  const shapes = [...crossings(input, cuts), ...cuts.map((one) => path(pathOf(input, one), LOOKS.cut))];
  const [cut, ...others] = cuts;
  if (cut?.size !== rows.rows.length || others.length > 0) return { shapes, labels: [] };
  const past = path(`${pathOf(input, cut)}H${-scale.width}V0z`, { fill: 'accent', opacity: 0.07 });
  const x = xOf(scale, trace.at(cut.get(cut.size - 1) ?? 0));
  const font = { ...FONTS.label, size: Math.min(rows.wordSize, 16) };
  const y = rows.height - rows.foot - font.size / 2;
  const labels = [
    text(strings.beforeCut, { x: x - 10, y }, font, 'accent', 'end'),
    text(strings.afterCut, { x: x + 10, y }, font, 'muted'),
  ];
  return {
    shapes: [past, ...shapes],
    labels: labels.filter(({ box }) => rows.isTall && box.x >= 0 && box.x + box.width <= scale.width),
  };
}

/** Upright through each lane, and curved between neighbours. It has a gap at a lane without the step. */
function pathOf({ trace, rows, scale }: CutInput, cut: Cut): string {
  const points = rows.rows.map(({ lane, y, height }) => {
    const step = cut.get(lane);
    const x = step === undefined ? undefined : withinReach(xOf(scale, trace.at(step)), scale.width);
    return {
      x,
      top: lane === 0 ? 0 : y - height / 8,
      bottom: lane === rows.rows.length - 1 ? rows.height : y + height / 8,
    };
  });
  return points
    .map(({ x, top, bottom }, lane) => {
      if (x === undefined) return '';
      const above = points[lane - 1];
      if (above?.x === undefined) return `M${x} ${top}V${bottom}`;
      const middle = (above.bottom + top) / 2;
      return `C${above.x} ${middle} ${x} ${middle} ${x} ${top}V${bottom}`;
    })
    .join('');
}

/** A dashed line that ends far outside the picture takes long to paint. */
function withinReach(x: number, width: number): number {
  return Math.round(Math.min(Math.max(x, -width), 2 * width));
}

function crossings(input: CutInput, cuts: readonly Cut[]): readonly Shape[] {
  const { trace, spec, scale, reached, until } = input;
  const strokes: Shape[] = [];
  if (cuts.length === 0 || isDense(trace, shown(scale))) return strokes;
  eachFlight(trace, shown(scale), reached, (send, end, ending) => {
    if (ending !== 'arrived' || trace.at(end) > until || !spec.messages.includes(trace.word(send))) return;
    const ways = cuts.map((cut) => wayAcross(trace, cut, send, end));
    const kind = ways.includes('backward') ? 'backward' : ways.find((way) => way !== undefined);
    const ends = kind && arrowEnds(input, send, end, ending);
    if (kind && ends) strokes.push(path(`M${ends.x1} ${ends.y1}L${ends.x2} ${ends.y2}`, LOOKS[kind]));
  });
  return strokes;
}
