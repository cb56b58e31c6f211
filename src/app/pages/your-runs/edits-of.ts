/** Tells apart saved runs that were edited from the same gallery run. */
import { linesOf } from '../../../core/base/lines.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { originOf } from '../../../story/origin.ts';

/** More would not fit the card's tooltip. */
const MAX_LINES = 6;

/**
 * The lines that were added to the gallery run or, if there are none, the deleted lines. Empty unless the scenario is
 * an edited gallery run. Changes to the title and the duration are ignored.
 */
export function editsOf(scenario: Scenario, protocol: ProtocolDefinition): string {
  const { original, isEdited } = originOf({ scenario, protocol });
  if (original === undefined || !isEdited) return '';
  const linesIn = (one: Scenario) =>
    linesOf(printText({ ...one, duration: scenario.duration }, protocol)).filter(
      (line) => !/^(?:title|origin) /.test(line),
    );
  const [prepared, own] = [linesIn(original), linesIn(scenario)];
  const added = own.filter((line) => !prepared.includes(line));
  const deleted = prepared
    .filter((line) => !own.includes(line) && !line.startsWith('notes '))
    .map((line) => `− ${line}`);
  const edits = added.length > 0 ? added : deleted;
  return [...edits.slice(0, MAX_LINES), ...(edits.length > MAX_LINES ? ['…'] : [])].join('; ');
}
