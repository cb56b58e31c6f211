/** The comparison that decided a moment, as a label at its process. Scenes and the timeline share it. */
import { type Box, boxAt, centreOf, clamp, distance, type Point, padded, type Size } from '../core/base/geometry.ts';
import type { ProcessId } from '../core/model/scenario.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { keyDecision } from '../story/moments/decision-telling.ts';
import type { Moment } from '../story/moments/moment.ts';
import { type NamedRun, withNames } from '../story/names.ts';
import { plainReason } from '../story/plain-reason.ts';
import { cheapestPlace } from './label-place.ts';
import { isFree, type Occupied } from './scene/elements/labels.ts';
import { circle, line, rect, type Shape, text } from './shapes.ts';
import { FONTS, textWidth } from './text.ts';
import { passesThrough } from './track.ts';

export interface Reason {
  readonly process: ProcessId;
  readonly words: string;
  readonly tone: keyof typeof PAINTS;
}

const PAINTS = {
  fault: { fill: 'fault', stroke: 'fault', ink: 'surface' },
  calm: { fill: 'surface', stroke: 'muted', ink: 'ink' },
  faded: { fill: 'surface', stroke: 'line', ink: 'muted' },
} as const;

/** In characters. A longer reason is left out, because a part of it would not be the reason. */
const LONGEST = 120;
/** Distances from the process, in ems. A place's cost is in ems of distance too. */
const USUAL_GAP = 0.5;
const GAPS = [USUAL_GAP, 0.2, 0.9, 1.4, 2, 2.8, 3.8, 5, 6.5];
const SHIFTS = [0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6, 0.8, -0.8, 1, -1];
const COSTS = { line: 0.8, smallerText: 1.5 };
const LINE_HEIGHT = 1.2;
/** Lines break nowhere, between statements, also before a comparison's sign, or even inside a call or a sum. */
const BREAKS = [/\n/, /(?<=,) (?![^(]*\))/, /(?<=,) (?![^(]*\))| (?=[<>=≠≤≥∥] )/, /(?<=,) | (?=[<>=≠≤≥∥+] \D)/];

/** Cached, since a decision needs a replay and a moment is drawn many times. */
const reasons = new WeakMap<Moment, RuleReason | undefined>();

type RuleReason = Reason & { readonly rule: string };

/** A formula helps only a reader who knows its expression: one who has rewritten the rule, or has it open. */
export function reasonAt(
  run: Simulation,
  moment: Moment,
  openRule?: string,
  named: NamedRun = run,
): Reason | undefined {
  const { rules } = run.scenario;
  if (rules === undefined && openRule === undefined) return undefined;
  if (!reasons.has(moment)) reasons.set(moment, findReason(run, moment));
  const reason = reasons.get(moment);
  if (reason === undefined || (reason.rule !== openRule && rules?.[reason.rule] === undefined)) return undefined;
  return { ...reason, words: withNames(named, reason.words) };
}

function findReason(run: Simulation, moment: Moment): RuleReason | undefined {
  const decision = keyDecision(run, moment);
  const words = decision && plainReason(decision, run.scenario.rules?.[decision.rule.id] !== undefined);
  if (!words || words.length > LONGEST) return undefined;
  const isFault = decision.result === false || decision.departs;
  return { rule: decision.rule.id, process: decision.process, words, tone: isFault ? 'fault' : 'calm' };
}

/** At the nearest free place around `anchor`, with a stem to it. Empty if there is none. Adds its box to `taken`. */
export function drawReason(
  { words, tone }: Reason,
  anchor: Box,
  fontSizes: readonly number[],
  taken: Occupied,
  costOfCovering: (box: Box) => number = () => 0,
): readonly Shape[] {
  const rings = fontSizes.flatMap((em, smaller) =>
    BREAKS.flatMap((pattern) => {
      const font = { ...FONTS.strong, size: em };
      const lines = words.split(pattern);
      const width = Math.max(...lines.map((one) => textWidth(one, font))) + 0.9 * em;
      const base = COSTS.line * lines.length + COSTS.smallerText * smaller + Math.max(0, width / em - 20) / 4;
      const size = { width, height: (LINE_HEIGHT * lines.length + 0.3) * em };
      return GAPS.map((gap) => ({ cost: base + Math.max(gap, USUAL_GAP), gap, size, font, lines }));
    }),
  );
  // A ring's places are computed only if it can still win.
  const bestIn = ({ size, font, gap }: (typeof rings)[number]) =>
    cheapestPlace(placesAround(anchor, size, font.size, gap, taken.frame), ({ box, stem }) => {
      const isCrossed = (other: Box) => passesThrough(stem, padded(other, -1));
      const fits = isFree(padded(box, 1), taken, 0) && !taken.cards.some(isCrossed) && !taken.labels.some(isCrossed);
      return fits ? costOfCovering(box) : Infinity;
    });
  const ring = cheapestPlace(rings, (one) => bestIn(one)?.cost ?? Infinity);
  const place = ring && bestIn(ring);
  if (!place) return [];
  const { font, lines } = ring;
  const { box, stem } = place;
  const { fill, stroke, ink } = PAINTS[tone];
  const { x, y } = centreOf(box);
  taken.labels.push(box);
  taken.arrows.push(stem);
  return [
    line(stem, { stroke }),
    circle(stem[0], 2.5, { fill: stroke }),
    rect(box, 5, { fill, stroke, strokeWidth: 1 }),
    ...lines.map((one, row) =>
      text(one, { x, y: y + (row - (lines.length - 1) / 2) * LINE_HEIGHT * font.size }, font, ink, 'middle'),
    ),
  ];
}

/** Below, above, right and left. */
export function placesAround(anchor: Box, size: Size, em: number, gap: number, frame: Box) {
  const { x, y } = centreOf(anchor);
  const inside = boxAt(centreOf(frame), {
    width: frame.width - size.width - 6,
    height: frame.height - size.height - 6,
  });
  const dx = (anchor.width + size.width) / 2 + gap * em;
  const dy = (anchor.height + size.height) / 2 + gap * em;
  return SHIFTS.flatMap((shift) =>
    [
      { x: x + shift * dx, y: y + dy },
      { x: x + shift * dx, y: y - dy },
      { x: x + dx, y: y + shift * dy },
      { x: x - dx, y: y + shift * dy },
    ].map((middle) => {
      const box = boxAt(nearestIn(inside, middle), size);
      const end = nearestIn(padded(box, -2), { x, y });
      const stem = [nearestIn(anchor, end), end] as const;
      return { box, stem, cost: Math.max(0, (distance(...stem) - 2) / em - gap) + Math.abs(shift) };
    }),
  );
}

function nearestIn({ x, y, width, height }: Box, point: Point): Point {
  return { x: clamp(point.x, x, x + width), y: clamp(point.y, y, y + height) };
}
