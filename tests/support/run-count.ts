/** How hard the random tests try. `npm run test:long` sets LIGHTCONE_THOROUGH, and LIGHTCONE_RUNS gives an exact count. */
const { LIGHTCONE_RUNS, LIGHTCONE_THOROUGH } = process.env;

export const IS_LONG = (LIGHTCONE_RUNS ?? LIGHTCONE_THOROUGH) !== undefined;

export function runCount(usual: number): number {
  return Number(LIGHTCONE_RUNS ?? (IS_LONG ? Math.max(10 * usual, 100) : usual));
}

/** For a law that draws cases for each protocol. With a storm's counts, the laws would outlast their weekly CI job. */
export function casesPerProtocol(usual: number): number {
  return Number(LIGHTCONE_RUNS ?? (IS_LONG ? 3 * usual : usual));
}
