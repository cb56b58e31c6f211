/** The comparison that decided a moment, as a label at its process. Scenes and the timeline share it. */

import { type Box, padded } from '../core/base/geometry.ts';
import { memoize } from '../core/base/memoize.ts';
import type { ProcessId } from '../core/model/scenario.ts';
import { linesFor } from '../core/sim/changes/rule-lines.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { keyDecision } from '../story/moments/decision-telling.ts';
import type { Moment } from '../story/moments/moment.ts';
import { type NamedRun, withNames } from '../story/names.ts';
import { plainReason } from '../story/plain-reason.ts';
import { type Callout, calloutSize, drawCallout, USUAL_GAP } from './callout.ts';
import { isFree, type Occupied } from './scene/elements/labels.ts';
import type { Shape } from './shapes.ts';
import { FONTS } from './text.ts';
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
/** Distances from the process, in ems. */
const GAPS = [USUAL_GAP, 0.2, 0.9, 1.4, 2, 2.8, 3.8, 5, 6.5];

/** In ems of distance: of each line, and of the smaller font. */
const COSTS = { line: 0.8, smallerText: 1.5 };

/** Lines break nowhere, between statements, also before a comparison's sign, or even inside a call or a sum. */
const BREAKS = [/\n/, /(?<=,) (?![^(]*\))/, /(?<=,) (?![^(]*\))| (?=[<>=≠≤≥∥] )/, /(?<=,) | (?=[<>=≠≤≥∥+] \D)/];

/** Cached, since a decision needs a replay and a moment is drawn many times. */
const reasonOf = memoize(findReason, (_, moment) => [moment]);

type RuleReason = Reason & { readonly rule: string };

/** A formula helps only a reader who knows its expression: one who has rewritten the rule, or has it open. */
export function reasonAt(
  run: Simulation,
  moment: Moment,
  openRule?: string,
  named: NamedRun = run,
): Reason | undefined {
  if (run.scenario.rules === undefined && openRule === undefined) return undefined;
  const reason = reasonOf(run, moment);
  if (reason === undefined || (reason.rule !== openRule && !(reason.rule in linesFor(run.scenario, reason.process))))
    return undefined;
  return { ...reason, words: withNames(named, reason.words) };
}

function findReason(run: Simulation, moment: Moment): RuleReason | undefined {
  const decision = keyDecision(run, moment);
  const words = decision && plainReason(decision, decision.rule.id in linesFor(run.scenario, decision.process));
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
  const wordings = fontSizes.flatMap((size, smaller) =>
    BREAKS.map((pattern) => {
      const font = { ...FONTS.strong, size };
      const lines = words.split(pattern);
      const tooWide = Math.max(0, calloutSize(lines, font).width / size - 20) / 4;
      return { lines, font, cost: COSTS.line * lines.length + COSTS.smallerText * smaller + tooWide };
    }),
  );
  const penalty: Callout['penalty'] = ({ box, stem }) => {
    const isCrossed = (other: Box) => passesThrough(stem, padded(other, -1));
    const fits = isFree(padded(box, 1), taken, 0) && !taken.cards.some(isCrossed) && !taken.labels.some(isCrossed);
    return fits ? costOfCovering(box) : Infinity;
  };
  return drawCallout({ wordings, gaps: GAPS, paint: PAINTS[tone], penalty }, anchor, taken);
}
