/** How hard the random tests try. `npm run test:long` sets LIGHTCONE_THOROUGH, and LIGHTCONE_RUNS gives an exact count. */
const { LIGHTCONE_RUNS, LIGHTCONE_SAMPLE, LIGHTCONE_THOROUGH } = process.env;

export const IS_LONG = (LIGHTCONE_RUNS ?? LIGHTCONE_THOROUGH) !== undefined;
/** `npm test -- --ci` sets it. Its sample is a fixed part of the whole, so a failure repeats without it too. */
export const IS_SAMPLE = LIGHTCONE_SAMPLE !== undefined;

export function runCount(usual: number): number {
  return Number(LIGHTCONE_RUNS ?? (IS_LONG ? Math.max(10 * usual, 100) : usual));
}

/** For a law that draws cases for each protocol. With a storm's counts, the laws would outlast their weekly CI job. */
export function casesPerProtocol(usual: number): number {
  return Number(LIGHTCONE_RUNS ?? (IS_LONG ? 3 * usual : usual));
}

/** For a slow test that is not about claims: the sample has the first quarter of its random cases. */
export function sampled(cases: number): number {
  return IS_SAMPLE ? Math.ceil(cases / 4) : cases;
}

/** For cases that repeat one another, such as a journey on several pages in two sizes: the sample has half of them. */
export function everyOther<Item>(items: readonly Item[], startsWithFirst = true): readonly Item[] {
  return items.filter((_, index) => !IS_SAMPLE || (index % 2 === 0) === startsWithFirst);
}
