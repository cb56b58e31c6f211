/**
 * Finds when a process went down. After a restart, a program logs a few lines before the one that reports the start.
 * The gap before those lines is its downtime.
 */
import { nearest } from './merge.ts';
import type { Instant } from './times.ts';

/** A program is assumed to report its start within this many seconds. */
const STARTUP_SECONDS = 2;

/** The last line that the process certainly wrote before it went down. `entries` are its lines up to `restart`. */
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
    // Only a gap more than twice as long as any later one counts, so evenly spaced lines give no downtime.
    if (age - later > 2 * longest) last = entry;
    longest = Math.max(longest, age - later);
    later = age;
  }
  return last;
}
