/** The library's entry (docs/library.md). The commands call the same functions underneath. */

import { CHECK_HISTORY_OPTIONS, checkParsedHistory, parseHistory, readCheckOptions } from './check-history.ts';
import { explainRun, readMapFault } from './explain.ts';
import { EXPLORE_OPTIONS, exploreScenario } from './explore.ts';
import { linkTo } from './link.ts';
import { openScenario } from './open-scenario.ts';
import { knownOptions } from './options.ts';
import { describeRules, openProtocol } from './rules.ts';
import { warnOfMarks, warnOfMarksAndPlot } from './run-warnings.ts';
import { readUntil, runScenario, traceText } from './simulate.ts';
import { planSweep, SWEEP_OPTIONS } from './sweep-plan.ts';
import { sweepResult } from './sweep-result.ts';
import { runSweep } from './sweep-threads.ts';
import type { SweepOptions, SweepResult } from './sweep-types.ts';
import type {
  CheckHistoryOptions,
  CheckHistoryResult,
  CheckTransactionsOptions,
  CheckTransactionsResult,
  ExplainOptions,
  Explanation,
  ExploreOptions,
  ExploreResult,
  HistoryInput,
  LinkOptions,
  Rule,
  ScenarioInput,
  SimulateOptions,
  Trace,
  VerifyOptions,
  VerifyResult,
} from './types.ts';
import { VERIFY_OPTIONS, verifyScenario } from './verify.ts';

export { InputError } from './input-error.ts';
export type * from './sweep-types.ts';
export type * from './types.ts';

/** Runs a scenario and returns its trace. */
export async function simulate(scenario: ScenarioInput, options?: SimulateOptions): Promise<Trace> {
  const { onWarning, until } = knownOptions(options, ['until', 'onWarning']);
  return JSON.parse(traceText(runScenario(await openScenario(scenario, onWarning), readUntil(until))));
}

/** Tells a run in words: its moments, its outcome, and the effect of each fault. */
export async function explain(scenario: ScenarioInput, options?: ExplainOptions): Promise<Explanation> {
  const { onWarning, map } = knownOptions(options, ['map', 'onWarning']);
  const fault = readMapFault(map);
  const run = runScenario(await openScenario(scenario, onWarning), undefined);
  warnOfMarks(run, onWarning);
  return explainRun(run, fault);
}

/** Tries every order of messages and timers within a budget. */
export async function verify(scenario: ScenarioInput, budget?: VerifyOptions): Promise<VerifyResult> {
  const { onWarning, onProgress, ...rest } = knownOptions(budget, [...VERIFY_OPTIONS, 'onWarning', 'onProgress']);
  return verifyScenario(await openScenario(scenario, onWarning), rest, onProgress);
}

/** Searches seeds and faults. Returns the smallest run that breaks the claim or shows the situation, or null. */
export async function explore(scenario: ScenarioInput, options: ExploreOptions): Promise<ExploreResult | null> {
  const { onWarning, onProgress, ...rest } = knownOptions(options, [...EXPLORE_OPTIONS, 'onWarning', 'onProgress']);
  return exploreScenario(await openScenario(scenario, onWarning), rest, onProgress);
}

/** Runs a scenario with many seeds for each value of its settings, and measures every run. */
export async function sweep(scenario: ScenarioInput, options?: SweepOptions): Promise<SweepResult> {
  const { onWarning, onProgress, ...rest } = knownOptions(options, [...SWEEP_OPTIONS, 'onWarning', 'onProgress']);
  const planned = await planSweep(await openScenario(scenario, onWarning), rest, onWarning);
  return sweepResult(await runSweep(planned, onProgress));
}

/** Checks a history of operations against a consistency model. */
export async function checkHistory(history: HistoryInput, options: CheckHistoryOptions): Promise<CheckHistoryResult>;
/** Too low an availability is a violation without an anomaly. */
export async function checkHistory(
  history: string | readonly object[],
  options: CheckTransactionsOptions & { readonly availability: number | 'total' },
): Promise<CheckHistoryResult | CheckTransactionsResult>;
/** Checks a Jepsen history of transactions against an isolation level. */
export async function checkHistory(
  history: string | readonly object[],
  options?: CheckTransactionsOptions,
): Promise<CheckTransactionsResult>;
export async function checkHistory(
  history: unknown,
  options?: CheckHistoryOptions | CheckTransactionsOptions,
): Promise<CheckHistoryResult | CheckTransactionsResult> {
  const { onProgress, ...rest } = knownOptions(options, [...CHECK_HISTORY_OPTIONS, 'onProgress']);
  const request = readCheckOptions(rest);
  return checkParsedHistory(parseHistory(history, request), request, onProgress);
}

/** Returns the link that opens a scenario in the lab. */
export async function toLink(scenario: ScenarioInput, options?: LinkOptions): Promise<string> {
  const { onWarning, base } = knownOptions(options, ['base', 'onWarning']);
  const opened = await openScenario(scenario, onWarning);
  const link = linkTo(opened, base);
  await warnOfMarksAndPlot(opened, onWarning);
  return link;
}

/** Lists the rules of a protocol, such as `raft`. The list is empty if it has none. */
export async function rules(protocol: string): Promise<readonly Rule[]> {
  return describeRules(await openProtocol(protocol));
}
