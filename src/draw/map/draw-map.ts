/** The picture of a fault map: a row of spans for each process or link, under the run's moments. */

import * as strings from '#strings/map.ts';
import { type Box, clamp, padded, type Size } from '../../core/base/geometry.ts';
import { joined, timeText } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { DIFFERENCES, isWorse } from '../../story/effects/difference.ts';
import { shareAt } from '../../story/map/map-plan.ts';
import { type FaultMap, isFinished } from '../../story/map/map-rows.ts';
import { timesKnownBy } from '../../story/map/places.ts';
import { SEVERITY_WORDS, tellSpan, wordingsOf } from '../../story/map/spans.ts';
import { type RowSpan, spansOfRow, targetName, tellExtent, tellMap, worstSpan } from '../../story/map/tell-map.ts';
import { withNames } from '../../story/names.ts';
import { type Drawing, layer } from '../drawing.ts';
import type { SentencePart } from '../sentence.ts';
import { rect, text } from '../shapes.ts';
import { FONTS, type Font, fitted, widestOf } from '../text.ts';
import { drawMapAxis } from './map-axis.ts';
import { drawPremise } from './map-premise.ts';
import { drawLegend, drawSpan, MARK_WIDTH, type Mark } from './map-spans.ts';
import { SEVERITY_STYLES } from './severity-styles.ts';

/** With many rows it is higher than was asked for. */
export interface MapPicture extends Drawing {
  /** Where the rows are. */
  readonly area: Box;
  readonly rows: readonly (readonly DrawnSpan[])[];
}

export interface DrawnSpan extends RowSpan {
  readonly box: Box;
  /** One for each sample, unless the span is shown as not tried. */
  readonly marks: readonly Mark[];
  /** For a screen reader. */
  readonly words: string;
}

const MARGIN = { x: 16, y: 6 };
const ROW = { least: 27, most: 84, gap: 3 };
/** Damage in a shorter span is drawn this wide all the same, px. */
const LEAST_DAMAGE = 3;
/** Below this width, names that would take a fifth of it stand above their rows, px. */
const NARROW = 520;

/** Below this height the rows get the room of the premise, and of most names above them, px. */
const LOW = 340;
/** Below this height the moments have only their numbers, px. */
const LOWEST = 260;

export function drawMap(run: Simulation, map: FaultMap, size: Size): MapPicture {
  if (map.rows.length === 0) return { ...size, layers: [], area: { x: 0, y: 0, ...size }, rows: [] };
  const { width } = size;
  const font: Font = { ...FONTS.label, size: width < NARROW ? 12 : width < 900 ? 13 : size.height < 480 ? 14 : 15 };
  const small: Font = { ...font, size: Math.min(font.size, 14) };
  const nameFont: Font = { ...FONTS.name, size: font.size + 1 };
  const names = map.targets.map((target) => targetName(run, target));
  const longest = widestOf(names, nameFont);
  const above = width < NARROW && longest > width / (size.height < LOW ? 3 : 5) ? nameFont.size + 5 : 0;
  const nameWidth = above > 0 ? width - 2 * MARGIN.x : Math.min(longest, width / 3);
  const x = MARGIN.x + (above > 0 ? 0 : nameWidth + 12);
  const across = { x, width: width - x - (width < NARROW ? MARGIN.x : 40) };
  const spans = map.rows.map((row) => spansOfRow(map, row));
  const severities = DIFFERENCES.flatMap(
    (severity) => spans.flat().find(({ shown }) => shown === severity)?.shown ?? [],
  ).toReversed();
  const legend = drawLegend(severities, tellExtent(run, map), width - 2 * MARGIN.x, small);
  const axis = drawMapAxis(run, map, across, {
    width,
    font: small,
    isLow: size.height < LOWEST,
  });
  const premise =
    width < NARROW || size.height < LOW
      ? { shapes: [], height: 0 }
      : drawPremise(run, map, width - 2 * MARGIN.x, small);
  const around = premise.height + axis.height + legend.height + 3 * MARGIN.y;
  const pitch = clamp((size.height - around) / spans.length, ROW.least + above, ROW.most + above);
  const needed = around + pitch * spans.length;
  const top = MARGIN.y + premise.height + Math.max(size.height - needed, 0) / 3;
  const area = { ...across, y: top + axis.height, height: pitch * spans.length };
  const rowBox = (index: number) => ({ ...across, y: area.y + index * pitch + above, height: pitch - above - ROW.gap });
  const rows = spans.map((row, index) => row.map((span) => placeSpan(run, map, span, rowBox(index))));
  const labels = names.map((name, index) => {
    const { y, height } = rowBox(index);
    const at = { x: MARGIN.x, y: above > 0 ? y - above / 2 : y + height / 2 };
    return text(fitted(name, nameFont, nameWidth), at, nameFont, 'ink');
  });
  const layers = [
    layer(premise.shapes, { x: MARGIN.x, y: MARGIN.y }),
    layer(axis.shapes, { y: top }),
    layer([...labels, ...drawSpans(run, map, rows.flat(), font)]),
    layer(legend.shapes, { x: MARGIN.x, y: area.y + area.height + MARGIN.y }),
  ];
  const words = joined(rows.flat().map((drawn) => drawn.words));
  return { width, height: Math.max(size.height, Math.round(needed)), layers, area, rows, words };
}

