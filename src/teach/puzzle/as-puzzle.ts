/** Makes a puzzle of a scenario that has a goal. */
import * as strings from '#strings/puzzles.ts';
import type { Budget } from '../../analysis/verify/actions.ts';
import { fail, type Result } from '../../core/base/result.ts';
import { takeOver } from '../../core/hand/play.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { DEFAULTS } from '../../core/scenario/defaults.ts';
import { normalScenario } from '../../core/scenario/normal.ts';
import { formatProblems } from '../../core/scenario/problems.ts';
import { withPlainWork } from '../../core/sim/as-written.ts';
import { loadedSandbox, loadProtocolOf } from '../../protocols/loading.ts';
import { type Puzzle, puzzleOf } from './puzzle.ts';

/**
 * The puzzle has what `verify` searches: the scenario's operations and triggers, and none of its other faults. Open its
 * `start` with its `protocol`.
 */
export async function asPuzzle(scenario: Scenario, budget: Budget): Promise<Result<Puzzle, string>> {
  const { goal, code, faults, workload, model } = withPlainWork(scenario);
  if (goal === undefined) return fail('This scenario has no goal line');
  const { timeouts, crashes, losses, duplicates } = budget;
  const puzzle = { timeouts, crashes, losses, duplicates };
  const task = `task: { text: ${JSON.stringify(strings.reach(goal))}, puzzle: ${JSON.stringify(puzzle)} }`;
  await loadProtocolOf(scenario);
  const text = code === undefined ? `export default {\n  ${task},\n}` : loadedSandbox()?.withTask(code.text, task);
  if (text === undefined) return fail('The code must be written as export default { … }');
  const draft: Scenario = {
    ...scenario,
    code: { line: 1, ...code, text },
    model: { timing: DEFAULTS.model.timing, process: model.process },
    workload,
    faults: faults.filter(({ kind }) => kind === 'trigger'),
  };
  const protocol = await loadProtocolOf(draft);
  if (protocol === undefined) return fail('The protocol could not be loaded');
  const normal = normalScenario(takeOver(draft, 0), protocol);
  return normal.ok ? puzzleOf({ scenario: normal.value, protocol }, puzzle) : fail(formatProblems(normal.error));
}
