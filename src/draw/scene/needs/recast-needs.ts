/** Applies the needs that were measured in one run to the first state of another, which may have other processes. */

import type { ProcessId } from '../../../core/model/scenario.ts';
import { lettersOf } from '../../../core/sim/display-name.ts';
import type { Content } from '../input/content.ts';
import type { FormOf } from '../picture.ts';
import { needsFor } from './needs-for.ts';
import { addPair, mergeNeeds, type PairNeeds, pairKey, type SpaceNeeds } from './space-needs.ts';

/**
 * A process that is not in `measured` copies the needs and links of its "twin": the last measured process whose id has
 * the same letters.
 */
export function adaptNeeds(formOf: FormOf, measured: SpaceNeeds, start: Content): SpaceNeeds {
  const ids = start.cards.map(({ id }) => id);
  const known = [...measured.cards.keys()].sort();
  const twinOf = (id: ProcessId) =>
    known.includes(id) ? id : (known.findLast((other) => lettersOf(other) === lettersOf(id)) ?? id);
  const pairs = new Map<string, PairNeeds>();
  for (const [index, a] of ids.entries())
    for (const b of ids.slice(index + 1)) {
      const pair = measured.pairs.get(pairKey(twinOf(a), twinOf(b))) ?? pairOfTwins(measured, twinOf(a), twinOf(b));
      if (pair) addPair(pairs, a, b, pair.words, pair.hasPointer);
    }
  const cards = ids.flatMap((id) => {
    const card = measured.cards.get(twinOf(id));
    return card ? [[id, card] as const] : [];
  });
  const ofTwins = [...measured.measures].flatMap(([name, size]) => {
    const [kind, of] = name.split(' ');
    return ids.flatMap((id) => (twinOf(id) === of ? [[`${kind} ${id}`, size] as const] : []));
  });
  const needs = mergeNeeds(needsFor(formOf, start), {
    ...measured,
    cards: new Map(cards),
    measures: new Map([...measured.measures, ...ofTwins]),
    focuses: measured.focuses.map((focus) => focus.filter(({ from, to }) => ids.includes(from) && ids.includes(to))),
  });
  // The order of the links decides their routes.
  const order = [...measured.pairs].filter(([key]) => pairs.has(key));
  const isGuess = ids.some((id) => !known.includes(id));
  return { ...needs, pairs: new Map([...order, ...pairs]), keyIcons: measured.keyIcons, isGuess };
}

/** Two processes with the same twin get a link if that twin has a link to another process of its kind. */
function pairOfTwins({ pairs }: SpaceNeeds, twin: ProcessId, other: ProcessId): PairNeeds | undefined {
  if (twin !== other) return undefined;
  return pairs.values().find(({ a, b }) => (a === twin || b === twin) && lettersOf(a) === lettersOf(b));
}
