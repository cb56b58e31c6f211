/** Tells apart saved runs that were edited from the same gallery run. */
import { linesOf } from '../../../core/base/lines.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { originOf } from '../../../story/origin.ts';

/** More would not fit the card's tooltip. */
const MAX_LINES = 6;

/** The lines of the scenario that its gallery run lacks; empty for any other run. More time is no edit. */
export function editsOf(scenario: Scenario, protocol: ProtocolDefinition): string {
  const { original, isEdited } = originOf({ scenario, protocol });
  if (original === undefined || !isEdited) return '';
  const prepared = linesOf(printText({ ...original, duration: scenario.duration }, protocol));
  const added = linesOf(printText(scenario, protocol)).filter((line) => !prepared.includes(line));
  return [...added.slice(0, MAX_LINES), ...(added.length > MAX_LINES ? ['…'] : [])].join('; ');
}
