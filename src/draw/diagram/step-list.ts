/** Numbered steps from top to bottom, beside a lane for each process with the messages between them. */

import type { Point } from '../../core/base/geometry.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { StepArrow, StepList } from '../../core/questions/exam.ts';
import { drawArrow } from '../scene/elements/arrow.ts';
import { circle, line, rect, type Shape, text } from '../shapes.ts';
import { FONTS, wrapped } from '../text.ts';
import { type Block, LINE } from './diagram.ts';

const HEAD = 24;
const PAD = 4;
const NUMBER = 28;
const WIDEST_LANE = 56;
/** The lanes take at most this share of the width. */
const LANES_SHARE = 0.42;
const LANE_FONT = { ...FONTS.strong, size: 12 };

/** `current` is the number of the step that is lit. Later ones are pale. */
export function drawStepList(
  { steps, lanes, arrows, crashes }: StepList,
  width: number,
  current?: number,
): Omit<Block, 'words'> {
  const laneWidth = Math.min(WIDEST_LANE, (width * LANES_SHARE) / lanes.length);
  const left = lanes.length * laneWidth + NUMBER;
  const xOf = (process: ProcessId) => (lanes.indexOf(process) + 0.5) * laneWidth;
  const inkOf = (place: number) => (current === undefined || place < current ? 'ink' : 'muted');
  let height = lanes.length === 0 ? 0 : HEAD;
  const rows = steps.map(({ says, by }) => {
    const lines = wrapped(says, FONTS.label, width - left - PAD);
    const box = { x: 0, y: height, width, height: lines.length * LINE + 2 * PAD };
    height += box.height;
    return { by, lines, box, y: box.y + PAD + LINE / 2 };
  });
  const pointOf = ({ process, step }: StepArrow['from']) => ({ x: xOf(process), y: rows[step]?.y ?? 0 });
  const lit = rows[(current ?? 0) - 1];
  const shapes: Shape[] = [
    ...(lit ? [rect(lit.box, 6, { fill: 'accent-soft' })] : []),
    ...lanes.flatMap((id) => [
      text(id, { x: xOf(id), y: HEAD / 2 }, LANE_FONT, 'ink', 'middle'),
      line(
        [HEAD, height].map((y) => ({ x: xOf(id), y })),
        { stroke: 'line', strokeWidth: 2 },
      ),
    ]),
    ...arrows
      .filter(({ to }) => to.step < (current ?? steps.length))
      .flatMap(({ from, to, style }) =>
        drawArrow([pointOf(from), pointOf(to)], style === 'solid' ? 'ink' : 'accent', {
          strokeWidth: 1.4,
          dash: style === 'solid' ? undefined : '4 3',
        }),
      ),
    ...rows.flatMap(({ by, lines, y }, place) => [
      ...(lanes.includes(by) ? [circle({ x: xOf(by), y }, 3.5, { fill: inkOf(place) })] : []),
      text(String(place + 1), { x: left - 8, y }, FONTS.strong, 'muted', 'end'),
      ...lines.map((words, index) => text(words, { x: left, y: y + index * LINE }, FONTS.label, inkOf(place))),
    ]),
    ...crashes.filter(({ process }) => lanes.includes(process)).flatMap((one) => cross(pointOf(one))),
  ];
  return { shapes, width, height };
}

function cross({ x, y }: Point): readonly Shape[] {
  return [-6, 6].map((dy) =>
    line(
      [
        { x: x - 6, y: y - dy },
        { x: x + 6, y: y + dy },
      ],
      { stroke: 'fault', strokeWidth: 2.4 },
    ),
  );
}
