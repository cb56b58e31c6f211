/**
 * Converts between a line as the user wrote it and its plain form, which has concrete processes and times
 * (docs/dev/adr/staging.md).
 */

import { isSame } from '../../base/is-same.ts';
import type { ConditionMet, ProcessId, Scenario, Staging, TrueTime, Written } from '../../model/scenario.ts';
import { ordinalIn } from '../selection/selection.ts';
import {
  endingOf,
  type Line,
  messagesIn,
  processesIn,
  startingAt,
  timesOf,
  without,
  withPlaces,
  withProcesses,
  withTimes,
} from './lines.ts';

/** The word for the process whose step made the condition true. */
export const IT = 'it';
/** The word for all the processes that a partition does not name. */
export const REST = 'rest';

/** The time of a line that has not begun: far after the end of any run, µs. */
export const UNRESOLVED = 1_000_000_000;
/** A placeholder message number, higher than any run reaches. */
const NEVER_SENT = 2_000_000;

type Cast = Pick<Scenario, 'processes' | 'clients'>;

/**
 * The unresolved form of a written line, with placeholder processes and times. A line that has nothing to resolve is
 * returned as it is.
 */
export function toUnresolvedLine<One extends Line>(
  { line, condition }: Written<One>,
  { processes, clients }: Cast,
): One {
  const lanes = [...processes, ...clients];
  const words = processesIn(line);
  const hasMessages = messagesIn(line) !== undefined;
  if ((condition ?? endingOf(line)) === undefined && !hasMessages && words.every((word) => lanes.includes(word)))
    return line;
  const free = lanes.filter((id) => !words.includes(id));
  const plain = {
    ...withProcesses(startingAt(without(line, 'ends'), UNRESOLVED), (word) =>
      lanes.includes(word) ? word : (free.shift() ?? lanes[0] ?? ''),
    ),
    ...(hasMessages && { message: `${lanes[0]}-${lanes.at(-1)}.${NEVER_SENT}` }),
  };
  return { ...plain, staged: { line, condition, plain } };
}

export function stagingOf<One extends Line>(line: One): Staging<One> | undefined {
  // A fault is staged as a fault, and a request as a request.
  return line.staged as Staging<One> | undefined;
}

export function isUnresolved(line: Line): boolean {
  return timesOf(line)[0] >= UNRESOLVED;
}

/** Whether the run has resolved the line's start time. Later edits of that time by a view are ignored. */
export function hasBegun(line: Line): boolean {
  return !isUnresolved(line.staged?.plain ?? line);
}

/**
 * The written form of a line. Fields edited since the run resolved it override the written ones, so code that moves or
 * ends a line does not need to know about staging.
 */
export function writtenOf<One extends Line>(edited: One): Written<One> {
  const staging = stagingOf(edited);
  if (staging === undefined) return { line: edited };
  const { plain, condition, met } = staging;
  const changes = Object.entries(without(edited, 'staged')).filter(
    ([key, value]) => !isSame(value, Reflect.get(plain, key)),
  );
  const kept = Object.keys(plain)
    .filter((key) => !Object.hasOwn(edited, key))
    .reduce(without, staging.line);
  const [at, until] = timesOf(edited);
  const changed = { ...kept, ...Object.fromEntries(changes) };
  const keepsEnding = endingOf(kept) !== undefined && until === timesOf(plain)[1];
  const line = keepsEnding ? withTimes(changed, [at, undefined]) : withTimes(without(changed, 'ends'), [at, until]);
  if (at === timesOf(plain)[0] || isUnresolved(edited))
    return { line: startingAt(line, timesOf(staging.line)[0]), condition };
  return { line: withoutIt(line, met) };
}

export function withoutIt<One extends Line>(line: One, met: ConditionMet | undefined): One {
  const named = (word: string) => (word === IT && met?.it) || word;
  const messages = messagesIn(line);
  return { ...withProcesses(line, named), ...(messages && { message: withPlaces(messages, named) }) };
}

/** The written form of a line, with `newcomers` removed from the groups if it is a partition. */
export function writtenWithout(one: Line, newcomers: readonly ProcessId[]): Written<Line> {
  const written = writtenOf(one);
  const { line } = written;
  if (!('groups' in line)) return written;
  const groups = line.groups.map((group) => group.filter((id) => !newcomers.includes(id)));
  return { ...written, line: { ...line, groups } };
}

