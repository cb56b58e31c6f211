/** Warns about a valid rule that probably says something else than its writer meant. */

import { unknownWord } from '../../base/sentences.ts';
import { ambiguityIn } from '../../language/ambiguity.ts';
import { partsWithin } from '../../language/expression.ts';
import { rulesOf } from '../../rules/listing.ts';
import type { RuleExpression } from '../../rules/read-rule.ts';
import { type RuleDefinition, versionOf } from '../../rules/rule.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { isNoneWord } from '../text/words.ts';

/** The lab's own texts get none, except the usual mistakes, which people also type by accident. */
export function ruleWarning(text: string, rule: RuleDefinition, protocol: ProtocolDefinition): string | undefined {
  const ofFlaws = protocol.flaws.map(({ changes }) => changes?.[rule.id]);
  if ([rule.is, rule.leftOut, ...ofFlaws].includes(text)) return undefined;
  const parts = partsWithin(versionOf(rule, text).expression);
  const words = wordsIn(parts);
  if (words.some((word) => word === '' || isNoneWord(word)))
    return 'a text in quotes is a word; an empty value is none, without quotes';
  // A text that a rule gives may be new, but one that it compares must occur.
  const compared = wordsIn(parts.flatMap((part) => (part.kind === '=' || part.kind === '!=' ? part.parts : [])));
  const known = [
    ...new Set(rulesOf(protocol).flatMap((one) => one.choices ?? wordsIn(partsWithin(versionOf(one).expression)))),
  ];
  const isNamed = (word: string) => rule.facts.some(({ meaning }) => meaning.split(/[^\w-]+/).includes(word));
  const unknown = known.length > 0 ? compared.find((word) => !known.includes(word) && !isNamed(word)) : undefined;
  return unknown === undefined
    ? ambiguityIn(text, parts)
    : unknownWord(unknown, 'not a word that these rules know', known);
}

function wordsIn(parts: readonly RuleExpression[]): readonly string[] {
  return parts.flatMap((part) => (part.kind === 'constant' && part.type === 'text' ? [String(part.value)] : []));
}
