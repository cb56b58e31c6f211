/** Edits of rules. */
import type { ProcessId } from '../core/model/scenario.ts';
import { changesIn, withRules } from '../core/sim/changes/rule-changes.ts';
import { lineKey } from '../core/sim/changes/rule-lines.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import type { Edit } from './edits.ts';

/**
 * Sets a rule's expression to `text`, which must be valid. A change for all processes removes any flaw that changes the
 * same rule. That flaw's changes to other rules are kept as rule lines.
 */
export function setRule(protocol: ProtocolDefinition, id: string, text: string, process?: ProcessId): Edit {
  return (scenario) => {
    if (process !== undefined)
      return withRules(scenario, protocol, { ...scenario.rules, [lineKey(id, process)]: text });
    const replaced = protocol.flaws.filter(
      (flaw) => scenario.flaws.includes(flaw.id) && flaw.changes?.[id] !== undefined,
    );
    const flaws = scenario.flaws.filter((one) => !replaced.some((flaw) => flaw.id === one));
    return withRules({ ...scenario, flaws }, protocol, {
      ...scenario.rules,
      ...changesIn(scenario, protocol),
      [id]: text,
    });
  };
}
