/** Logs as the figures of the paper draw them: the term of each entry. */

import type { ProcessId } from '../../toolkit.ts';

export type Terms = readonly number[];

export interface ServerLog {
  readonly id: ProcessId;
  readonly log: Terms;
}

export function lastTerm(log: Terms): number {
  return log.at(-1) ?? 0;
}

/** Positive if `a` is more up to date (Raft §5.4.1). */
export function compareLogs(a: Terms, b: Terms): number {
  return lastTerm(a) - lastTerm(b) || a.length - b.length;
}

export function startsWith(log: Terms, prefix: Terms): boolean {
  return prefix.every((term, place) => log[place] === term);
}

export function isInConflict(a: Terms, b: Terms): boolean {
  return !startsWith(a, b) && !startsWith(b, a);
}

export function hasConflict(servers: readonly ServerLog[]): boolean {
  return servers.some((one) => servers.some((other) => isInConflict(one.log, other.log)));
}

export function logText(log: Terms): string {
  return `[${log}]`;
}

export function idsOf(servers: readonly ServerLog[]): readonly ProcessId[] {
  return servers.map(({ id }) => id);
}

export function majorityOf(servers: readonly ServerLog[]): number {
  return Math.floor(servers.length / 2) + 1;
}

/** The servers whose logs let them vote for a candidate with this log, the candidate included. */
export function votersFor<Server extends ServerLog>(log: Terms, servers: readonly Server[]): readonly Server[] {
  return servers.filter((one) => compareLogs(log, one.log) >= 0);
}

export function electable(servers: readonly ServerLog[]): readonly ServerLog[] {
  return servers.filter(({ log }) => votersFor(log, servers).length >= majorityOf(servers));
}

/** The terms that have an entry, from the lowest. */
export function termsIn(servers: readonly ServerLog[]): Terms {
  return [...new Set(servers.flatMap(({ log }) => log))].sort((a, b) => a - b);
}

export function longestLength(servers: readonly ServerLog[]): number {
  return Math.max(...servers.map(({ log }) => log.length));
}
