/** Above a map: which run it is, and how that run ends without the new fault. */

import * as strings from '#strings/map.ts';
import { joined, timeText } from '../../core/base/words.ts';
import type { Fault } from '../../core/model/scenario.ts';
import { aimedAt, endOf } from '../../core/sim/engine/script.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { briefDepartures } from '../../story/departures.ts';
import { faultLabels } from '../../story/faults/fault-label.ts';
import type { MapPlan } from '../../story/map/map-plan.ts';
import { withNames } from '../../story/names.ts';
import { isAction } from '../../story/origin.ts';
import { linesBelow } from '../shapes.ts';
import { type Font, firstLines, wrapped } from '../text.ts';

const MAX_FAULTS_NAMED = 2;
const MAX_LINES = 2;
const GAP_BELOW = 10;

/** Its corner is the origin. */
export function drawPremise(run: Simulation, { ending }: MapPlan, width: number, font: Font) {
  const paragraphs = [tellSetting(run), ending && strings.withoutNewFault(withNames(run, ending))];
  const lines = paragraphs.flatMap((paragraph) => firstLines(wrapped(paragraph, font, width), MAX_LINES, font, width));
  const lineHeight = font.size + 4;
  const shapes = linesBelow(lines, { x: 0, y: 0 }, lineHeight, font, 'muted');
  return { shapes, height: lines.length * lineHeight + GAP_BELOW };
}

function tellSetting(run: Simulation): string {
  const { protocol, scenario } = run;
  const faults = scenario.faults.filter((fault) => !isAction(run, fault));
  const labelOf = faultLabels(protocol, scenario);
  const named = faults
    .slice(0, MAX_FAULTS_NAMED)
    .map((fault) => labelOf(fault) + timesOf(fault))
    .join('; ');
  return joined([
    strings.runOf(protocol.title),
    briefDepartures(run),
    faults.length > 0 && strings.hasFaults(named, Math.max(faults.length - MAX_FAULTS_NAMED, 0)),
  ]);
}

/** A fault on a message acts when that is sent, whatever its line says. */
function timesOf(fault: Fault): string {
  const end = endOf(fault);
  if (aimedAt(fault) !== undefined || (fault.at === 0 && end === undefined)) return '';
  return ` (${end === undefined ? strings.at(timeText(fault.at)) : strings.between(timeText(fault.at), timeText(end))})`;
}
