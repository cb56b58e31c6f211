/** Adds to the error of a measure what its writer could write instead. */

import { own } from '../../core/base/own.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { type Phrase, withRelated } from '../../core/language/related.ts';
import type { QueryNames } from '../../core/scenario/query/query-names.ts';
import { sampleOfEvents } from '../../core/scenario/query/query-samples.ts';
import { BROKEN } from '../../core/scenario/query/read-query.ts';
import { printWord } from '../../core/scenario/text/words.ts';
import type { RunSample } from '../../core/scenario/validate/field-samples.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { eventPhrases, tellEventNames } from '../../core/sim/selection/phrases.ts';

/** What people call a measure of each unit. */
const UNIT_WORDS = { time: 'wait time', share: 'rate ratio fraction percentage' };

export function* explainRefusal(error: string, text: string, run: Simulation, names: QueryNames): Pieces<string> {
  const { protocol } = run;
  // No event says how long a state lasts, so the list of measures helps more.
  const isLength = /\b(?:time (?:in|spent|without|as)|duration|how long)\b/i.test(text);
  const isTime = /\b(?:time|when|first|last|until)\b/i.test(text);
  const phrases: Phrase[] = [
    ...(names.measures ?? [])
      .filter(({ value }) => value !== undefined)
      .map(({ id, name, unit }) => ({
        text: id,
        name: id,
        about: `${name} ${own(UNIT_WORDS, unit) ?? ''}`,
      })),
    { text: BROKEN, name: BROKEN },
    ...protocol.monitors.map(({ id }) => ({ text: `claim ${printWord(id)} broken`, name: id })),
    ...protocol.situations.map(({ id, title }) => ({ text: `situation ${printWord(id)}`, name: id, about: title })),
    ...eventPhrases(text, names, isTime ? `at of ${/\blast\b/i.test(text) ? 'last' : 'first'} ` : 'count '),
    ...fieldPhrases(yield* sampleOfEvents(run), text),
  ];
  return withRelated(
    error,
    text,
    isLength ? phrases.filter((one) => !one.text.includes(' ')) : phrases,
    /not a kind|not how|not states/.test(error) ? tellEventNames(names) : '',
  );
}

/** For each field of the run's events, its numbers or each of its words. */
function fieldPhrases({ owners }: RunSample, typed: string): readonly Phrase[] {
  const by = /\b(?:mean|average|avg|median)\b/i.test(typed)
    ? 'median'
    : /\b(?:min|lowest|smallest)/i.test(typed)
      ? 'smallest'
      : 'largest';
  return [...owners].flatMap(([event, fields]) =>
    [...fields].flatMap(([field, values]): readonly Phrase[] => {
      if (typeof [...values][0] === 'number')
        return [{ text: `${by} ${field} of ${event}`, name: field, core: `${field} of` }];
      const words = ['role', 'op'].includes(field)
        ? []
        : [...values].filter((one) => /^[a-z-]{2,20}$/.test(String(one ?? '')));
      return words.map((one) => ({
        text: `count ${event} ${field}=${one}`,
        name: one === true ? field : String(one),
        core: `${field}=${one}`,
      }));
    }),
  );
}
