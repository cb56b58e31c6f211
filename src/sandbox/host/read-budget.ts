/** Reads the budget of a task: how many timeouts and faults one run may have. */
import { unknownWord } from '../../core/base/sentences.ts';
import type { Json } from '../../core/model/scenario.ts';

const BUDGET_KEYS = ['timeouts', 'crashes', 'losses', 'duplicates'] as const;
/** No search gets through more. */
const MAX_COUNT = 100;

export type TaskBudget = Readonly<Record<(typeof BUDGET_KEYS)[number], number>>;

/** What is left out is 0. `name`: the key of the task that holds `record`; `otherKeys`: what else it may say. */
export function readBudget(
  record: Readonly<Record<string, Json>>,
  name: string,
  otherKeys: readonly string[],
  addProblem: (message: string) => void,
): TaskBudget {
  const known = [...otherKeys, ...BUDGET_KEYS];
  const unknown = Object.keys(record).find((key) => !known.includes(key));
  if (unknown !== undefined) addProblem(unknownWord(unknown, `nothing that ${name} says`, known));
  const countOf = (key: keyof TaskBudget) => {
    const count = record[key] ?? 0;
    if (typeof count === 'number' && Number.isInteger(count) && count >= 0 && count <= MAX_COUNT) return count;
    addProblem(`${name}.${key} is a number from 0 to ${MAX_COUNT}`);
    return 0;
  };
  return {
    timeouts: countOf('timeouts'),
    crashes: countOf('crashes'),
    losses: countOf('losses'),
    duplicates: countOf('duplicates'),
  };
}