function placeSpan(run: Simulation, map: FaultMap, span: RowSpan, row: Box): DrawnSpan {
  const left = shareAt(map, span.from) * row.width;
  const whole = shareAt(map, span.to) * row.width - left;
  const width = Math.max(whole > 8 ? whole - 2 : whole, isWorse(span.severity) ? LEAST_DAMAGE : 0);
  const name = targetName(run, span.row.target);
  const tried = span.shown === 'unknown' ? [] : span.samples.map(timesKnownBy);
  const word = SEVERITY_WORDS[span.shown];
  const result = tried.length === 0 ? word : strings.whereTried(word, tried.length);
  const said = strings.spanIs(name, timeText(span.from), timeText(span.to), result);
  const box = { ...row, x: row.x + left + (whole - width) / 2, width };
  const marks = tried.map(({ from, to }): Mark => {
    const x = row.x + shareAt(map, from) * row.width;
    const wide = Math.max(row.x + shareAt(map, to) * row.width - x - 2, MARK_WIDTH);
    return { x: clamp(x, box.x, Math.max(box.x + width - wide, box.x)), width: wide };
  });
  return { ...span, box, marks, words: joined([said, withNames(run, tellSpan(span))]) };
}

/** Worse spans lie on top, and the one that the sentence names has a frame. */
function drawSpans(run: Simulation, map: FaultMap, spans: readonly DrawnSpan[], font: Font) {
  const worst = isFinished(map) ? worstSpan(run, map) : undefined;
  const framed = spans.filter(({ row, from }) => row === worst?.row && from === worst.from);
  return [
    ...spans
      .toSorted((a, b) => DIFFERENCES.indexOf(a.severity) - DIFFERENCES.indexOf(b.severity))
      .flatMap((drawn) =>
        drawSpan(
          drawn,
          wordingsOf(drawn).map((one) => withNames(run, one)),
          font,
        ),
      ),
    ...framed.map(({ box }) => rect(padded(box, 1), 6, { stroke: 'ink', strokeWidth: 2 })),
  ];
}

export function mapSentence(run: Simulation, map: FaultMap): readonly SentencePart[] {
  const { question, answer, severity, detail } = tellMap(run, map);
  return [
    { text: answer ? `${question} ` : question, color: undefined },
    { text: answer, color: SEVERITY_STYLES[severity].strong },
    { text: detail && ` ${detail}`, color: undefined },
  ].filter((part) => part.text !== '');
}
