/** The cards that show a goal's text. */

import * as strings from '#strings/goal.ts';
import { own } from '../../../core/base/own.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { firstSnapshot, type GoalNames, visibleFields } from '../../../core/sim/goal/names.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { type Card, type CardField, isLog, withoutTwins } from './card.ts';
import { conditionsOn } from './goal-text.ts';
import { peersOf, type Samples, valuesOf } from './samples.ts';

export interface GoalSetting {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly names: GoalNames;
  readonly samples: Samples;
}

export function goalCards(goal: string, { scenario, protocol, names, samples }: GoalSetting): readonly Card[] {
  return [...names.fields].map(([id, fields]) => {
    const first = { ...names.starts.get(id), ...visibleFields(protocol, firstSnapshot(scenario, protocol, id), true) };
    const peers = peersOf(id, scenario, protocol);
    const fieldOf = (name: string): CardField => {
      const conditions = conditionsOn(goal, `${id}.${name}`);
      const text = conditions.join(', ');
      const suggestions = valuesOf(samples, peers, name).map((value) => value.replaceAll('"', ''));
      const field = { name, text, placeholder: strings.any, suggestions };
      if (conditions.length > 1) return { ...field, kind: 'fixed' };
      if (name === 'role' && names.roles !== undefined)
        return { ...field, kind: 'role', suggestions: protocol.rolesOf?.(id) ?? names.roles };
      if (!isLog(own(first, name), suggestions)) return { ...field, kind: 'value' };
      return { ...field, kind: /^(?:\[[\d,\s]*\])?$/.test(text) ? 'log' : 'fixed' };
    };
    return {
      id,
      fields: withoutTwins(fields.filter((name) => /^[\p{L}_][\p{L}\d_]*$/u.test(name)).map(fieldOf), protocol),
    };
  });
}
