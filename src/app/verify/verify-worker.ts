/** Tries every order of events in a worker. One worker leads the search; the others expand parts of each level for it. */

import { expose, transfer, wrap } from 'comlink';
import * as strings from '#strings/explore.ts';
import { storyOf } from '../../analysis/explore/story.ts';
import { violationIn } from '../../analysis/explore/target.ts';
import { type Coverage, coverageOf } from '../../analysis/verify/coverage.ts';
import type { Limits, Order } from '../../analysis/verify/search.ts';
import { Grapher, MOST_DRAWN, type StateGraph } from '../../analysis/verify/state-graph.ts';
import { type ReadyTask, readyTask, type Task } from '../../analysis/verify/task.ts';
import { runTo } from '../../analysis/verify/to-scenario.ts';
import { type Helper, helperFor, searchAll } from '../../analysis/verify/together.ts';
import { printText } from '../../core/scenario/print.ts';
import { parseText } from '../../core/scenario/text.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Scenario } from '../../core/sim/scenario.ts';
import { loaded, loadFor, protocolOf } from '../../protocols/loading.ts';
import { createProgressTimer, reportProgress } from '../../scheduling/worker.ts';
import type { ExploreResult } from '../explore/explore-worker.ts';

export interface VerifyRequest {
  readonly text: string;
  /** The line on which the code begins in the editor. Warnings count from there, though `text` may be shorter. */
  readonly codeLine?: number | undefined;
  /** undefined: all safety claims. */
  readonly claim: string | undefined;
  readonly limits: Limits;
  readonly seconds: number;
}

export interface VerifyOutcome {
  /** `limit`: the time or the number of states ran out. */
  readonly phase: 'found' | 'complete' | 'limit';
  readonly coverage: Coverage;
  readonly result: ExploreResult | undefined;
  /** The number of states by level. */
  readonly levels: readonly number[];
  /** All states and transitions, if they are few. */
  readonly graph: StateGraph | undefined;
}

const api = { verify, help, runToState };
export type VerifyApi = typeof api;
expose(api);

async function read({ text, codeLine, claim, limits }: VerifyRequest): Promise<ReadyTask> {
  const [missing] = await loadFor(text);
  const parsed = parseText(text, loaded);
  const protocol = parsed.ok ? protocolOf(parsed.value) : undefined;
  if (missing !== undefined) throw new Error(missing.message);
  if (!parsed.ok) throw new Error(parsed.error[0]?.message);
  if (protocol === undefined) throw new Error(strings.noSuchProtocol);
  const { code } = parsed.value;
  const scenario =
    code === undefined ? parsed.value : { ...parsed.value, code: { ...code, line: codeLine ?? code.line } };
  const ready = readyTask({ scenario, protocol, claim, limits });
  if (!ready.ok) throw new Error(ready.error);
  return ready.value;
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
  const { scenario, protocol, claim, limits } = task;
  const deadline = performance.now() + request.seconds * 1000;
  const isProgressDue = createProgressTimer();
  const outcome = await searchAll(task, helperPorts.map(helperAt), {
    timeLeft: () => deadline - performance.now(),
    wait: (ms) => new Promise((resolve) => setTimeout(() => resolve(undefined), ms)),
    onProgress: ({ progress }) => isProgressDue() && reportProgress(progress),
  });
  const { search, found, unplaced } = outcome;
  const { progress, levels } = search;
  reportProgress(progress);
  if (found === undefined && unplaced > 0) throw new Error(strings.violationsWereFoundThatNo(unplaced));
  const phase = found !== undefined ? 'found' : progress.status === 'complete' ? 'complete' : 'limit';
  const result = found && explain(found.shown, protocol, found.violation.claim);
  const coverage = coverageOf(ready, outcome);
  const states = levels.slice(0, found?.actions.length).reduce((sum, level) => sum + level, 0);
  const isDrawn = phase !== 'limit' && states <= MOST_DRAWN;
  last = isDrawn ? { task, grapher: Grapher.of(scenario, protocol, claim, limits, found) } : undefined;
  return { phase, coverage, result, levels, graph: last?.grapher.graph };
}

/** A scenario that reaches a state of the graph, and when it does. */
function runToState(state: number): { readonly text: string; readonly at: number } {
  const run = last && runTo(last.task.scenario, last.task.protocol, last.grapher.system, last.grapher.wayTo(state));
  if (last === undefined || run === undefined) throw new Error(strings.thisStateCannotBeShown);
  return { text: printText(run.scenario, last.task.protocol), at: run.at };
}

function explain(scenario: Scenario, protocol: ProtocolDefinition, claim: string): ExploreResult {
  const hit = violationIn(scenario, protocol, claim);
  const { at, events, simulation } = hit;
  // The message of a claim in user code may say only that it failed, so the claim's sentence is added.
  const own = protocol.monitors.find(({ id, untimed }) => id === claim && untimed !== undefined);
  const message = own === undefined ? hit.message : `${own.claim}: ${hit.message}`;
  const span = storyOf(simulation.trace, scenario.faults, events);
  return { text: printText(scenario, protocol), at, message, events, span };
}
