/** Folds: the stretches of a run whose messages are counted instead of drawn. */

import * as strings from '#strings/timeline-labels.ts';
import { type Box, overlaps, padded } from '../../../core/base/geometry.ts';
import { roundedLength } from '../../../core/base/words.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { Operation } from '../../../core/model/trace/trace-event.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { FONTS } from '../../text.ts';
import { extentOf, type Plane } from '../axes/plane.ts';
import { type Flight, firstFrom } from '../messages/endings.ts';

/** A shorter gap is not worth a fold: as a share of the chapter, or in events. Nor is one that hides next to nothing. */
const LEAST = { share: 0.08, events: 40, hidden: 8 } as const;
/** A narrower fold is not drawn, px. */
export const MIN_FOLD_WIDTH = 24;

export function foldTest(trace: Trace, span: TimeSpan): (gap: TimeSpan) => boolean {
  return ({ from, to }) => {
    const hidden = firstFrom(trace, to) - trace.countAt(from);
    return (
      hidden >= LEAST.hidden &&
      (to - from >= LEAST.share * (span.to - span.from) ||
        hidden >= Math.max(LEAST.events, LEAST.share * (trace.countAt(span.to) - trace.countAt(span.from))))
    );
  };
}

/** Its length, and the operations that succeed in it, or else its messages or events. */
export function foldWords(trace: Trace, { from, to }: TimeSpan): readonly string[] {
  const first = trace.countAt(from);
  const end = Math.max(firstFrom(trace, to), first);
  if (trace.timeless) return [strings.events(end - first)];
  const done = trace
    .calls(first, end)
    .filter((id) => trace.kind(id) === 'respond' && (trace.extra(id) as Pick<Operation, 'status'>).status === 'ok')
    .map((id) => trace.asked(trace.subject(id)));
  const areAll = (kind: string) => done.every(({ op }) => op === kind);
  const sent = trace.count('send', first, end);
  const operations = areAll('write') ? strings.writes : areAll('read') ? strings.reads : strings.operations;
  return [
    roundedLength(to - from),
    done.length > 0 ? operations(done.length) : sent > 0 ? strings.messages(sent) : strings.events(end - first),
  ];
}

export function drawFolds(plane: Plane, folds: readonly TimeSpan[]): readonly Shape[] {
  const { trace, rows, scale, reached } = plane;
  const font = { ...FONTS.label, size: Math.min(rows.wordSize, 13) };
  const top = rows.height - rows.foot;
  const written: Box[] = [];
  const columns = folds
    .map((fold) => ({ fold, ...extentOf(plane, fold) }))
    .filter(({ fold, width }) => width >= MIN_FOLD_WIDTH && fold.to <= reached);
  const words = columns
    .toSorted((a, b) => b.width - a.width)
    .flatMap(({ fold, x, width }) => {
      const [length = '', holds = ''] = foldWords(trace, fold);
      const wrappings = [
        [holds ? `${length}, ${holds}` : length],
        ...(rows.foot > 2 * font.size ? [[length, holds]] : []),
        [length],
      ];
      const lines = wrappings
        .map((wrapping) =>
          wrapping.map((line, index) =>
            text(
              line,
              { x: x + width / 2, y: top + (rows.foot * (index + 0.5)) / wrapping.length - index * 2 },
              font,
              'muted',
              'middle',
            ),
          ),
        )
        .find((wrapping) =>
          wrapping.every(
            ({ box }) =>
              box.width <= width + (wrapping.length - 1) * 3 * font.size + 12 &&
              box.x >= 0 &&
              box.x + box.width <= scale.width &&
              !written.some((one) => overlaps(one, box)),
          ),
        );
      written.push(...(lines ?? []).map(({ box }) => padded(box, 4)));
      return lines ?? [];
    });
  const shade = ({ x, width }: Pick<Box, 'x' | 'width'>) =>
    rect({ x: x + 3, y: rows.head + 1, width: width - 6, height: rows.height - rows.head - 1 }, 6, {
      fill: 'sunken',
      opacity: 0.4,
    });
  return [...columns.map(shade), ...words];
}

/** Says what the picture leaves out. */
export function scaleNote(
  trace: Trace,
  drawn: { readonly span: TimeSpan; readonly flights: readonly Flight[] } | undefined,
): string {
  const sent = drawn ? trace.count('send', firstFrom(trace, drawn.span.from), trace.countAt(drawn.span.to)) : 0;
  const count = new Set(drawn?.flights.map(({ send }) => send)).size;
  return count < sent ? strings.foldedNote(count, sent) : strings.notToScale;
}
