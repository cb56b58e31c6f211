/** Tries every order of events in a worker. One worker leads the search; the others expand parts of each level for it. */

import { expose, transfer, wrap } from 'comlink';
import * as strings from '#strings/explore.ts';
import type { Allowance } from '../../../analysis/explore/space.ts';
import { violationIn } from '../../../analysis/explore/target.ts';
import { type Attempt, type BudgetReport, growingBudgets, searchBudgets } from '../../../analysis/verify/growing.ts';
import { isDecidable, situationNamed } from '../../../analysis/verify/never.ts';
import type { Limits, Order, Progress } from '../../../analysis/verify/search.ts';
import { Grapher, MAX_DRAWN, type StateGraph } from '../../../analysis/verify/state-graph.ts';
import { leavesModel, type ReadyTask, readyTask, type Task } from '../../../analysis/verify/task.ts';
import { runTo } from '../../../analysis/verify/to-scenario.ts';
import { type Helper, type Host, helperFor, type SearchOutcome } from '../../../analysis/verify/together.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { createProgressTimer, reportProgress } from '../../../scheduling/worker.ts';
import { loadSubject } from '../../document/catalog/read-subject.ts';
import type { ExploreResult } from './explore-worker.ts';

export interface VerifyRequest {
  readonly text: string;
  /** The line on which the code begins in the editor. Warnings count from there, though `text` may be shorter. */
  readonly codeLine?: number | undefined;
  /** undefined: all safety claims. */
  readonly claim: string | undefined;
  readonly limits: Limits;
  /** With it, growing numbers of timeouts and crashes are tried, in place of those of `limits`. */
  readonly growsWithin: Allowance | undefined;
  readonly seconds: number;
}

/** A report is sent for each budget that is complete. */
export type VerifyProgress = Pick<Progress, 'states' | 'depth'> | { readonly report: BudgetReport };

interface VerifyOutcome {
  readonly ranOutOf?: Attempt['ranOutOf'];
  readonly report: BudgetReport | undefined;
  readonly result: ExploreResult | undefined;
  /** All states and transitions, if they are few. */
  readonly graph: StateGraph | undefined;
}

const report = reportProgress<VerifyProgress>;
const api = { verify, help, runToState };
export type VerifyApi = typeof api;
expose(api);

async function read({ text, codeLine, claim, limits }: VerifyRequest): Promise<ReadyTask> {
  const subject = await loadSubject(text);
  if (!subject.ok) throw new Error(subject.error[0]?.message);
  const { scenario: parsed, protocol } = subject.value;
  const { code } = parsed;
  const scenario = code === undefined ? parsed : { ...parsed, code: { ...code, line: codeLine ?? code.line } };
  const ready = readyTask({ scenario, protocol, claim, limits });
  if (!ready.ok) throw new Error(isOnlyForRuns(protocol, claim) ? strings.onlyRunsShowThis : ready.error);
  return ready.value;
}

/** `readyTask` refuses these in the words of the command line. */
function isOnlyForRuns(protocol: ProtocolDefinition, id: string | undefined): boolean {
  const situation = situationNamed(protocol, id);
  if (situation !== undefined) return !isDecidable(situation);
  return protocol.monitors.some((one) => one.id === id && one.type === 'liveness' && one.untimed === undefined);
}

/** Serves the leader at the other end of `port`. It never resolves, so that the caller learns if this worker dies. */
async function help(request: VerifyRequest, port: MessagePort): Promise<never> {
  const expand = helperFor((await read(request)).task);
  expose((order: Order) => {
    const part = expand(order);
    return transfer(part, [part.offers.buffer]);
  }, port);
  return new Promise(() => {});
}

function helperAt(port: MessagePort): Helper {
  const expand = wrap<Helper>(port);
  return (order) => expand(order instanceof Int32Array ? transfer(order, [order.buffer]) : order);
}

/** The states of the last search, for `runToState`. */
let last: { readonly task: Task; readonly grapher: Grapher } | undefined;

/** `helperPorts` lead to workers that were asked to `help`. */
async function verify(request: VerifyRequest, helperPorts: readonly MessagePort[]): Promise<VerifyOutcome> {
  const ready = await read(request);
  const { task } = ready;
  const { scenario, protocol, claim } = task;
  const deadline = performance.now() + request.seconds * 1000;
  const isProgressDue = createProgressTimer();
  const host: Host = {
    timeLeft: () => deadline - performance.now(),
    wait: (ms) => new Promise((resolve) => setTimeout(() => resolve(undefined), ms)),
    onProgress: ({ progress: { states, depth } }) => isProgressDue() && report({ states, depth }),
  };
  const { growsWithin } = request;
  const budgets = growsWithin ? growingBudgets(task, growsWithin.crashes) : [task.limits];
  let best: BudgetReport | undefined;
  let ranOutOf: Attempt['ranOutOf'];
  let found: SearchOutcome['found'];
  for await (const attempt of searchBudgets(ready, budgets, helperPorts.map(helperAt), host)) {
    const { states, depth } = attempt.report;
    found = attempt.found;
    ranOutOf = attempt.ranOutOf;
    report({ states, depth });
    if (found === undefined && attempt.unplaced > 0)
      throw new Error(strings.violationsWereFoundThatNo(attempt.unplaced));
    if (found !== undefined || isComplete(attempt.report) || !isComplete(best)) best = attempt.report;
    if (isComplete(attempt.report)) report({ report: attempt.report });
  }
  // Here a timer may fire at any moment. If the chosen faults cannot cause that, the run is no answer.
  if (growsWithin?.isTimely && found?.actions.some(({ kind }) => kind === 'timeout'))
    return { report: best, result: undefined, graph: undefined };
  const states = best?.levels.slice(0, found?.actions.length).reduce((sum, level) => sum + level, 0) ?? 0;
  const drawn = best?.answer !== 'limit' && states <= MAX_DRAWN ? best : undefined;
  last = drawn && { task, grapher: Grapher.of(scenario, protocol, claim, drawn.limits, found) };
  const result = found && {
    ...explain(found.shown, protocol, found.violation.claim),
    leavesModel: leavesModel(found.shown, ready),
  };
  return { report: best, ranOutOf, result, graph: last?.grapher.graph };
}

function isComplete(report: BudgetReport | undefined): boolean {
  return report?.answer === 'never' || report?.answer === 'vacuous';
}

/** A scenario that reaches a state of the graph, and when it does. */
function runToState(state: number): { readonly text: string; readonly at: number } {
  const run = last && runTo(last.task.scenario, last.task.protocol, last.grapher.system, last.grapher.wayTo(state));
  if (last === undefined || run === undefined) throw new Error(strings.thisStateCannotBeShown);
  return { text: printText(run.scenario, last.task.protocol), at: run.at };
}

function explain(scenario: Scenario, protocol: ProtocolDefinition, claim: string): ExploreResult {
  const hit = violationIn(scenario, protocol, claim);
  const { at, events } = hit;
  // The message of a claim in user code may say only that it failed, so the claim's sentence is added.
  const own = protocol.monitors.find(({ id, untimed }) => id === claim && untimed !== undefined);
  const message = own === undefined ? hit.message : `${own.claim}: ${hit.message}`;
  return { text: printText(scenario, protocol), at, message, events };
}
