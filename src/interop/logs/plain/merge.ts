/** Puts the sections of several files together. */
import { keptIn } from '../../../core/base/memoize.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Finder } from './find.ts';
import { fileNames, hostsOf } from './hosts.ts';
import { prefixTime } from './known-words.ts';
import { type Line, textOf } from './line.ts';
import { type Entry, LINES_PER_SLICE, type Section } from './sections.ts';
import { type Instant, instantOf } from './times.ts';

/** The sections of each execution: those that have the same heading in their files. */
export function groupSections(files: readonly (readonly Section[])[], paths: readonly string[]): Section[][] {
  const kept = files.map(withoutEmpty);
  if (areSeparateRuns(kept)) {
    const names = fileNames(paths);
    return kept.flat().map((one) => [{ ...one, label: [names[one.file], one.label].filter(Boolean).join(': ') }]);
  }
  const groups = new Map<string, Section[]>();
  for (const sections of kept) {
    const seen = new Map<string, number>();
    for (const section of sections) {
      seen.set(section.label, (seen.get(section.label) ?? 0) + 1);
      const key = `${seen.get(section.label)} ${section.label}`;
      keptIn(groups, key, () => []).push(section);
    }
  }
  return [...groups.values()];
}

/** A section in which no process writes gives its lines to the next one, or to the last. */
function withoutEmpty(sections: readonly Section[]): Section[] {
  const hasHost = ({ entries }: Section) => entries.some(({ host }) => host !== undefined);
  const full = sections.flatMap((section, index) => (hasHost(section) ? [{ section, end: index + 1 }] : []));
  const kept = full.length > 0 ? full : sections.slice(0, 1).map((section) => ({ section, end: 1 }));
  return kept
    .map(({ section, end }, index) => ({
      ...section,
      entries: entriesOf(sections.slice(kept[index - 1]?.end, index === kept.length - 1 ? undefined : end)),
    }))
    .filter(({ entries }) => entries.length > 0);
}

/** Two files that hold the same processes are two runs of a system. */
function areSeparateRuns(files: readonly (readonly Section[])[]): boolean {
  const seen = new Set<string>();
  for (const sections of files) {
    const hosts = hostsOf(entriesOf(sections));
    if (hosts.filter((host) => seen.has(host)).length > 1) return true;
    for (const host of hosts) seen.add(host);
  }
  return false;
}

export function entriesOf(sections: readonly Section[]): Entry[] {
  const only = sections.length === 1 ? sections[0] : undefined;
  if (only !== undefined) return only.entries;
  const all: Entry[] = [];
  for (const { entries } of sections) for (const entry of entries) all.push(entry);
  return all;
}

/** Each file keeps its own order. Undefined: the files' times cannot be compared. */
export function* mergeByTime(sections: readonly Section[], findTime: Finder): Pieces<Entry[] | undefined> {
  // The programs in a journal write their times in many ways, but its prefix has one.
  return (yield* mergeBy(sections, findTime)) ?? (yield* mergeBy(sections, prefixTime));
}

function* mergeBy(sections: readonly Section[], findTime: Finder): Pieces<Entry[] | undefined> {
  const timed: { entry: Entry; time: number }[] = [];
  let origin: Instant | undefined;
  for (const { entries } of sections) {
    const instants: (Instant | undefined)[] = [];
    for (const { first: line } of entries) {
      if (instants.length % LINES_PER_SLICE === 0) yield;
      instants.push(instantIn(line, findTime));
    }
    const given = instants.filter((instant) => instant !== undefined);
    origin ??= given[given.length >> 1];
    const usable = given.filter(({ scale }) => scale === origin?.scale);
    if (origin === undefined || usable[0] === undefined || usable.length < MIN_COMPARABLE * given.length)
      return undefined;
    let time = nearest(usable[0], timed[0]?.time ?? usable[0].value);
    for (const [index, entry] of entries.entries()) {
      const instant = instants[index];
      if (instant?.scale === origin.scale) time = Math.max(time, nearest(instant, time));
      timed.push({ entry, time });
    }
  }
  return timed.sort((one, other) => one.time - other.time).map(({ entry }) => entry);
}

export function instantIn(line: Line, findTime: Finder): Instant | undefined {
  const found = findTime(line);
  return found && instantOf(textOf(line, found));
}

/** The share of a file's times that must be on the common scale. The other lines stay after the line before them. */
const MIN_COMPARABLE = 0.8;

/** 00:01 after 23:59 is on the next day. */
export function nearest({ value, period }: Instant, near: number): number {
  return period === 0 ? value : value + period * Math.round((near - value) / period);
}
