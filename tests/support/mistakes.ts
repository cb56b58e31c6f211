/** A protocol's offered mistakes, and what their kept runs show. */
import { failureOf, isSure, RANK, runOf } from '../../src/analysis/explore/breaking/blame.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { rulesOf } from '../../src/core/rules/listing.ts';
import { isSameRule, offeredTexts, withOriginalRules } from '../../src/core/sim/changes/rule-changes.ts';
import { advance, runToEnd, type Simulation } from '../../src/core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../src/core/sim/protocol.ts';
import { loadMistakeRuns } from '../../src/protocols/mistake-runs.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';

/** A kept run is judged while the user waits. */
const MAX_EVENTS = 10_000;

export async function offeredMistakes(protocol: ProtocolDefinition) {
  const runs = await loadMistakeRuns(protocol);
  return rulesOf(protocol).flatMap((rule) =>
    offeredTexts(rule, protocol).map((text) => ({
      line: `rule ${rule.id} ${JSON.stringify(text)}`,
      rules: { [rule.id]: text },
      kept: runs.find(({ rules }) => isSameRule(rule, text, rules?.[rule.id])),
    })),
  );
}

/** Why this scenario does not show its mistake; undefined if it does. */
export function objectionTo(scenario: Scenario | undefined, protocol: ProtocolDefinition) {
  if (scenario === undefined) return 'it has no run';
  const run = runOf(scenario, protocol);
  const failure = failureOf(run, RANK.none);
  if (failure === undefined) return 'it does no worse than the original';
  if (failure.hit.target.kind !== 'claim' && !isSure(failure)) return 'it does worse only by luck';
  if (failure.hit.simulation.trace.length > MAX_EVENTS) return 'its run is too long';
  const { result, text } = outcomeOf(runToEnd(withOriginalRules(scenario, protocol), protocol)) ?? {};
  if (result === 'broken') return `the original fails too: ${text}`;
  const shown = outcomeOf(advance(run, scenario.duration))?.result;
  return shown === (failure.rank === RANK.cost ? 'allowed' : 'broken') ? undefined : `its outcome is ${shown}`;
}

/** The claims that break in no gallery run and no kept run. */
export async function unbrokenClaims(protocol: ProtocolDefinition, galleryRuns: readonly Simulation[]) {
  const unbroken = new Set(protocol.monitors.map(({ id }) => id));
  const kept = (await loadMistakeRuns(protocol)).values().map((one) => runToEnd(one, protocol));
  for (const runs of [galleryRuns, kept])
    for (const { verdicts } of runs) {
      for (const { claim, holds } of verdicts) if (holds === false) unbroken.delete(claim);
      if (unbroken.size === 0) return [];
    }
  return [...unbroken];
}
