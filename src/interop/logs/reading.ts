/** What the readers of logs share: progress, refusals and counts of irregular lines. */
import { fail, type Result } from '../../core/base/result.ts';
import type { Irregular } from './imported-log.ts';

/** Runs a part of the work, and yields the share of the whole that `progress` computes from each of its steps. */
export function* reporting<Step, Value>(
  work: Generator<Step, Value>,
  progress: (step: Step, slice: number) => number,
): Generator<number, Value> {
  for (let slice = 0; ; slice += 1) {
    const step = work.next();
    if (step.done === true) return step.value;
    yield progress(step.value, slice);
  }
}

export function refusal(message: string, line?: number): Result<never> {
  return fail([{ path: '', message, ...(line !== undefined && { line }) }]);
}

export function irregular(lines: readonly number[]): Irregular {
  return { count: lines.length, first: lines.reduce((first, line) => Math.min(first, line), lines[0] ?? 0) };
}
