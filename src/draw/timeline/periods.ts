/** The periods that a protocol declares, as bars under their lanes. */
import type { Box } from '../../core/base/geometry.ts';
import type { LanePeriod } from '../../core/sim/protocol/presentation.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import type { Trace } from '../../core/sim/trace/trace.ts';
import { type NamedRun, withNames } from '../../story/names.ts';
import { soft, TONE_HUES } from '../colors.ts';
import { rect, type Shape, text } from '../shapes.ts';
import { FONTS, textWidth } from '../text.ts';
import type { Rows } from './rows.ts';
import { shown, type TimeScale, xOf } from './scale.ts';

export interface Periods {
  readonly all: readonly LanePeriod[];
  readonly named: NamedRun;
}

export interface Bar {
  readonly box: Box;
  readonly shape: Shape;
  readonly label: readonly Shape[];
}

interface Plane {
  readonly trace: Trace;
  readonly rows: Rows;
  readonly scale: TimeScale;
}

/** Periods that overlap on one lane are stacked. */
export function drawPeriods({ trace, rows, scale }: Plane, { all, named }: Periods, until: TrueTime): readonly Bar[] {
  const view = shown(scale);
  const end = Math.min(view.to, until);
  const inView = all.filter((one) => Math.min(one.until, end) - Math.max(one.from, view.from) > 2 * scale.grain);
  const font = { ...FONTS.label, size: Math.min(rows.wordSize, 14) };
  return rows.rows.flatMap((row) => {
    const levels = stack(inView.filter(({ process }) => process === trace.lanes[row.lane]));
    const top = row.y + (rows.isTall ? 8 : -4);
    const height = Math.min(font.size + 10, (row.top + row.height + 2 - top) / levels.length);
    return levels.flatMap((level, index) =>
      level.map((period): Bar => {
        const x = Math.max(xOf(scale, period.from), 0);
        const box = { x, y: top + index * height, width: xOf(scale, Math.min(period.until, end)) - x, height };
        const words = period.wordings
          .map((one) => withNames(named, one))
          .find((one) => textWidth(one, font) + 10 <= box.width);
        const hue = TONE_HUES[period.tone];
        const label =
          words && height > font.size ? [text(words, { x: x + 5, y: box.y + height / 2 }, font, 'ink')] : [];
        const ground = label.map((one) => rect(one.box, 0, { fill: soft(hue) }));
        return {
          box,
          shape: rect(box, 3, { fill: soft(hue), stroke: hue, strokeWidth: 1 }),
          label: [...ground, ...label],
        };
      }),
    );
  });
}

function stack(periods: readonly LanePeriod[]): readonly (readonly LanePeriod[])[] {
  const levels: LanePeriod[][] = [];
  for (const period of periods.toSorted((a, b) => a.from - b.from)) {
    const free = levels.find((level) => (level.at(-1)?.until ?? 0) <= period.from);
    if (free === undefined) levels.push([period]);
    else free.push(period);
  }
  return levels;
}
