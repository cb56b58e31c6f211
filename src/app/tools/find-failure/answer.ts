/** Puts the states of the random and the complete search into one answer. */

import * as strings from '#strings/explore.ts';
import { budgetOf, shortageOf } from '../../../analysis/verify/budget-words.ts';
import type { BudgetReport } from '../../../analysis/verify/growing.ts';
import { situationNamed } from '../../../analysis/verify/never.ts';
import { unseenNote, wrongValueNote } from '../../../analysis/verify/unseen-note.ts';
import { joined } from '../../../core/base/words.ts';
import { GOAL } from '../../../core/sim/goal/goal.ts';
import { withGoal } from '../../../core/sim/goal/goal-situation.ts';
import { heightOf, needOf, partsOf } from '../../../core/sim/goal/parts.ts';
import { changedRules } from '../../../story/departures.ts';
import type { ExploreState } from '../search-jobs/explore-run.ts';
import type { ExploreResult } from '../search-jobs/explore-worker.ts';
import type { VerifyState } from '../search-jobs/verify-run.ts';
import { changedOptions, type Question, scenarioToSearch, targetsIn } from './settings.ts';

export interface Answer {
  /** `yes`: a goal or situation is reached. `outside`: the run leaves the timing model. Only a complete search gives `never`. */
  readonly kind: 'searching' | 'yes' | 'violated' | 'outside' | 'never' | 'not-found' | 'failed';
  readonly headline: string;
  /** What qualifies the headline, and what to do next. */
  readonly details: readonly string[];
  /** Budgets and counts, which are folded away. */
  readonly method: readonly string[];
}

/** So many terms or ballots above the initial state take all the timeouts of a budget. */
const HIGH = 4;

type Verdict = Omit<Answer, 'method'>;

export function answerOf(question: Question, random: ExploreState, complete: VerifyState): Answer {
  const verdict = verdictOf(question, random, complete);
  const method = methodOf(verdict, question, random, complete).filter((text) => typeof text === 'string');
  return { ...verdict, method };
}

function methodOf(
  { kind }: Verdict,
  question: Question,
  random: ExploreState,
  complete: VerifyState,
): readonly (string | false | undefined)[] {
  const { report, states, depth } = complete;
  const { status, done } = random;
  const result = resultOf(random, complete);
  if (result !== undefined)
    return [result === complete.result ? report && strings.theShortestRun(budgetOf(report)) : howShort(random)];
  if (kind === 'never')
    return [report && ordersTried(question, report), done > 0 && strings.randomRunsFoundNothing(done)];
  const runs =
    status === 'running'
      ? strings.runsSoFar
      : status === 'stopped'
        ? strings.stoppedAfterRuns
        : strings.notInRandomRuns;
  const isCut = complete.status !== 'running' && (report?.answer ?? 'limit') === 'limit';
  return [
    status !== 'idle' && runs(done),
    isCut ? strings.notComplete(depth, states) : strings.statesStepsDeep(states, depth),
  ];
}

function verdictOf(question: Question, random: ExploreState, complete: VerifyState): Verdict {
  const { settings } = question;
  const { report } = complete;
  const isWanted = looksForGoal(question);
  const proof = report?.answer === 'never' ? report : undefined;
  const result = resultOf(random, complete);
  if (result?.leavesModel)
    return answer('outside', isWanted ? strings.yesOutsideTheModel : strings.violatedOutsideTheModel, [
      strings.runIgnoresTheBound,
      random.status === 'running' ? strings.searchingWithinTheModel : undefined,
      ...assumptionsOf(question),
    ]);
  if (result !== undefined) {
    if (isWanted) return answer('yes', strings.yes, [...assumptionsOf(question), orderNote(question)]);
    return answer('violated', strings.aClaimIsViolated, []);
  }
  if (random.status === 'running' || complete.status === 'running') {
    // A wrong word need not wait for the end.
    const unseen = report?.coverage.unseen;
    const warning = unseen?.reason === 'unknown' ? unseenNote(unseen) : undefined;
    return answer('searching', strings.searching, [proof && strings.neverSoFar(budgetOf(proof)), warning]);
  }
  if (random.status === 'failed') return answer('failed', strings.itDidNotWork(random.error), []);
  const refusal = complete.status === 'failed' ? strings.notEveryOrder(complete.error) : undefined;
  if (refusal !== undefined && settings.isExact) return answer('failed', refusal, []);
  if (proof !== undefined)
    return answer('never', neverHeadline(isWanted, proof, complete), [
      ...limitsOf(question, proof),
      strings.withMoreItMayHappen,
      refusal,
    ]);
  const hasSituations = !isWanted && (question.protocol.situations ?? []).length > 0;
  return answer('not-found', strings.notFound, [
    ...(refusal === undefined ? whyNoProof(question, complete) : [refusal, strings.searchLonger]),
    hasSituations ? strings.lookForASituation : undefined,
  ]);
}

