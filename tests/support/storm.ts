/** Chance for storms. `LIGHTCONE_RUNS=3000 LIGHTCONE_SEED=$RANDOM` makes a long hunt of a test that uses `seeds`. */

import { drawWithin } from '../../src/core/sim/randomness.ts';
import { runCount } from './run-count.ts';

export function seeds(usual: number): number[] {
  const first = Number(process.env.LIGHTCONE_SEED ?? 1);
  return Array.from({ length: runCount(usual) }, (_, index) => first + index);
}

/** Draws for one scenario with `least` to `most` processes, whose faults begin in the first 300 ms. */
export function dice(seed: number, least: number, most: number) {
  let draws = 0;
  const within = (low: number, high: number) => drawWithin(seed, String(draws++), [low, high]);
  const oneOf = <Value>(...values: Value[]) => values[within(0, values.length - 1)];
  const processes = Array.from({ length: within(least, most) }, (_, place) => `S${place + 1}`);
  const some = (low: number, high: number, line: () => string) => Array.from({ length: within(low, high) }, line);
  const pair = (first = oneOf(...processes)) => [first, oneOf(...processes.filter((other) => other !== first))];
  const fault = (from = within(1, 300), span = `@${from}ms..${from + within(10, 200)}ms`) =>
    oneOf(
      `${span} ${oneOf('crash', 'pause', 'isolate')} ${oneOf(...processes)}`,
      `@${from}ms crash ${oneOf(...processes)}`,
      `${span} cut ${pair().join('->')}`,
      `${span} degrade *-* loss=${oneOf(0, 20)}% duplicate=30% delay=1..200ms`,
    );
  return { within, oneOf, processes, some, pair, fault };
}

/** For a search that stops at its first find. Some flaws show in fewer than one storm in a hundred. */
export const SEARCH_SEEDS = Array.from({ length: 3000 }, (_, index) => index + 1);
