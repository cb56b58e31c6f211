/** A program that restarts writes a few lines before the one that says so. The silence before them is its downtime. */
import { nearest } from './merge.ts';
import type { Instant } from './times.ts';

/** A program says within so long that it has started, s. */
const STARTUP_SECONDS = 2;

/** `entries` are one process's lines up to `restart`. Gives the last of them that it surely wrote before it went down. */
export function lastBeforeDowntime(
  entries: readonly number[],
  restart: number,
  instantOf: (entry: number) => Instant | undefined,
): number | undefined {
  const started = instantOf(restart);
  let last = entries.at(-1);
  let later = 0;
  let longest = 0;
  for (const entry of entries.toReversed()) {
    if (started === undefined || later > STARTUP_SECONDS) break;
    const instant = instantOf(entry);
    if (instant?.scale !== started.scale) continue;
    const age = started.value - nearest(instant, started.value);
    // Lines at a steady pace have no silence that stands out.
    if (age - later > 2 * longest) last = entry;
    longest = Math.max(longest, age - later);
    later = age;
  }
  return last;
}
