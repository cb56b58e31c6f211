/** Complete searches with growing budgets, for somebody who does not want to choose one. */
import { type Coverage, coverageOf } from './coverage.ts';
import type { Limits } from './search.ts';
import type { System } from './system.ts';
import type { ReadyTask, Task } from './task.ts';
import { type Helper, type Host, type SearchOutcome, searchAll } from './together.ts';

/** Each budget includes those before it, so the last complete one says all. */
const BUDGETS: readonly (readonly [timeouts: number, crashes: number])[] = [
  [0, 0],
  [1, 0],
  [2, 0],
  [2, 1],
  [3, 1],
  [4, 1],
  [4, 2],
  [6, 2],
  [8, 3],
];

/** What the search of one budget has shown. It holds no states. */
export interface BudgetReport {
  readonly limits: Limits;
  readonly coverage: Coverage;
  /** The number of states by level. */
  readonly levels: readonly number[];
  readonly states: number;
  readonly transitions: number;
  /** All states up to this depth were checked. */
  readonly depth: number;
  /**
   * `never` is a proof for this budget. Two others are proofs that say too little: in `idle` no server's state changed,
   * and in `vacuous` a part of the goal was out of reach. `unchecked`: all states were visited, but a claim was not
   * checked, or a violation not shown. `limit`: time or memory ran out.
   */
  readonly answer: 'found' | 'never' | 'idle' | 'vacuous' | 'unchecked' | 'limit';
}

export interface Attempt extends Omit<SearchOutcome, 'search'> {
  readonly report: BudgetReport;
  /** `memory` stands for the limits on states and depth. */
  readonly ranOutOf: 'time' | 'memory' | undefined;
}

export function growingBudgets(
  { scenario, claim, limits }: Task,
  mostCrashes = Number.POSITIVE_INFINITY,
): readonly Limits[] {
  // Without a crash, a goal that asks for one is never reached, which tells nobody anything.
  const least = claim !== undefined && /\b(crash|restart|down)\b/i.test(scenario.goal ?? '') ? 1 : 0;
  return BUDGETS.map(([timeouts, crashes]) => ({
    ...limits,
    timeouts,
    crashes: Math.min(Math.max(crashes, least), mostCrashes),
  })).filter(
    ({ timeouts, crashes }, index, all) => timeouts !== all[index - 1]?.timeouts || crashes !== all[index - 1]?.crashes,
  );
}

/** Searches one budget after the other, until one has a violation or is too large. Only one search is in memory. */
export async function* searchBudgets(
  ready: ReadyTask,
  budgets: readonly Limits[],
  helpers: readonly Helper[],
  host: Host,
): AsyncGenerator<Attempt> {
  for (const limits of budgets) {
    const attempt = await searchBudget({ ...ready, task: { ...ready.task, limits } }, helpers, host);
    yield attempt;
    if (attempt.found !== undefined || attempt.unplaced > 0 || attempt.report.answer === 'limit') return;
  }
}

async function searchBudget(ready: ReadyTask, helpers: readonly Helper[], host: Host): Promise<Attempt> {
  const outcome = await searchAll(ready.task, helpers, host);
  const { search, found, unplaced } = outcome;
  const { states, transitions, depth, status } = search.progress;
  const coverage = coverageOf(ready, outcome);
  const answer = answerOf(outcome, coverage);
  return {
    report: { limits: ready.task.limits, coverage, levels: search.levels, states, transitions, depth, answer },
    ranOutOf: answer !== 'limit' ? undefined : status === 'running' ? 'time' : 'memory',
    found,
    unplaced,
  };
}

function answerOf(
  { search, found }: SearchOutcome,
  { complete, hasOwnClaim, unseen }: Coverage,
): BudgetReport['answer'] {
  if (found !== undefined) return 'found';
  if (search.progress.status !== 'complete') return 'limit';
  if (!complete || !hasOwnClaim) return 'unchecked';
  if (isIdle(search.system)) return 'idle';
  return unseen === undefined || unseen.reason === 'excluded' ? 'never' : 'vacuous';
}

/** Whether each server has only one state before its first crash. */
function isIdle({ processes: { locals, scenario } }: System): boolean {
  const lanes = locals.flatMap(({ lane, up, starts }) =>
    lane < scenario.processes.length && up && starts === 1 ? [lane] : [],
  );
  return new Set(lanes).size === lanes.length;
}
