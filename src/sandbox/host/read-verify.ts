/** Reads `task.verify`: the orders of events in which an answer must hold. */
import type { Json } from '../../core/model/scenario.ts';
import { readBudget, type TaskBudget } from './read-budget.ts';

/** The largest `states` fits into the memory of a phone's browser. */
const BOUNDS = {
  operations: { min: 0, max: 1_000, fallback: 1_000 },
  depth: { min: 1, max: 1_000, fallback: 1_000 },
  states: { min: 1, max: 5_000_000, fallback: 500_000 },
} as const;

export type TaskVerify = TaskBudget & Readonly<Record<keyof typeof BOUNDS, number>>;

export function readVerify(record: Readonly<Record<string, Json>>, addProblem: (message: string) => void): TaskVerify {
  const boundOf = (key: keyof typeof BOUNDS) => {
    const { min, max, fallback } = BOUNDS[key];
    const value = record[key] ?? fallback;
    if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max) return value;
    addProblem(`verify.${key} is a number from ${min} to ${max}`);
    return fallback;
  };
  return {
    ...readBudget(record, 'verify', Object.keys(BOUNDS), addProblem),
    operations: boundOf('operations'),
    depth: boundOf('depth'),
    states: boundOf('states'),
  };
}
