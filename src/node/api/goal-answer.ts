/** The answer to a goal, from its own run or from the searches of one or more budgets. */
import * as strings from '#strings/explore.ts';
import { type Hit, hitIn, targetNamed, violationIn } from '../../analysis/explore/target.ts';
import { budgetOf, shortageOf } from '../../analysis/verify/budget-words.ts';
import { type Attempt, growingBudgets } from '../../analysis/verify/growing.ts';
import type { Limits } from '../../analysis/verify/search.ts';
import { leavesModel, type ReadyTask, type Task } from '../../analysis/verify/task.ts';
import { unseenNote } from '../../analysis/verify/unseen-note.ts';
import { present } from '../../core/base/assert.ts';
import { atOnce } from '../../core/base/at-once.ts';
import { asSentence, joined } from '../../core/base/words.ts';
import { goalWarning } from '../../core/scenario/hints/goal-warning.ts';
import { encodeLink } from '../../core/scenario/link/link.ts';
import { printText } from '../../core/scenario/text/print.ts';
import { GOAL } from '../../core/sim/goal/goal.ts';
import { misfitOf } from '../../core/sim/goal/goal-situation.ts';
import { doubtsAbout } from '../../story/loopholes.ts';
import type { GoalAnswer, VerifyResult } from './types.ts';

const NO_RUN = { scenario: null, link: null };
const NO_SEARCH = { states: 0, transitions: 0, depth: 0, complete: false, statesPerSecond: 0, violation: null };

export function answerWithoutSearch(task: Task, mayUseOwnRun: boolean): VerifyResult | undefined {
  const misfit = misfitOf(task.protocol);
  if (misfit !== undefined) {
    const note = asSentence(`The goal is not judged: ${misfit}`);
    return { goal: { note, reached: null, ...NO_RUN }, ...NO_SEARCH, checked: [], leftAside: note };
  }
  const hit = mayUseOwnRun ? ownHit(task) : undefined;
  const leftAside = 'The scenario’s own run reaches the goal, so no other was tried. Give a budget for a shortest one.';
  return hit && { goal: yes(hit, false), ...NO_SEARCH, checked: [GOAL], leftAside };
}

/** The budgets of the page, and the command's default. That one may take all the time, so a crash is tried before it. */
export function budgetsFor(task: Task): readonly Limits[] {
  const budgets = growingBudgets(task);
  if (budgets[0]?.crashes !== 0) return budgets;
  const size = ({ timeouts, crashes }: Limits) => timeouts + crashes;
  return [{ ...task.limits, timeouts: 1, crashes: 1 }, task.limits, ...budgets].sort((a, b) => size(a) - size(b));
}

/** "Never" needs a complete search with at least the task's own timeouts, so a slow machine cannot weaken it. */
export function decidingAttempt({ task }: ReadyTask, attempts: readonly Attempt[]): Attempt {
  const last = present(attempts.at(-1), 'attempt');
  const isProof = ({ report }: Attempt) => report.coverage.complete && report.limits.timeouts >= task.limits.timeouts;
  return (last.ranOutOf && last.unplaced === 0 && attempts.findLast(isProof)) || last;
}

export function goalAnswer(ready: ReadyTask, { found, report }: Attempt, attempts: readonly Attempt[]): GoalAnswer {
  const { protocol, claim } = ready.task;
  const { complete, unseen } = report.coverage;
  const budget = { timeouts: report.limits.timeouts, crashes: report.limits.crashes };
  if (found !== undefined)
    return {
      ...yes(violationIn(found.shown, protocol, found.violation.claim), leavesModel(found.shown, ready)),
      budget,
    };
  const proof = complete ? report : attempts.findLast((one) => one.report.coverage.complete)?.report;
  const warning = claim === GOAL ? atOnce(goalWarning(ready.asked, protocol)) : undefined;
  const note = joined([
    warning && asSentence(strings.warning(warning)),
    proof && strings.notWith(budgetOf(proof)),
    proof && shortageOf(attempts.at(-1)?.ranOutOf),
    ownHit({ ...ready.task, scenario: ready.asked }) && 'But the scenario’s own run, which has no budget, reaches it.',
    complete && unseen ? unseenNote(unseen) : undefined,
  ]);
  return { ...(note && { note }), reached: complete ? false : null, ...NO_RUN, budget };
}

/** Empty if nothing qualifies the yes. */
export function doubtsNote({ target, simulation }: Hit): string {
  const doubts = target.id === GOAL ? atOnce(doubtsAbout(simulation)) : [];
  return doubts.length === 0 ? '' : joined([strings.yesBut, ...doubts.map(({ text }) => text)]);
}

function ownHit({ scenario, protocol, claim = GOAL }: Task): Hit | undefined {
  return hitIn(scenario, protocol, targetNamed(protocol, claim));
}

function yes(hit: Hit, isOutside: boolean): GoalAnswer {
  const { scenario, protocol } = hit.simulation;
  const outside = isOutside ? [strings.yesOutsideTheModel, strings.runIgnoresTheBound] : [];
  const note = joined([...outside, doubtsNote(hit)]);
  const link = encodeLink(scenario, protocol, { at: hit.at });
  return { ...(note && { note }), reached: true, scenario: printText(scenario, protocol), link };
}
