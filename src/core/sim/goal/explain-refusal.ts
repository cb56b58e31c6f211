/** Adds to the error of a goal or condition what its writer could write instead. */

import { listed } from '../../base/sentences.ts';
import { withAdvice } from '../../language/habits.ts';
import { withRelated } from '../../language/related.ts';
import { eventPhrases, idIn, statePhrases, tellEventNames } from '../selection/phrases.ts';
import type { GoalNames } from './names.ts';

export function explainRefusal(error: string, text: string, names: GoalNames): string {
  if (
    /\b(?:claim|situation|violat\w+|broken)\b/i.test(text) ||
    (error.includes('not a kind') && idIn(text, [...names.ids.claim, ...names.ids.situation]))
  )
    return `${error.replace(/\?$/, '')}. A goal or condition names events and states, but no claims or situations`;
  const advised = withAdvice(error, text, 'goal');
  const [nth = ''] = /\b(?:second|third|\d+(?:nd|rd|th)) /.exec(text) ?? [];
  const phrases = [...eventPhrases(text, names, nth), ...statePhrases(text, names)];
  const forms = `Write an event, or compare a field${listed([...new Set([...names.fields.values()].flat())])}`;
  return withRelated(
    advised,
    text,
    phrases,
    error.includes('not a kind') && !error.endsWith('?') ? `${forms}. ${tellEventNames(names)}` : '',
  );
}
