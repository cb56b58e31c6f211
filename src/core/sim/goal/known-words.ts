/** The words that a scenario gives a meaning, and what a word in a goal stands for. */

import { own } from '../../base/own.ts';
import type { Value } from '../../language/expression.ts';
import type { Scenario } from '../../model/scenario.ts';
import { rulesOf } from '../../rules/listing.ts';
import { CONSTANTS } from '../../rules/read-rule.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { valueOfJson } from './values.ts';

/** `choices` are those of the rules, and `code` has the texts in quotes. */
export type KnownWords = Readonly<Record<'processes' | 'keys' | 'values' | 'choices' | 'code', readonly string[]>>;

export function knownWords(scenario: Scenario, protocol: ProtocolDefinition): KnownWords {
  const { workload, initial, options, processOptions, code } = scenario;
  const processes = [...scenario.processes, ...scenario.clients];
  const choices = rulesOf(protocol).flatMap((rule) => rule.choices ?? []);
  const texts = protocol.options.filter(({ kind }) => kind === 'text');
  const settings = [options, ...Object.values(processOptions)].map((set) => texts.map(({ id }) => own(set, id)));
  const stored = textsIn([initial, settings]).flatMap((text) => [text, ...text.split(/[\s,:=@]+/)]);
  const isData = (word: string) =>
    !choices.includes(word) && spelled(word, processes) === undefined && !Object.hasOwn(CONSTANTS, word.toLowerCase());
  return {
    processes,
    keys: [...new Set([...workload.map(({ key }) => key), ...Object.values(initial).flatMap(Object.keys)])],
    values: [...new Set([...textsIn(workload.map(({ value, args }) => [value, args])), ...stored.filter(isData)])],
    choices,
    code: quotedIn(code?.text),
  };
}

export function quotedIn(code = ''): readonly string[] {
  return code.match(/(?<=["'`])[\p{L}\d_ -]+(?=["'`])/gu) ?? [];
}

/** A word that the scenario has stands for itself. Any other may be a constant, or a known word in other capitals. */
export function meaningOf(word: string, isQuoted: boolean, known: KnownWords): Value {
  const { values, choices, processes, code } = known;
  if (!isQuoted && (word === 'none' || word === 'null')) return null;
  if (Object.values(known).some((words) => words.includes(word))) return valueOfJson(word);
  const respelled = spelled(word, [...values, ...choices, ...processes, ...code]);
  const constant = isQuoted ? undefined : own(CONSTANTS, word.toLowerCase());
  return valueOfJson(respelled ?? (constant === undefined ? word : constant));
}

/** The known word that differs at most in its capitals. */
export function spelled(word: string, known: readonly string[]): string | undefined {
  return known.includes(word) ? word : known.find((one) => one.toLowerCase() === word.toLowerCase());
}

function textsIn(data: unknown): readonly string[] {
  if (typeof data === 'string') return [data];
  return typeof data === 'object' && data !== null ? Object.values(data).flatMap(textsIn) : [];
}
