/** What the user has entered in the dialog, and the search for it. Both outlive the dialog. */

import { create } from 'zustand';
import * as strings from '#strings/explore.ts';
import { allowanceOf } from '../../../analysis/explore/space.ts';
import { normalScenario } from '../../../core/scenario/normal.ts';
import { printText } from '../../../core/scenario/print.ts';
import { misfitOf, withGoal, withoutGoal } from '../../../core/sim/goal/goal-situation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { Scenario } from '../../../core/sim/scenario.ts';
import { session } from '../../document/session/session.ts';
import { withPart } from '../goals/goal-text.ts';
import { startExplore, useExplore } from '../search-jobs/explore-run.ts';
import { startVerify, useVerify } from '../search-jobs/verify-run.ts';
import {
  claimsAboutTheEnd,
  defaultSettings,
  ownRunOf,
  type Question,
  scenarioToSearch,
  targetsIn,
} from './settings.ts';

/** The most states that fit in a worker's memory, at a few hundred bytes each. */
const MAX_STATES = 3_000_000;
const MAX_DEPTH = 1_000;

interface Questions {
  readonly drafts: Readonly<Record<Question['kind'], Question>> | undefined;
  /** The question that was searched last. */
  readonly asked: Question | undefined;
  /** The texts of the runs that the drafts belong to: the one that they came from, and those opened from an answer. */
  readonly runs: readonly string[];
}

export const useQuestions = create<Questions>(() => ({ drafts: undefined, asked: undefined, runs: [] }));

export function questionOf(kind: Question['kind'], given: Scenario, protocolWithGoal: ProtocolDefinition): Question {
  const protocol = withoutGoal(protocolWithGoal);
  const { goal, ...plain } = given;
  const scenario = kind === 'goal' && goal !== undefined ? given : { ...plain, title: '' };
  return { kind, scenario, protocol, settings: defaultSettings(scenario, protocol, kind) };
}

/** Makes new drafts, unless the open run has its own. A goal that the user wrote carries over within a protocol. */
export function draftForOpenRun(): void {
  const { scenario, protocol } = session.getState().simulation;
  const { drafts, runs } = useQuestions.getState();
  const text = printText(scenario, protocol);
  if (runs.includes(text)) return;
  const before = drafts?.goal.scenario;
  const goal = scenario.goal === undefined && before?.protocol === scenario.protocol ? before.goal : undefined;
  const asked = goal === undefined ? scenario : { ...scenario, goal, title: '' };
  useQuestions.setState({
    drafts: { failure: questionOf('failure', scenario, protocol), goal: questionOf('goal', asked, protocol) },
    asked: undefined,
    runs: [text],
  });
}

/** The question and its answer also belong to the run that is now open. */
export function keepForOpenRun(): void {
  const { scenario, protocol } = session.getState().simulation;
  useQuestions.setState(({ runs }) => ({ runs: [...runs, printText(scenario, protocol)] }));
}

export function setDraft(question: Question): void {
  stopSearch();
  useQuestions.setState(({ drafts }) => ({ drafts: drafts && { ...drafts, [question.kind]: question } }));
}

export function keepUnfinishedGoal(goal: string): void {
  const draft = useQuestions.getState().drafts?.goal;
  if (draft !== undefined && draft.scenario.goal === undefined && goal.trim() !== '')
    setDraft({ ...draft, scenario: { ...draft.scenario, goal } });
}

/** Why the question cannot be searched; undefined if it can. */
export function problemOf(question: Question): string | undefined {
  const { kind, scenario, protocol } = question;
  if (kind === 'goal' && (scenario.goal ?? '').trim() === '') return strings.stateAGoalFirst;
  const normal = normalScenario(scenarioToSearch(question), protocol);
  return normal.ok ? misfitOf(withGoal(normal.value, protocol)) : normal.error[0]?.message;
}

/** Runs the random and the complete search side by side. The first to find a run within the model stops the other. */
export function startSearch(question: Question): void {
  const { scenario, protocol, settings } = question;
  const { claim, operations, timeouts, crashes, duplicates, losses, isExact, seconds, kinds, faults, delays } =
    settings;
  useExplore.reset();
  useQuestions.setState({ asked: question });
  const text = printText(scenarioToSearch(question), protocol);
  const atEnd = claim === '' ? settings.atEnd : claimsAboutTheEnd(protocol).includes(claim);
  const budget = { timeouts, crashes, duplicates: isExact ? duplicates : 0, losses: isExact ? losses : 0 };
  const limits = { ...budget, operations, atEnd, depth: MAX_DEPTH, states: MAX_STATES };
  const request = { text, codeLine: scenario.code?.line, claim: claim || undefined, limits, seconds };
  const growsWithin = isExact ? undefined : allowanceOf(settings);
  void startVerify({ ...request, growsWithin }).then(() => {
    const { result } = useVerify.getState();
    if (result !== undefined && !result.leavesModel) useExplore.stop();
  });
  if (isExact) return;
  const own = ownRunOf(question);
  const search = {
    text,
    own: own && printText(own, protocol),
    targets: targetsIn(question),
    space: { kinds, faults, delays },
  };
  void startExplore(search, seconds, useVerify.stop).then(
    () => useExplore.getState().status === 'failed' && useVerify.stop(),
  );
}

/** Adds a condition to the goal, and searches again. */
export function searchAlsoFor(part: string, asked: Question): void {
  const goal = withPart(asked.scenario.goal ?? '', part);
  const question = { ...asked, scenario: { ...asked.scenario, goal, title: '' } };
  setDraft(question);
  if (problemOf(question) === undefined) startSearch(question);
}

/** The answer so far stays. */
export function stopSearch(): void {
  useExplore.stop();
  useVerify.stop();
}
