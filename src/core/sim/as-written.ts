/** Reads and edits a scenario as it was written, however far a run has resolved it (docs/dev/adr/staging.md). */

import { isSame } from '../base/is-same.ts';
import type { Fault, Request, Scenario } from '../model/scenario.ts';
import { type Line, processesIn, startingAt, timesOf, without } from './staging/lines.ts';
import { hasStaged, isUnresolved, toUnresolvedLine, UNRESOLVED, writtenOf } from './staging/written.ts';

/**
 * The plain fields hold the written times, roles and kinds of message. Only a line with a condition is still
 * `isUnresolved`. The kernel cannot run the result before it is `restaged`.
 */
export function asWritten(scenario: Scenario): Scenario {
  if (!hasStaged(scenario)) return scenario;
  return withLines(scenario, (one) => {
    const { line, condition } = writtenOf(one);
    if (condition === undefined) return line;
    const plain = startingAt(line, UNRESOLVED);
    return { ...plain, staged: { line, condition, plain } };
  });
}

export function restaged(written: Scenario): Scenario {
  return withLines(written, (line) => toUnresolvedLine(writtenOf(line), written));
}

export function editWritten(scenario: Scenario, edit: (written: Scenario) => Scenario): Scenario {
  return hasStaged(scenario) ? restaged(edit(asWritten(scenario))) : edit(scenario);
}

/** Use it in place of `isSame`. Marks, the plot, labels and comments do not count, since they change no run. */
export function isWrittenAlike(one: Scenario | undefined, other: Scenario | undefined): boolean {
  const [left, right] = [one, other].map(
    (scenario) => scenario && { ...asWritten(scenario), marks: 0, plot: 0, labels: 0, comments: 0 },
  );
  return isSame(left, right);
}

/**
 * For code that chooses the times of requests and triggers itself. Those with a condition follow the timed requests.
 * A `via` or a trigger that names a role is left out. Other staged faults stay, unresolved.
 */
export function withPlainWork(scenario: Scenario): Scenario {
  if (!hasStaged(scenario)) return scenario;
  const { workload, faults, processes, clients, duration } = asWritten(scenario);
  const hasRole = (line: Line) => processesIn(line).some((word) => ![...processes, ...clients].includes(word));
  const timed = workload.filter((request) => !isUnresolved(request));
  const last = timed.map(timesOf).reduce((latest, [at, until = at]) => Math.max(latest, until), 1);
  const placed = <One extends Line>(line: One): One => {
    if (!isUnresolved(line)) return line;
    const [at, until = at] = timesOf(line);
    return startingAt(writtenOf(line).line, Math.max(Math.min(last, duration - (until - at)), 0));
  };
  const plainRequest = (request: Request) => (hasRole(request) ? without(request, 'via') : request);
  const plainFault = (fault: Fault): readonly Fault[] =>
    fault.kind !== 'trigger' ? [fault] : hasRole(fault) ? [] : [placed(fault)];
  return restaged({
    ...scenario,
    workload: [...timed, ...workload.filter(isUnresolved).map(placed)].map(plainRequest),
    faults: faults.flatMap(plainFault),
  });
}

/** Whether `withPlainWork` leaves anything aside. */
export function hasStagedWork({ faults, workload }: Scenario): boolean {
  return hasStaged({ workload, faults: faults.filter(({ kind }) => kind === 'trigger') });
}

function withLines(scenario: Scenario, change: <One extends Line>(line: One) => One): Scenario {
  const changed = <One extends Line>(lines: readonly One[]) => {
    const next = lines.map((line) => change(line));
    // Caches know a list by its identity.
    return next.every((line, index) => line === lines[index]) ? lines : next;
  };
  return { ...scenario, faults: changed(scenario.faults), workload: changed(scenario.workload) };
}
