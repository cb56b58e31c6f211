/** A decision's comparison as a picture writes it, for readers who have not seen the rule's expression. */

import * as strings from '#strings/decisions.ts';
import { withPlainVectors } from '../core/model/trace/logical-clock.ts';
import { printValue, reasonOf, tokensOf, type Wording } from '../core/rules/print-rule.ts';
import { type Facts, originalResult, type RuleUse, versionOf } from '../core/rules/rule.ts';
import type { Decision } from '../core/sim/engine/decisions.ts';

const SIGNS = new Map([
  [' * ', ' × '],
  [' - ', ' − '],
]);

/** `myLastTerm 2` reads `my last term (2)`. */
const PLAIN: Wording = {
  print: (expression, facts) =>
    tokensOf(expression, facts)
      .map(({ text, value }) => {
        const words = /^[a-z]\w*$/.test(text) ? spaced(text) : (SIGNS.get(text) ?? asRead(text));
        return value === undefined ? words : `${words} (${asRead(value)})`;
      })
      .join(''),
  value: (value, type) => asRead(printValue(value, type)),
  alone: (name, value) => (value === 'true' ? name : `${name} = ${value}`),
};

/**
 * `isTyped`: the user has written the expression in force, and so wants to see it. A flaw's expression, or none at
 * all, explains nothing. So the picture then shows what the original rule would have found.
 */
export function plainReason(decision: Decision, isTyped: boolean): string {
  const { rule, departs } = decision;
  const made = wordsOf(decision);
  if (!departs) return made;
  if (rule.gives !== 'condition')
    return made && strings.shouldBe(made, PLAIN.value(originalResult(decision), rule.gives));
  if (isTyped && made !== '') return made;
  const skipped = wordsOf({ ...decision, expression: versionOf(rule).expression });
  return skipped && strings.notChecked(skipped);
}

/** Times are rounded to milliseconds where every comparison then reads the same. */
function wordsOf(use: RuleUse): string {
  const exact = reasonOf(use, PLAIN);
  if (use.rule.gives !== 'condition') return exact;
  const rounded = reasonOf({ ...use, facts: inWholeMs(use) }, PLAIN);
  const signsOf = (words: string) => words.replace(/[\d.]/g, '');
  return signsOf(rounded) === signsOf(exact) ? rounded : exact;
}

function inWholeMs({ rule, facts }: RuleUse): Facts {
  const times = rule.facts.filter(({ type }) => type === 'time');
  return {
    ...facts,
    ...Object.fromEntries(times.map(({ name }) => [name, 1000 * Math.round(Number(facts[name]) / 1000)])),
  };
}

function spaced(name: string): string {
  return name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

function asRead(words: string): string {
  return withPlainVectors(words).replace(/^(-?[\d.]+)ms$/, '$1\u00a0ms');
}
