/** Notices files whose lines are not in the order in which they were written. */

import type { Finder } from './find.ts';
import { instantIn, nearest } from './merge.ts';
import type { Entry, Section } from './sections.ts';

/** So many times, from all over a section, tell its direction. */
const SAMPLED_TIMES = 200;
/** A file runs backwards if its time falls more often than this for each time that it rises. */
const FALLS_PER_RISE = 2;

/** A section with its newest line first, as from `journalctl -r`, is turned round. Any other is returned as it is. */
export function oldestFirst(section: Section, findTime: Finder): Section {
  const { entries } = section;
  const step = Math.ceil(entries.length / SAMPLED_TIMES);
  const changes = changesOfTime(
    entries.filter((_, index) => index % step === 0),
    findTime,
  );
  const rises = changes.filter((change) => change > 0).length;
  const falls = changes.filter((change) => change < 0).length;
  return falls > FALLS_PER_RISE * Math.max(rises, 1) ? { ...section, entries: entries.toReversed() } : section;
}

/** The files that `cat` or `grep` has joined: each process writes in one stretch, and between two the time goes back. */
export function joinedFiles(section: Section, findTime: Finder): readonly Section[] {
  const stretches = new Map<string | undefined, Entry[]>();
  let host = section.entries.find((entry) => entry.host !== undefined)?.host;
  for (const entry of section.entries) {
    if (entry.host !== host && stretches.has(entry.host)) return [section];
    host = entry.host ?? host;
    if (!stretches.has(host)) stretches.set(host, []);
    stretches.get(host)?.push(entry);
  }
  const parts = [...stretches.values()];
  const ends = parts.flatMap((entries) => [...entries.slice(0, 1), ...entries.slice(-1)]);
  return changesOfTime(ends, findTime).some((change) => change < 0)
    ? parts.map((entries) => ({ ...section, entries }))
    : [section];
}

function changesOfTime(entries: readonly Entry[], findTime: Finder): readonly number[] {
  const instants = entries.flatMap(({ first }) => instantIn(first, findTime) ?? []);
  return instants.flatMap((instant, index) => {
    const before = instants[index - 1];
    return before?.scale === instant.scale ? nearest(instant, before.value) - before.value : [];
  });
}
