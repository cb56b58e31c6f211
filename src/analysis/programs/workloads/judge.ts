/** Judges the history of a test: the workload's own check, and the two that Maelstrom applies to every workload. */
import { count } from '../../../core/base/words.ts';
import { checkAvailability } from '../../../core/check/availability.ts';
import { shortLoadNote } from '../settings.ts';
import type { Tape } from '../tape.ts';
import { INCOMPLETE } from './answers.ts';
import { findingOf, worstOf } from './checking.ts';
import { checkSuccesses } from './successes.ts';
import type { Judgement, TestOperation, WorkloadFinding, WorkloadSettings } from './workload.ts';
import { WORKLOADS } from './workloads.ts';

type Check = Judgement['checks'][number];

/** For a run that reached its end. `messages` counts those without a client at either end. */
export function judge(tape: Tape, history: readonly TestOperation[], messages: number): Judgement {
  const { settings } = tape;
  const { stableLatencies, notes = [], ...found } = WORKLOADS[settings.workload].check(history, settings);
  const workload: Check = { name: 'workload', ...found };
  const successes: Check = { name: 'successes', ...checkSuccesses(history, tape) };
  const required = settings.availability ?? null;
  const availability: Check[] =
    required === null ? [] : [{ name: 'availability', ...findingOf(checkAvailability(history, required)) }];
  return {
    // Too few successes explain an undecided workload best.
    ...judgementBy(worstOf([successes, workload, ...availability]) ?? workload, history, messages),
    checks: [workload, successes, ...availability],
    ...(stableLatencies && { stableLatencies }),
    notes: [notes, incompleteAnswers(history), shortLoadNote(settings) ?? []].flat(),
  };
}

/** A judgement that rests on one check. */
export function judgementBy(check: Check, history: readonly TestOperation[], messages: number): Judgement {
  const { name: _, ...finding } = check;
  const counts = { all: history.length, ok: 0, fail: 0, unknown: 0 };
  for (const { status } of history) counts[status] += 1;
  return {
    ...finding,
    checks: [check],
    counts,
    availability: counts.ok / Math.max(counts.all, 1),
    messagesPerOperation: messages / Math.max(counts.all, 1),
    notes: [],
  };
}

/** A violation in the beginning of a history that nothing later can explain. */
export function certainViolation(
  settings: WorkloadSettings,
  history: readonly TestOperation[],
): (Check & WorkloadFinding) | undefined {
  const { check, finalTask, checkBeginning } = WORKLOADS[settings.workload];
  // Without recovery and final reads, a late element would look lost.
  const found = finalTask === undefined ? check(history, settings) : checkBeginning?.(history);
  if (found?.verdict === 'violated') return { name: 'workload', ...found };
  if (settings.availability !== 1) return undefined;
  const ended = history.filter((one) => one.return !== null);
  const { verdict, message, operations } = findingOf(checkAvailability(ended, 1));
  const indices = operations.flatMap((index) => ended[index] ?? []).map((one) => history.indexOf(one));
  return verdict === 'violated' ? { name: 'availability', verdict, message, operations: indices } : undefined;
}

function incompleteAnswers(history: readonly TestOperation[]): readonly string[] {
  const incomplete = history.filter(({ error }) => error?.startsWith(INCOMPLETE));
  return incomplete
    .slice(0, 1)
    .map(
      ({ node, error = '' }) =>
        `${count(incomplete.length, 'incomplete answer')} did not count: ${node}’s ${error.slice(INCOMPLETE.length)}. Send the field even if it is 0 or empty.`,
    );
}
