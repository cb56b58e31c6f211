/** Chooses the few possibilities that a question asks about, where a state has many. */

import { hash, type Possibility, RandomSource } from '../toolkit.ts';

const ASKED = 4;

/** Both answers are among them, in any proportion. The words seed the choice, so they must not depend on the language. */
export function mixedPossibilities<State>(all: readonly Possibility<State>[]): readonly Possibility<State>[] {
  const distinct = [...new Map(all.map((one) => [one.words, one])).values()];
  const random = new RandomSource(hash(0, all.map(({ words }) => words).join()));
  const open = distinct.filter(({ whyNot }) => whyNot === undefined);
  const denied = random.someOf(
    withDistinctReasons(random.shuffled(distinct.filter((one) => !open.includes(one)))),
    Math.max(random.within(1, ASKED - 1), ASKED - open.length),
  );
  return random.shuffled([...denied, ...random.someOf(open, ASKED - denied.length)]);
}

/** Of those that fail for the same reason, only the first stays. */
export function withDistinctReasons<State>(all: readonly Possibility<State>[]): readonly Possibility<State>[] {
  return all.filter(({ whyNot }, place) => !whyNot || all.findIndex((one) => one.whyNot === whyNot) === place);
}
