/** Makes a hint about the process cover as many lines as the log shows to be safe. */
import { finderOf } from './find.ts';
import { placeRule } from './guess.ts';
import { type Line, textOf } from './line.ts';
import type { Rule } from './plain-log.ts';
import { hasStem, type Token, WORD } from './tokens.ts';
import { isProcessNoun, QUANTITY } from './vocabulary.ts';

/** A wider rule that finds more new names than this finds something else. */
const MAX_NEW_NAMES = 8;

/** `others` are the rules that stay in force. */
export function widestRule(token: Token, others: readonly Rule[], sample: readonly Line[]): Rule {
  const narrow = placeRule(token);
  const namesBy = (rule: Rule) => {
    const find = finderOf([...others, rule], 'process');
    return sample.map((line) => {
      const found = find(line);
      return found && { name: textOf(line, found), label: found.label ?? '' };
    });
  };
  const before = namesBy(narrow);
  const known = new Set(before.map((found) => found?.name));
  let best = { rule: narrow, gain: 0 };
  for (const rule of widerRules(token)) {
    const after = namesBy(rule);
    const gained = after.flatMap((found, index) => (before[index] === undefined ? (found ?? []) : []));
    const added = gained.map(({ name }) => name).filter((name) => !known.has(name));
    // Numbers that each come once are rather steps, as in "PASS 4".
    const counts = token.form === '#' && added.length > 2 && new Set(added).size === added.length;
    const isSafe =
      !counts &&
      before.every((found, index) => found === undefined || found.name === after[index]?.name) &&
      new Set(added).size <= MAX_NEW_NAMES &&
      (hasStem(token.form) || !gained.some(({ label }) => QUANTITY.test(label)));
    if (isSafe && gained.length > best.gain) best = { rule, gain: gained.length };
  }
  return best.rule;
}

function widerRules({ form, label, opens, closes, column, rank, leads }: Token): Rule[] {
  if (form === WORD) return [];
  const place = { meaning: 'process', by: 'place' } as const;
  const rules: Rule[] = [];
  // What stands before it varies, as a thread's name does.
  if (leads && hasStem(form)) rules.push({ ...place, form, leads });
  if (leads && isProcessNoun(label)) rules.push({ ...place, form, label, leads });
  // Its label varies, as a function's name does.
  if (leads && label !== '' && !isProcessNoun(label)) rules.push({ ...place, form, rank, opens, leads });
  // The names have several forms: [db-1] and [proxy].
  if (form !== '#' && closes !== '') rules.push({ ...place, opens, closes, column });
  return rules;
}
