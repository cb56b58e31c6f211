/**
 * The run that shows what `verify` has found, without the delays that it does not need. It is not shrunk as other failures
 * are: with fewer processes, or a timer that runs out where none was set, it would be no state of the search any more.
 */
import { present } from '../base/assert.ts';
import type { ProtocolDefinition } from '../sim/protocol.ts';
import type { Scenario } from '../sim/scenario.ts';
import type { Found } from './search.ts';
import { type Hit, hitIn, type Target } from './target.ts';

export function trimmed(shown: Scenario, protocol: ProtocolDefinition, claim: string): Found {
  const target: Target = { kind: 'claim', id: claim, title: claim };
  const first = present(hitIn(shown, protocol, target), 'violation in the run that shows it');
  let smallest = { scenario: shown, hit: first };
  for (const fault of shown.faults.filter(({ kind }) => kind === 'delay')) {
    const scenario = { ...smallest.scenario, faults: smallest.scenario.faults.filter((other) => other !== fault) };
    const hit = hitIn(scenario, protocol, target);
    if (hit !== undefined && isSame(hit, first)) smallest = { scenario, hit };
  }
  return smallest;
}

function isSame(one: Hit, other: Hit): boolean {
  return one.at === other.at && one.message === other.message;
}
