/** In place of a band: two vectors counter by counter, each counter in the colour of the vector that is ahead. */

import * as strings from '#strings/timeline-labels.ts';
import { boxAt } from '../../../core/base/geometry.ts';
import { readClock, stampOf } from '../../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import { nameOf } from '../../../story/names.ts';
import { type Hue, soft } from '../../colors.ts';
import { labelled, rect, type Shape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth } from '../../text.ts';
import { smallFont } from '../axes/rows.ts';
import { PAD } from '../axes/scale.ts';
import type { AnnotationInput } from '../labels/annotation-input.ts';
import { notesOf } from '../moment/spotlight.ts';
import { stampFont } from './stamps.ts';

/** The lines of a comparison as a table. */
export const TABLE_LINES = 3;

interface Compared {
  readonly hue: Hue;
  readonly value: readonly number[];
}

/** Two events in the order in which they were selected, or else in that of the sentence. Empty if there are no two. */
export function comparedStamps(
  trace: Trace,
  selected: readonly EventId[],
  moment: Moment | undefined,
): readonly EventId[] {
  const noted = moment ? notesOf(trace, moment).map(({ event }) => event) : [];
  const events = selected.length > 0 ? selected : [...noted.slice(1).slice(-1), ...noted.slice(0, 1)];
  const stamps = events.flatMap((event) => stampOf(trace, event) ?? []);
  return stamps.length === 2 ? stamps : [];
}

export function drawComparison(input: AnnotationInput, hues: ReadonlyMap<EventId, Hue>): readonly Shape[] {
  const { trace, rows, scale } = input;
  const [first, second] = comparedStamps(trace, input.selected, input.spotlight?.moment).map(
    (event): Compared => ({
      hue: hues.get(event) ?? 'accent',
      value: [readClock(trace, event, 'vector', true)?.value ?? []].flat(),
    }),
  );
  if (first === undefined || second === undefined) return [];
  const isTable = rows.head > TABLE_LINES * rows.wordSize;
  const font = smallFont(rows, FONTS.strong);
  const heading = text(
    isTable ? strings.largerCounters : strings.counters,
    { x: PAD, y: rows.head * (isTable ? 0.65 : 0.5) },
    smallFont(rows),
    'muted',
  );
  const left = heading.box.width + 2 * PAD;
  const width = Math.min((scale.width - left) / first.value.length, (isTable ? 3.4 : 7) * font.size);
  const columns = first.value.map((count, lane) => {
    const other = second.value[lane] ?? 0;
    const name =
      nameOf(input.named, trace.lanes[lane] ?? '')
        .split(' ')
        .at(-1) ?? '';
    const words = `${count} ${count === other ? '=' : count > other ? '>' : '<'} ${other}`;
    const ahead = count === other ? undefined : count > other ? first : second;
    return { name, ahead, x: left + (lane + 0.5) * width, wordings: [`${name}: ${words}`, words] };
  });
  if (isTable) {
    const height = (rows.head - 4) / TABLE_LINES;
    const cells = columns.flatMap(({ name, ahead, x }, lane) => [
      text(fitted(name, font, width - 2), { x, y: height / 2 }, font, 'muted', 'middle'),
      ...[first, second].flatMap((one, row) => {
        const centre = { x, y: (row + 1.5) * height };
        return [
          rect(boxAt(centre, { width: width - 3, height: height - 3 }), 4, {
            fill: one === ahead ? one.hue : soft(one.hue),
          }),
          text(String(one.value[lane]), centre, stampFont(font.size), one === ahead ? 'surface' : one.hue, 'middle'),
        ];
      }),
    ]);
    return labelled(strings.counters, [heading, ...cells]);
  }
  const fitting = [0, 1].find((index) =>
    columns.every(({ wordings }) => textWidth(wordings[index] ?? '', font) < width - 8),
  );
  if (fitting === undefined) return [];
  return labelled(strings.counters, [
    heading,
    ...columns.map(({ ahead, x, wordings }) =>
      text(wordings[fitting] ?? '', { x, y: rows.head / 2 }, font, ahead?.hue ?? 'epoch-0', 'middle'),
    ),
  ]);
}
