/** The periods that a protocol declares, as bars at their lanes. */

import { group } from 'd3';
import { roundedLength } from '../../../core/base/words.ts';
import type { LanePeriod } from '../../../core/sim/protocol/presentation.ts';
import { type NamedRun, withNames } from '../../../story/names.ts';
import { hueOf } from '../../colors.ts';
import type { Occupied } from '../../scene/elements/labels.ts';
import { rect, type Shape } from '../../shapes.ts';
import type { Plane } from '../axes/plane.ts';
import { smallFont } from '../axes/rows.ts';
import { shown, xOf } from '../axes/scale.ts';
import { spansOutside } from './lane-spans.ts';
import { drawSpanWords, laneHue, type RibbonInput } from './ribbons.ts';
import { stacker } from './stacker.ts';

export interface Periods {
  readonly all: readonly LanePeriod[];
  readonly named: NamedRun;
}

export interface Bar {
  readonly shape: Shape;
  write(plane: Plane, taken: Occupied): readonly Shape[];
}

/** Periods that overlap on one lane are stacked. A bar has a gap while its process is down, so that it hides no crash. */
export function drawPeriods(
  { trace, rows, scale, spans, reached: until }: RibbonInput,
  { all, named }: Periods,
): readonly Bar[] {
  const view = shown(scale);
  const end = Math.min(view.to, until);
  const inView = all.filter((one) => Math.min(one.until, end) - Math.max(one.from, view.from) > 2 * scale.grain);
  const font = smallFont(rows);
  return rows.ordered.flatMap((row) => {
    const own = inView.filter(({ process }) => process === trace.lanes[row.lane]);
    const [onLane = [], ...rest] = stack(own.filter(({ tone }) => tone !== 'fault'));
    const levels = [onLane, ...stack([...rest.flat(), ...own.filter(({ tone }) => tone === 'fault')])];
    const downs = spans.lanes[row.lane]?.outages.filter(({ kind }) => kind === 'down') ?? [];
    const whileUp = (period: LanePeriod) =>
      spansOutside({ from: Math.max(period.from, view.from), to: Math.min(period.until, end) }, downs).map((part) => ({
        ...part,
        period,
      }));
    return levels.flatMap((level, index) =>
      level.flatMap(whileUp).map(({ period, from, to }): Bar => {
        const x = Math.max(xOf(scale, from), 0);
        const y = row.y + 7 * index;
        // The axis may not be to scale, so a period that is drawn whole says how long it was.
        const timed = (one: string) =>
          from > period.from || to < period.until || period.tone === 'neutral'
            ? [one]
            : [`${one} (${roundedLength(period.until - period.from)})`, one];
        const wordings = period.wordings.flatMap(timed).map((one) => withNames(named, one));
        const color = period.epoch === undefined ? laneHue(period.tone) : hueOf(period.epoch);
        const box = { x, y: y - 2, width: xOf(scale, to) - x - 1, height: 4 };
        return {
          shape: { ...rect(box, 2, { fill: color, opacity: 0.55 }), label: wordings[0] ?? '' },
          write: (plane, taken) =>
            drawSpanWords(plane, { ...row, y }, { from, to }, { wordings, font, color, isOptional: index > 0 }, taken),
        };
      }),
    );
  });
}

function stack(periods: readonly LanePeriod[]): readonly (readonly LanePeriod[])[] {
  const rowOf = stacker();
  const inOrder = periods.toSorted((a, b) => a.from - b.from);
  return [...group(inOrder, ({ from, until }) => rowOf(from, until)).values()];
}
