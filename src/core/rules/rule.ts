/** Rules whose text is their code: a machine calls one where its condition would stand (docs/dev/rules.md). */

import { assert, present } from '../base/assert.ts';
import { isSame } from '../base/is-same.ts';
import { memoize } from '../base/memoize.ts';
import { type Compiled, compile } from '../language/compile.ts';
import type { Value, Values } from '../language/expression.ts';
import { type RuleExpression, readRule, type Signature } from './read-rule.ts';

/** The expressions that replace those of the protocol, by rule id. */
export type RuleChanges = Readonly<Record<string, string>>;

export type Facts = Readonly<Record<string, Value>>;

interface RuleSpec extends Pick<Signature, 'choices'> {
  /** The rule as a sentence. */
  readonly says: string;
  /** Paper and section. */
  readonly source: string;
  /** The expression. */
  readonly is: string;
}

/** What the page offers at a rule. The listing declares it, so that it does not stand in the machine. */
export interface Offers {
  /** The expression that leaves the rule out, if one does. */
  readonly leftOut?: string;
  /** Usual mistakes, from title to expression. A flaw that changes only this rule is offered too. */
  readonly mistakes?: Readonly<Record<string, string>>;
  /** The guards of the statechart that call it. */
  readonly guards?: readonly string[];
}

export interface RuleDefinition extends RuleSpec, Offers, Signature {
  readonly id: string;
}

export interface Rule<Read = Facts, Result = Value> {
  readonly definition: RuleDefinition;
  /** A phantom field, used only for type inference. */
  readonly use?: RuleUse<Read, Result>;
}

/** One use of a rule. */
export interface RuleUse<Given = Facts, Result = Value> {
  readonly rule: RuleDefinition;
  /** The text that a line or a flaw has put in place of the original. */
  readonly change?: string | undefined;
  /** The expression that was in force. */
  readonly expression: RuleExpression;
  readonly facts: Given;
  readonly result: Result;
}

/** A fact is read from the state if it has a function for that. Otherwise the rule's caller gives it by name. */
type Glossary<State> = Readonly<
  Record<
    string,
    {
      [Type in keyof Values]: readonly [type: Type, meaning: string, read?: (state: State) => Values[Type]];
    }[keyof Values]
  >
>;

type ValuesOf<Known extends Glossary<never>, Name extends keyof Known> = {
  readonly [One in Name]: Values[Known[One][0]];
};
type GivenNames<Known extends Glossary<never>, Name extends keyof Known> = {
  [One in Name]: Known[One]['length'] extends 2 ? One : never;
}[Name];
type Arguments<Known extends Glossary<never>, Name extends keyof Known> = [Name] extends [never]
  ? []
  : [given: ValuesOf<Known, Name>];

/** Takes the facts of a kind of process, and returns the function that defines rules over them. */
export function rulesOver<State, const Known extends Glossary<State>>(
  changesOf: (state: State) => RuleChanges,
  glossary: Known,
) {
  return <Name extends keyof Known & string = never, Gives extends keyof Values = 'condition'>(
    id: string,
    { facts = [], gives, ...spec }: RuleSpec & { readonly facts?: readonly Name[]; readonly gives?: Gives },
  ): Rule<ValuesOf<Known, Name>, Values[Gives]> &
    ((state: State, ...given: Arguments<Known, GivenNames<Known, Name>>) => Values[Gives]) => {
    const entry = (name: string) => present<Glossary<State>[string]>(glossary[name], `fact ${name}`);
    const described = facts.map((name) => ({ name, type: entry(name)[0], meaning: entry(name)[1] }));
    const reader = (name: string): Compiled<Call<State>> => {
      const read = entry(name)[2];
      return read ? ({ state }) => read(state) : ({ given }) => given[name];
    };
    // `readRule` checks that each expression gives the declared type.
    return createRule({ id, ...spec, facts: described, gives: gives ?? 'condition' }, changesOf, reader) as never;
  };
}

interface Call<State> {
  readonly state: State;
  readonly given: Facts;
}