/** Whether two lines have the same written form, no matter how far each is resolved. */
export function isSameLine(one: Line | undefined, other: Line | undefined): boolean {
  return one === other || (one !== undefined && other !== undefined && isSame(writtenOf(one), writtenOf(other)));
}

/** The time at which a line should begin, or undefined while it waits for its condition. */
export function plannedTimeOf(line: Line): TrueTime | undefined {
  const { line: written = line, condition, met } = line.staged ?? {};
  const [at] = timesOf(written);
  if (condition === undefined) return at;
  // Faults come first in their instant, so "right after" is the next microsecond.
  return met && met.at + (isImmediate(line) ? 0 : Math.max(at, 1));
}

/**
 * Whether the line is a conditional fault on a kind of message, without a delay. Such a fault also hits the messages
 * sent in the very step that makes its condition true.
 */
export function isImmediate({ staged }: Line): boolean {
  return staged?.condition !== undefined && timesOf(staged.line)[0] === 0 && messagesIn(staged.line) !== undefined;
}

/** The `afterEvent` of a fault. This also works for a staged fault that has not begun yet. */
export function eventBefore(line: Line): number | undefined {
  if (!('kind' in line)) return undefined;
  const { met, line: written } = line.staged ?? {};
  return met?.isWithinInstant && written?.at === 0 && !isImmediate(line) ? met.event : line.afterEvent;
}

/** Whether the fault hits every message of a kind, and therefore has a duration. */
export function hitsAllOfKind({ staged }: Line): boolean {
  const [first] = (staged && messagesIn(staged.line)?.split(' ')) ?? [];
  return first !== undefined && ordinalIn(first) === undefined;
}

export function hasStaged({ faults, workload }: Pick<Scenario, 'faults' | 'workload'>): boolean {
  return faults.some(stagingOf) || workload.some(stagingOf);
}

const sources = new WeakMap<Scenario, Scenario>();

/**
 * The scenario that a run started with. The run replaces its scenario object whenever it resolves a line or is extended
 * past its end.
 */
export function sourceOf(scenario: Scenario): Scenario {
  return sources.get(scenario) ?? scenario;
}

/** Use this instead of `===` to check whether a scenario has been edited. Resolving or extending it is not an edit. */
export function isSameScenario(one: Scenario | undefined, other: Scenario | undefined): boolean {
  return (one && sourceOf(one)) === (other && sourceOf(other));
}

/** The scenario with a longer duration, for watching a run past its end. `isSameScenario` treats both as the same. */
export function withLongerDuration(scenario: Scenario, duration: TrueTime): Scenario {
  const next = { ...scenario, duration };
  sources.set(next, sourceOf(scenario));
  return next;
}

type Change = <One extends Line>(line: One, index: number, list: 'faults' | 'workload') => One;

/** Applies `change` to each staged line. This does not count as an edit. Unchanged lists keep their identity. */
export function withStaged(scenario: Scenario, change: Change): Scenario {
  const changed = <One extends Line>(lines: readonly One[], list: 'faults' | 'workload') => {
    const next = lines.map((line, index) => (line.staged ? change(line, index, list) : line));
    return next.every((line, index) => line === lines[index]) ? lines : next;
  };
  const faults = changed(scenario.faults, 'faults');
  const workload = changed(scenario.workload, 'workload');
  if (faults === scenario.faults && workload === scenario.workload) return scenario;
  const next = { ...scenario, faults, workload };
  sources.set(next, sourceOf(scenario));
  return next;
}

/** Resets staged lines to unresolved. If `past` has the same written line at the same index, that line is reused. */
export function withUnresolvedLines(scenario: Scenario, past?: Scenario): Scenario {
  if (!hasStaged(scenario)) return scenario;
  return withStaged(scenario, (line, index, list) => {
    const known = past?.[list][index];
    // Two lines with the same written form have the same type.
    return isSameLine(known, line) ? (known as typeof line) : toUnresolvedLine(writtenOf(line), scenario);
  });
}
