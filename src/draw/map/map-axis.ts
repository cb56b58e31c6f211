/** Above a map's rows: the run's moments, with as much of their titles and times as fits. */

import { type Box, clamp } from '../../core/base/geometry.ts';
import { timeText } from '../../core/base/words.ts';
import { type MapPlan, shareAt } from '../../story/map/map-plan.ts';
import { type NamedRun, withNames } from '../../story/names.ts';
import { line, rect, type Shape, text } from '../shapes.ts';
import { type Font, firstLines, textWidth, wrapped } from '../text.ts';
import { vertical } from '../track.ts';

export interface MapAxis {
  readonly shapes: readonly Shape[];
  readonly height: number;
}

const CHIP = 20;
const TICK = 5;
/** The least distance between two moments that have their titles, px. */
const TITLE_PITCH = 62;

/** `area` is where the rows are; `width` is that of the picture. With `isLow` there are only numbers. */
export function drawMapAxis(
  run: NamedRun,
  plan: MapPlan,
  area: Pick<Box, 'x' | 'width'>,
  { width, font, isLow }: { readonly width: number; readonly font: Font; readonly isLow: boolean },
): MapAxis {
  const pitch = area.width / Math.max(plan.moments.length, 1);
  const lineHeight = font.size + 3;
  const room = Math.min(pitch - 6, 200);
  const titles = plan.moments.map(({ title }) =>
    pitch < TITLE_PITCH || isLow ? [] : firstLines(wrapped(withNames(run, title), font, room), 2, font, room),
  );
  const lines = Math.max(0, ...titles.map(({ length }) => length));
  const timeEvery = Math.ceil((1.5 * textWidth(timeText(plan.to), font)) / pitch);
  const height = CHIP + 2 + (lines + (isLow ? 0 : 1)) * lineHeight + TICK;
  const shapes = plan.moments.flatMap(({ at }, index): Shape[] => {
    const fromEnd = plan.moments.length - 1 - index;
    if (fromEnd % Math.ceil((CHIP + 2) / pitch) !== 0) return [];
    const x = area.x + shareAt(plan, at) * area.width;
    const centred = (words: string, row: number, fill: 'ink' | 'muted') => {
      const half = textWidth(words, font) / 2 + 3;
      return text(
        words,
        { x: clamp(x, half, width - half), y: CHIP + 2 + (row + 0.5) * lineHeight },
        font,
        fill,
        'middle',
      );
    };
    return [
      rect({ x: x - CHIP / 2, y: 0, width: CHIP, height: CHIP }, 5, { stroke: 'muted', strokeWidth: 1 }),
      text(String(index + 1), { x, y: CHIP / 2 }, { ...font, weight: 650 }, 'ink', 'middle'),
      ...(titles[index] ?? []).map((words, row) => centred(words, row, 'ink')),
      ...(isLow || fromEnd % timeEvery !== 0 ? [] : [centred(timeText(at), lines, 'muted')]),
      line(vertical(x, height - TICK, height), { stroke: 'muted', strokeWidth: 1 }),
    ];
  });
  return { shapes, height };
}
