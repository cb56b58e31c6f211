/** A run's history for a file: its verdict, and the part of its lanes that the page would scroll to. */
import * as strings from '#strings/history.ts';
import { clamp } from '../../core/base/geometry.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { nameOf, withNames } from '../../story/names.ts';
import { type Drawing, layer } from '../drawing.ts';
import type { Run } from '../scene/content.ts';
import { drawSentence } from '../sentence.ts';
import { text } from '../shapes.ts';
import { FONTS } from '../text.ts';
import { quickCheck } from './checked-page.ts';
import { arrangeHistory, drawHistory, historyScale, OPERATION_WIDTH } from './draw-history.ts';
import { seconds } from './operation-words.ts';

const MARGIN = 12;
const NAME_FONT = { ...FONTS.strong, size: 13 };

export function* historyDrawer(run: Run, width: number): Pieces<(at: TrueTime) => Drawing> {
  const operations = (yield* run.trace.readOperations()).filter(({ args }) => args === undefined);
  const verdict = yield* quickCheck(operations);
  const history = arrangeHistory(operations, { verdict }, false);
  const says = operations.length === 0 ? strings.noOperations : withNames(run, verdict.message);
  const color = verdict.verdict === 'violated' ? 'fault' : undefined;
  const sentence = drawSentence([{ text: says, color }], { x: MARGIN, y: 0 }, width - 2 * MARGIN, FONTS.label);
  const top = Math.max(0, ...sentence.map(({ box }) => box.y + box.height)) + MARGIN;
  const names = history.clients.map((client, lane) =>
    text(nameOf(run, client), { x: MARGIN, y: top + (history.lines[lane] ?? 0) }, NAME_FONT, 'accent'),
  );
  const start = Math.max(0, ...names.map(({ box }) => box.width)) + 2 * MARGIN;
  const visible = width - start - MARGIN;
  const whole = Math.max(visible, operations.length * OPERATION_WIDTH);
  const x = historyScale(history, whole);
  const conflictAt = operations[history.conflict.at(-1) ?? -1]?.invoke ?? Infinity;
  return (cursor) => {
    const left = clamp(x(Math.min(cursor, conflictAt)) - (visible * 2) / 3, 0, whole - visible);
    const drawn = drawHistory(history, { x, left, width: visible, cursor, timeText: seconds });
    const shapes = [...drawn.ground, ...drawn.operations.flatMap((one) => one.shapes), ...drawn.pointers];
    const clip = { x: left, y: 0, width: visible, height: history.height };
    const lanes = layer(operations.length === 0 ? [] : shapes, { x: start - left, y: top, clip });
    return { words: says, width, height: top + history.height, layers: [layer([...sentence, ...names]), lanes] };
  };
}