/** The run to show. A shortest one is best, unless it leaves the scenario's model. */
export function resultOf(random: ExploreState, { result }: VerifyState): ExploreResult | undefined {
  return result?.leavesModel ? (random.result ?? result) : (result ?? random.result);
}

function neverHeadline(isWanted: boolean, proof: BudgetReport, { status, ranOutOf }: VerifyState): string {
  const end = status === 'stopped' ? strings.stoppedBeforeMore : shortageOf(ranOutOf);
  return joined([(isWanted ? strings.notWith : strings.noViolationWith)(budgetOf(proof)), end]);
}

/** A situation counts as a goal: reaching it is good news. */
export function looksForGoal(question: Question): boolean {
  return targetsIn(question)[0]?.kind === 'situation';
}

function answer(kind: Answer['kind'], headline: string, details: readonly (string | undefined)[]): Verdict {
  return { kind, headline, details: details.filter((detail) => detail !== undefined) };
}

function howShort({ status, attempts }: ExploreState): string | undefined {
  if (status === 'running') return strings.removingFaults(attempts);
  return status === 'done' ? strings.nothingCanBeRemoved : undefined;
}

/** With what to do next. */
function whyNoProof(question: Question, { report, ranOutOf }: VerifyState): readonly (string | undefined)[] {
  if (report?.answer === 'vacuous')
    return [ordersTried(question, report), ...limitsOf(question, report), shortageOf(ranOutOf)];
  if (report?.answer === 'found') return [strings.onlyWithEarlyTimeouts];
  if (report?.answer === 'unchecked') return [strings.noClaimChecked(report.states)];
  if (report?.answer === 'idle') return [strings.nothingCanHappen, strings.allowMore];
  const unseen = report?.coverage.unseen;
  return [unseen ? wrongValueNote(unseen) : adviceFor(question)];
}

function ordersTried({ settings: { processes, operations } }: Question, report: BudgetReport): string {
  return strings.everyOrderWasTried(
    strings.countProcesses(processes),
    strings.countOperations(operations),
    budgetOf(report),
  );
}

function limitsOf(question: Question, report: BudgetReport): readonly string[] {
  const { operations } = question.settings;
  const { unseen } = report.coverage;
  return [
    ...(operations > 1 && actorsIn(question).clients === 1 ? [strings.oneClient] : []),
    ...assumptionsOf(question),
    ...(unseen === undefined ? [] : [unseenNote(unseen)]),
  ];
}

function adviceFor(question: Question): string {
  if (question.kind !== 'goal') return strings.chooseFewer;
  const scenario = scenarioToSearch(question);
  const goal = situationNamed(withGoal(scenario, question.protocol), GOAL)?.goal;
  // The highest number in the initial state, where a log is a text such as `1,1,2`.
  const start = Math.max(0, ...(JSON.stringify(Object.values(scenario.initial)).match(/\d+/g) ?? []).map(Number));
  const isHigh = goal !== undefined && heightOf(partsOf(needOf(goal.condition))) >= start + HIGH;
  return isHigh ? `${strings.askForTheOrder} ${strings.startNearer}` : strings.startNearer;
}

/** A question often means the order in which its operations are written. */
function orderNote(question: Question): string | undefined {
  const { clients, others } = actorsIn(question);
  return clients + others > 1 ? strings.timesAreNotKept : undefined;
}

/** How many clients have operations, and how many other processes are told to act. */
function actorsIn(question: Question): { readonly clients: number; readonly others: number } {
  const { workload, faults } = scenarioToSearch(question);
  return {
    clients: new Set(workload.map(({ client }) => client)).size,
    others: new Set(faults.flatMap((fault) => (fault.kind === 'trigger' ? [fault.process] : []))).size,
  };
}

/** How the searched algorithm and its start differ from the usual ones. */
function assumptionsOf(question: Question): readonly string[] {
  const { protocol } = question;
  const scenario = scenarioToSearch(question);
  const options = changedOptions(scenario, protocol);
  const flaws = protocol.flaws.filter(({ id }) => scenario.flaws.includes(id));
  const started = Object.keys(scenario.initial);
  const rules = changedRules({ protocol, scenario }).map(({ name }) => name);
  return [
    ...(started.length === 0 ? [] : [strings.withInitialState(started)]),
    ...(options === '' ? [] : [strings.withOptions(options)]),
    ...flaws.map(({ title }) => strings.withFlaw(title.replace(/[.。]$/, ''))),
    ...(rules.length === 0 ? [] : [strings.withChangedRules(rules)]),
  ];
}
