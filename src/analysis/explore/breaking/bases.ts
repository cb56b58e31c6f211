/** The scenarios from which the search for a breaking run starts. */

import type { Scenario } from '../../../core/model/scenario.ts';
import { rulesOf } from '../../../core/rules/listing.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { parseText } from '../../../core/scenario/text/text.ts';
import { isSameRule } from '../../../core/sim/changes/rule-changes.ts';
import { changedRuleIds, ruleLines } from '../../../core/sim/changes/rule-lines.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { isOfOneKind, smaller, withThreeClients } from '../aimed/setting.ts';
import { isAllowed } from '../space.ts';
import type { Target } from '../target.ts';

/** Every base has the user's changed rules, and no title or notes. */
export interface Bases {
  /** The user's run. */
  readonly own: Scenario;
  /** The stored counterexample for exactly this change, if the change is one of the mistakes that the page offers. */
  readonly exact: Scenario | undefined;
  /**
   * Scenarios to run unmodified, the most promising first: the stored counterexamples for the changed rules, the
   * gallery runs, the other stored counterexamples, and one run with other option values.
   */
  readonly staged: readonly Scenario[];
  readonly ofAimed: readonly Scenario[];
  readonly ofRounds: readonly Scenario[];
}

/** The first this many `staged` scenarios are tried before any random one. They are also included in `ofAimed`. */
export const PROMISING = 12;
/** The duration of a base without faults, µs. */
const PLAIN_DURATION = 2_000_000;

export function baseScenariosOf(given: Scenario, protocol: ProtocolDefinition, kept: readonly Scenario[]): Bases {
  const { rules = {} } = given;
  const own = { ...given, title: '', notes: '' };
  const gallery = protocol.gallery
    .map(({ text }) => parseText(text, () => protocol))
    .flatMap((read) => (read.ok ? withRuleLinesOf(given, { ...read.value, title: '', notes: '' }) : []));
  const ranked = gallery
    .toSorted((a, b) => costOf(a, protocol) - costOf(b, protocol))
    .map((one) => ({ ...one, flaws: [] }));
  const others = kept.flatMap((one) => withRuleLinesOf(given, one));
  const all = [
    ...counterexamplesFor(given, kept),
    ...ranked,
    ...others,
    ...withOtherChoices(ranked[0] ?? own, protocol),
  ];
  const staged = [...new Map(all.map((one) => [printText(one, protocol), one])).values()];
  const isExact = (one: Scenario) =>
    ruleLines(given).every(({ process }) => process === undefined) &&
    rulesOf(protocol).every((rule) => isSameRule(rule, one.rules?.[rule.id] ?? rule.is, rules[rule.id]));
  const usual = faultFreeBaseOf(gallery[0] ?? own, protocol);
  const late = withLateMessages(usual);
  // An initial state fits only its scenario's faults and requests. With others, even the original rules may fail.
  const promising = staged.slice(0, PROMISING).map((one) => ({ ...one, initial: {} }));
  return {
    own,
    exact: others[kept.findIndex(isExact)],
    staged,
    ofAimed: [late, faultFreeBaseOf(own, protocol), late, ...promising, late],
    ofRounds: [usual, withMinimalLimits(usual, protocol), faultFreeBaseOf(own, protocol)].map((one) =>
      withThreeClients(one, protocol),
    ),
  };
}

/**
 * Whether the search may return a run based on a different scenario. It may not if there is a goal or user code,
 * because those are written for one scenario.
 */
export function canUseOtherScenario({ rules, code, goal }: Scenario, targets: readonly Target[]): boolean {
  return (
    rules !== undefined && code === undefined && goal === undefined && targets.every(({ kind }) => kind === 'claim')
  );
}

/**
 * The stored counterexamples for the rules that `given` changes, with their `rule` lines replaced by those of `given`.
 */
export function counterexamplesFor(given: Scenario, kept: readonly Scenario[]): readonly Scenario[] {
  const ids = changedRuleIds(given);
  return kept.filter((one) => ids.some((id) => one.rules?.[id])).flatMap((one) => withRuleLinesOf(given, one));
}

/** `base` with the `rule` lines of `given`. Empty if one of those lines names a process that `base` does not have. */
function withRuleLinesOf(given: Scenario, base: Scenario): readonly Scenario[] {
  const everyone = [undefined, ...base.processes, ...base.clients];
  return ruleLines(given).every(({ process }) => everyone.includes(process))
    ? [{ ...base, rules: given.rules ?? {} }]
    : [];
}

/**
 * The sort key, lowest first: the size of the run, divided by 3 if it has a flaw, or 0 if that flaw is in a changed
 * rule.
 */
function costOf(scenario: Scenario, protocol: ProtocolDefinition): number {
  const { flaws, duration, processes } = scenario;
  const flawed = protocol.flaws.flatMap(({ id, changes = {} }) => (flaws.includes(id) ? Object.keys(changes) : []));
  return changedRuleIds(scenario).some((id) => flawed.includes(id))
    ? 0
    : (duration * processes.length) / (flaws.length > 0 ? 3 : 1);
}

function faultFreeBaseOf(scenario: Scenario, protocol: ProtocolDefinition): Scenario {
  const plain = { ...scenario, duration: PLAIN_DURATION, faults: [], flaws: [], initial: {} };
  return isOfOneKind(plain) ? smaller(plain, protocol) : plain;
}

/** Sets integer options such as the batch size to 1, because a short run reaches such a limit only if it is low. */
function withMinimalLimits(scenario: Scenario, protocol: ProtocolDefinition): Scenario {
  const least = protocol.options.flatMap((option) =>
    option.kind === 'integer' && option.min === 1 && option.ceiling === undefined ? [[option.id, 1]] : [],
  );
  return { ...scenario, options: { ...scenario.options, ...Object.fromEntries(least) } };
}

/** One variant for each value of each choice or boolean option, because some rules apply only with a certain value. */
function withOtherChoices(scenario: Scenario, protocol: ProtocolDefinition): readonly Scenario[] {
  return protocol.options
    .flatMap((option) => {
      const values = option.kind === 'choice' ? option.choices : option.kind === 'boolean' ? [!option.fallback] : [];
      return values.map((value) => ({ ...scenario, options: { ...scenario.options, [option.id]: value } }));
    })
    .filter((one) => isAllowed(one, protocol));
}

/** Multiplies the maximum delay by 20, so that replies can arrive after the request has timed out. */
function withLateMessages(scenario: Scenario): Scenario {
  const [fastest, slowest] = scenario.network.delay;
  return { ...scenario, network: { ...scenario.network, delay: [fastest, 20 * slowest] } };
}
