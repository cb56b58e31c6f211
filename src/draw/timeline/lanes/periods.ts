/** The periods that a protocol declares, as bars at their lanes. */

import type { Box } from '../../../core/base/geometry.ts';
import { roundedLength } from '../../../core/base/words.ts';
import type { LanePeriod } from '../../../core/sim/protocol/presentation.ts';
import { type NamedRun, withNames } from '../../../story/names.ts';
import { hueOf, soft, TONE_HUES } from '../../colors.ts';
import { labelled, rect, type Shape, text } from '../../shapes.ts';
import { textWidth } from '../../text.ts';
import { smallFont } from '../axes/rows.ts';
import { shown, xOf } from '../axes/scale.ts';
import { spansOutside } from './lane-spans.ts';
import type { RibbonInput } from './ribbons.ts';

export interface Periods {
  readonly all: readonly LanePeriod[];
  readonly named: NamedRun;
}

export interface Bar {
  readonly box: Box;
  readonly shape: Shape;
  readonly label: readonly Shape[];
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
    const edge = Math.max(row.edge, font.size / 2 + 1);
    // Down to the next lane, or to the end of the picture.
    const room = Math.min(row.height - 2 * edge, rows.height - row.y - edge);
    const below = Math.min(font.size + 6, Math.max(room, 1) / (levels.length - 1));
    const downs = spans.lanes[row.lane]?.outages.filter(({ kind }) => kind === 'down') ?? [];
    const whileUp = (period: LanePeriod) =>
      spansOutside({ from: Math.max(period.from, view.from), to: Math.min(period.until, end) }, downs).map((part) => ({
        ...part,
        period,
      }));
    return levels.flatMap((level, index) =>
      level.flatMap(whileUp).map(({ period, from, to }): Bar => {
        const x = Math.max(xOf(scale, from), 0);
        const height = index === 0 ? 2 * edge : below;
        const box = {
          x,
          y: index === 0 ? row.y - edge : row.y + edge + (index - 1) * below,
          width: xOf(scale, to) - x,
          height,
        };
        // The axis may not be to scale, so a period that is drawn whole says how long it was.
        const timed = (one: string) =>
          from > period.from || to < period.until || period.tone === 'neutral'
            ? [one]
            : [`${one} (${roundedLength(period.until - period.from)})`, one];
        const words = period.wordings
          .flatMap(timed)
          .map((one) => withNames(named, one))
          .find((one) => textWidth(one, font) + 10 <= box.width);
        const hue = period.epoch === undefined ? TONE_HUES[period.tone] : hueOf(period.epoch);
        const label =
          words && height > font.size ? [text(words, { x: x + 5, y: box.y + height / 2 }, font, 'ink')] : [];
        const ground = label.map((one) => rect(one.box, 0, { fill: soft(hue) }));
        return {
          box,
          shape: { ...rect(box, 3, { fill: soft(hue), stroke: hue, strokeWidth: 0.5 }), label: words ?? '' },
          label: labelled(words ?? '', [...ground, ...label]),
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