interface Wanted {
  /** They take the place of the scenario's while the recording lasts. */
  readonly changes?: RuleChanges | undefined;
  /** The ids of the rules to record. Defaults to all. */
  readonly only?: readonly string[] | undefined;
}

interface Recording extends Wanted {
  readonly uses: RuleUse[];
  /** The one within which it began. */
  readonly outer: Recording | undefined;
}

/** Set only while somebody asks for a step's decisions, so that other runs pay nothing for them. */
let recording: Recording | undefined;

/** The rules that `act` uses, in order. */
export function usesIn(act: () => void, { changes, only }: Wanted = {}): readonly RuleUse[] {
  const outer = recording;
  recording = { uses: [], changes: changes ?? outer?.changes, only, outer };
  try {
    act();
    return recording.uses;
  } finally {
    recording = outer;
  }
}

function createRule<State>(
  definition: RuleDefinition,
  changesOf: (state: State) => RuleChanges,
  reader: (fact: string) => Compiled<Call<State>>,
): Rule {
  const compiled = memoize((expression: RuleExpression) => compile(expression, reader));
  // A cache of one: a run passes the same changes again and again.
  let last: { changes: RuleChanges; expression: RuleExpression; evaluate: Compiled<Call<State>> } | undefined;
  const decide = (state: State, given: Facts) => {
    const changes = recording?.changes ?? changesOf(state);
    if (last?.changes !== changes) {
      const { expression } = versionOf(definition, changes[definition.id]);
      last = { changes, expression, evaluate: compiled(expression) };
    }
    const { expression, evaluate } = last;
    const call = { state, given };
    const result = whole(evaluate(call) ?? null);
    for (let one = recording; one !== undefined; one = one.outer)
      if (one.only?.includes(definition.id) ?? true)
        one.uses.push({ rule: definition, change: changes[definition.id], expression, facts: factsOf(call), result });
    return result;
  };
  const factsOf = (call: Call<State>) =>
    Object.fromEntries(definition.facts.map(({ name }) => [name, reader(name)(call) ?? null]));
  return Object.assign(decide, { definition });
}

interface Version {
  readonly expression: RuleExpression;
  evaluate(facts: Facts): Value;
}

/** Bounds the cache of a page on which somebody tries one text after another. */
const MAX_VERSIONS = 32;
const versions = new WeakMap<RuleDefinition, Map<string, Version>>();

/** The rule with a text that is known to be valid. */
export function versionOf(rule: RuleDefinition, text = rule.is): Version {
  const known = versions.get(rule) ?? new Map<string, Version>();
  const version = known.get(text) ?? compileVersion(rule, text);
  if (known.size >= MAX_VERSIONS) known.clear();
  versions.set(rule, known.set(text, version));
  return version;
}

/** The rule's result with its original expression, if that differs; undefined if it does not. */
export function originalResult({ rule, facts, result }: RuleUse): Value | undefined {
  const original = versionOf(rule).evaluate(facts);
  return isSame(original, result) ? undefined : original;
}

function compileVersion(rule: RuleDefinition, text: string): Version {
  const read = readRule(text, rule);
  assert(read.ok, `rule ${rule.id}: ${!read.ok && read.error}`);
  const compiled = compileOverFacts(read.value);
  return { expression: read.value, evaluate: (facts) => whole(compiled(facts) ?? null) };
}

export function compileOverFacts(expression: RuleExpression): Compiled<Facts> {
  return compile(expression, (name) => (facts: Facts) => facts[name]);
}

/** Machines count in integers, so a rule's result is rounded down. */
function whole(value: Value): Value {
  if (typeof value === 'number') return Math.floor(value);
  return Array.isArray(value) ? value.map(Math.floor) : value;
}

/** The smallest count from 1 that satisfies a rule about a quorum; `all + 1` if none does. */
export function fewest(all: number, isEnough: (count: number, all: number) => boolean): number {
  let count = 1;
  while (count <= all && !isEnough(count, all)) count += 1;
  return count;
}
