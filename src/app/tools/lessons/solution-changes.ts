/** Says what a task's solution changes in the step's run, one change to a line. */
import * as strings from '#strings/lessons.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { printSettings } from '../../../core/scenario/text/print.ts';
import { resolveOptions } from '../../../core/sim/engine/resolve-options.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { withUnresolvedLines } from '../../../core/sim/staging/written.ts';
import { announceFault, faultLabels } from '../../../story/faults/fault-label.ts';
import { optionText } from '../../../story/option-text.ts';

export function solutionChanges(before: Scenario, after: Scenario, protocol: ProtocolDefinition): readonly string[] {
  const oldValues = resolveOptions(protocol, before);
  const values = resolveOptions(protocol, after);
  const options = protocol.options
    .filter(({ id }) => !isSame(oldValues[id], values[id]))
    .map((one) =>
      strings.optionChanged(one.title, optionText(one, values[one.id]), optionText(one, oldValues[one.id])),
    );
  const oldParts = partsOf(withUnresolvedLines(before), protocol);
  const parts = partsOf(withUnresolvedLines(after), protocol);
  return [
    ...options,
    ...oldParts.filter((part) => !parts.includes(part)).map((part) => strings.partRemoved(part)),
    ...parts.filter((part) => !oldParts.includes(part)).map((part) => strings.partAdded(part)),
    ...(before.code?.text === after.code?.text ? [] : [strings.codeChanged]),
  ];
}

/** Faults and flaws in words, and the other settings as lines of scenario text. */
function partsOf(scenario: Scenario, protocol: ProtocolDefinition): readonly string[] {
  const rest = { ...scenario, title: '', notes: '', options: {}, faults: [], flaws: [] };
  return [
    ...scenario.faults.map((fault) => announceFault(fault, faultLabels(protocol, scenario))),
    ...protocol.flaws.filter(({ id }) => scenario.flaws.includes(id)).map(({ title }) => strings.theBug(title)),
    ...printSettings(rest, protocol).split('\n'),
  ];
}
