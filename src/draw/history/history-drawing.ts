/** A run's history for a file: the latest operations, evenly spaced, between the faults and the verdict. */

import * as strings from '#strings/history.ts';
import { clamp } from '../../core/base/geometry.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { HistoryOperation } from '../../core/check/recorded-history.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { isLasting } from '../../story/faults/fault-kinds.ts';
import { faultLabels } from '../../story/faults/fault-label.ts';
import { nameOf, withNames } from '../../story/names.ts';
import { type Drawing, layer } from '../drawing.ts';
import type { Run } from '../scene/input/content.ts';
import { drawSentence } from '../sentence.ts';
import { rect, type Shape, text } from '../shapes.ts';
import { FONTS, fitted, textWidth } from '../text.ts';
import { type Clip, clipsOf, rowCount } from '../timeline/faults/fault-clips.ts';
import { quickCheck } from './checked-page.ts';
import { arrangeHistory, drawHistory, historyScale } from './draw-history.ts';
import { seconds } from './operation-words.ts';

const MARGIN = 12;
const NAME_FONT = { ...FONTS.strong, size: 13 };
/** The least room between two calls or answers, which holds `write 14`, px. */
const STEP = 66;
const LONG_WAIT = 1_000_000;
const FAULT_ROW = 24;
/** Lanes are this much farther apart than on the page. */
const SPREAD = 1.35;

export function* historyDrawer(run: Run, width: number): Pieces<(at: TrueTime) => Drawing> {
  const { faults, duration } = run.scenario;
  const operations = (yield* run.trace.readOperations()).filter(({ args }) => args === undefined);
  const verdict = yield* quickCheck(operations, run.protocol.earlierWrites?.(run.scenario));
  const arranged = arrangeHistory(operations, { verdict }, true);
  const history = {
    ...arranged,
    ticks: new Map(),
    words: (one: HistoryOperation) => arranged.words(one) + longWait(one),
    lines: arranged.lines.map((y) => y * SPREAD),
    height: arranged.height * SPREAD - MARGIN,
  };
  const clips = clipsOf(faults.filter(isLasting), duration);
  const top = rowCount(clips) * FAULT_ROW + MARGIN / 2;
  const says = operations.length === 0 ? strings.noOperations : withNames(run, verdict.message);
  const corner = { x: MARGIN, y: top + history.height + MARGIN };
  const below = drawSentence(
    [{ text: `${says} ${strings.boxesAreOperations}`, color: undefined }],
    corner,
    width - 2 * MARGIN,
    { ...FONTS.label, size: 12 },
  );
  const height = Math.max(...below.map(({ box }) => box.y + box.height)) + MARGIN;
  const names = history.clients.map((client, lane) =>
    text(nameOf(run, client), { x: MARGIN, y: top + (history.lines[lane] ?? 0) }, NAME_FONT, 'accent'),
  );
  const start = Math.max(0, ...names.map(({ box }) => box.width)) + 2 * MARGIN;
  const visible = width - start - MARGIN;
  const whole = Math.max(visible, history.moments.length * STEP);
  const x = historyScale(history, whole);
  const conflictAt = operations[history.conflict.at(-1) ?? -1]?.return;
  return (cursor) => {
    const shownAt = cursor < duration ? cursor : (conflictAt ?? cursor);
    const left = clamp(x(shownAt) + MARGIN - visible, 0, whole - visible);
    const drawn = drawHistory(history, { x, left, width: visible, cursor, timeText: seconds });
    const shapes = [...drawn.ground, ...drawn.operations.flatMap((one) => one.shapes), ...drawn.pointers];
    const clip = { x: left, y: 0, width: visible, height: history.height };
    const lanes = layer(operations.length === 0 ? [] : shapes, { x: start - left, y: top, clip });
    const bands = clips.flatMap((one) => drawFault(run, one, (at) => start + clamp(x(at) - left, 0, visible)));
    return { words: says, width, height, layers: [layer([...below, ...names, ...bands]), lanes] };
  };
}

/** Even spacing hides how long an operation took. */
function longWait({ invoke, return: end }: HistoryOperation): string {
  return end !== null && end - invoke >= LONG_WAIT ? ` (${seconds(end - invoke)})` : '';
}

function drawFault(
  { protocol, scenario }: Run,
  { fault, from, to, row }: Clip,
  xOf: (at: TrueTime) => number,
): readonly Shape[] {
  const box = { x: xOf(from), y: row * FAULT_ROW, width: xOf(to) - xOf(from), height: FAULT_ROW - 3 };
  if (box.width === 0) return [];
  const room = xOf(scenario.duration) - xOf(0);
  const words = fitted(faultLabels(protocol, scenario)(fault), NAME_FONT, room);
  const x = Math.min(box.x + 5, xOf(scenario.duration) - textWidth(words, NAME_FONT));
  return [rect(box, 3, { fill: 'fault-soft' }), text(words, { x, y: box.y + box.height / 2 }, NAME_FONT, 'fault')];
}
