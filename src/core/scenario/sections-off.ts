/** Which parts of an algorithm a scenario leaves switched off. */

import type { Scenario } from '../model/scenario.ts';
import { needText, type Section } from '../rules/listing.ts';
import type { RuleDefinition } from '../rules/rule.ts';
import type { ProtocolDefinition } from '../sim/protocol.ts';
import { unmetNeed } from './validate/option-fit.ts';

/** The setting that would switch the section on; undefined if it is on. */
export function sectionLacks({ needs }: Section, scenario: Scenario, protocol: ProtocolDefinition): string | undefined {
  if (needs === undefined || unmetNeed({ needs }, scenario, protocol) === undefined) return undefined;
  return needs.operations?.some((name) => scenario.workload.some(({ op }) => op === name))
    ? undefined
    : needText(needs);
}

export function ruleLacks(rule: RuleDefinition, scenario: Scenario, protocol: ProtocolDefinition): string | undefined {
  const section = protocol.listing?.find(({ lines }) => lines.includes(rule));
  return section && sectionLacks(section, scenario, protocol);
}
