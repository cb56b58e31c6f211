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

/** All have the changed rules, and no title or notes. */
export interface Bases {
  /** The user's run. */
  readonly own: Scenario;
  /** The run that is kept for just this change, if it is an offered mistake. */
  readonly exact: Scenario | undefined;
  /** To be run as they are, the most promising first: the kept runs of these rules, the gallery's, and other kept runs. */
  readonly staged: readonly Scenario[];
  readonly ofAimed: readonly Scenario[];
  readonly ofRounds: readonly Scenario[];
}

/** This many of the staged runs are tried before any random one, and are bases of aimed tries. */
export const PROMISING = 12;
/** The duration of a base without faults, µs. */
const PLAIN_DURATION = 2_000_000;

export function basesOf(given: Scenario, protocol: ProtocolDefinition, kept: readonly Scenario[]): Bases {
  const { rules = {} } = given;
  const own = { ...given, title: '', notes: '' };
  const gallery = protocol.gallery
    .map(({ text }) => parseText(text, () => protocol))
    .flatMap((read) => (read.ok ? withLinesOf(given, { ...read.value, title: '', notes: '' }) : []));
  const ranked = gallery
    .toSorted((a, b) => costOf(a, protocol) - costOf(b, protocol))
    .map((one) => ({ ...one, flaws: [] }));
  const others = kept.flatMap((one) => withLinesOf(given, one));
  const all = [...keptFor(given, kept), ...ranked, ...others, ...withOtherChoices(ranked[0] ?? own, protocol)];
  const staged = [...new Map(all.map((one) => [printText(one, protocol), one])).values()];
  const isExact = (one: Scenario) =>
    ruleLines(given).every(({ process }) => process === undefined) &&
    rulesOf(protocol).every((rule) => isSameRule(rule, one.rules?.[rule.id] ?? rule.is, rules[rule.id]));
  const usual = plainOf(gallery[0] ?? own, protocol);
  const late = withLateMessages(usual);
  // An initial state is made for its own faults and requests. With others, even the original rules may fail from it.
  const promising = staged.slice(0, PROMISING).map((one) => ({ ...one, initial: {} }));
  return {
    own,
    exact: others[kept.findIndex(isExact)],
    staged,
    ofAimed: [late, plainOf(own, protocol), late, ...promising, late],
    ofRounds: [usual, withLeastOptions(usual, protocol), plainOf(own, protocol)].map((one) =>
      withThreeClients(one, protocol),
    ),
  };
}

/** Whether a run in another setting may answer a search. Goals and code are written for their own scenario. */
export function isAboutChange({ rules, code, goal }: Scenario, targets: readonly Target[]): boolean {
  return (
    rules !== undefined && code === undefined && goal === undefined && targets.every(({ kind }) => kind === 'claim')
  );
}

/** The runs that are kept for mistakes in the scenario's changed rules, with its lines in place of theirs. */
export function keptFor(given: Scenario, kept: readonly Scenario[]): readonly Scenario[] {
  const ids = changedRuleIds(given);
  return kept.filter((one) => ids.some((id) => one.rules?.[id])).flatMap((one) => withLinesOf(given, one));
}

/** The base with the given `rule` lines. Empty if it lacks a process that has a line of its own. */
function withLinesOf(given: Scenario, base: Scenario): readonly Scenario[] {
  const everyone = [undefined, ...base.processes, ...base.clients];
  return ruleLines(given).every(({ process }) => everyone.includes(process))
    ? [{ ...base, rules: given.rules ?? {} }]
    : [];
}

/** Low for a small run, lower for one that exposes a flaw, and lowest if that flaw is in a changed rule. */
function costOf(scenario: Scenario, protocol: ProtocolDefinition): number {
  const { flaws, duration, processes } = scenario;
  const flawed = protocol.flaws.flatMap(({ id, changes = {} }) => (flaws.includes(id) ? Object.keys(changes) : []));
  return changedRuleIds(scenario).some((id) => flawed.includes(id))
    ? 0
    : (duration * processes.length) / (flaws.length > 0 ? 3 : 1);
}

function plainOf(scenario: Scenario, protocol: ProtocolDefinition): Scenario {
  const plain = { ...scenario, duration: PLAIN_DURATION, faults: [], flaws: [], initial: {} };
  return isOfOneKind(plain) ? smaller(plain, protocol) : plain;
}

/** Limits such as the size of a batch are met only when they are low. */
function withLeastOptions(scenario: Scenario, protocol: ProtocolDefinition): Scenario {
  const least = protocol.options.flatMap((option) =>
    option.kind === 'integer' && option.min === 1 && option.ceiling === undefined ? [[option.id, 1]] : [],
  );
  return { ...scenario, options: { ...scenario.options, ...Object.fromEntries(least) } };
}

/** Some rules apply only under an option. */
function withOtherChoices(scenario: Scenario, protocol: ProtocolDefinition): readonly Scenario[] {
  return protocol.options
    .flatMap((option) => {
      const values = option.kind === 'choice' ? option.choices : option.kind === 'boolean' ? [!option.fallback] : [];
      return values.map((value) => ({ ...scenario, options: { ...scenario.options, [option.id]: value } }));
    })
    .filter((one) => isAllowed(one, protocol));
}

/** Answers then arrive after their sender has timed out. */
function withLateMessages(scenario: Scenario): Scenario {
  const [fastest, slowest] = scenario.network.delay;
  return { ...scenario, network: { ...scenario.network, delay: [fastest, 20 * slowest] } };
}
