/** What the user has entered in the panel, and the search for it. Both outlive the panel. */

import { create } from 'zustand';
import * as strings from '#strings/explore.ts';
import { allowanceOf } from '../../../analysis/explore/space.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { normalScenario } from '../../../core/scenario/normal.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { withRules } from '../../../core/sim/changes/rule-changes.ts';
import { misfitOf, withGoal, withoutGoal } from '../../../core/sim/goal/goal-situation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { session } from '../../document/session/session.ts';
import { withPart } from '../goals/goal-text.ts';
import { startExplore, useExplore } from '../search-jobs/explore-run.ts';
import { startVerify, useVerify } from '../search-jobs/verify-run.ts';
import {
  claimsAboutTheEnd,
  defaultClaim,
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
  /** The runs that the drafts belong to: the one that they came from, and those opened from an answer. */
  readonly runs: readonly Scenario[];
}

export const useQuestions = create<Questions>(() => ({ drafts: undefined, asked: undefined, runs: [] }));

session.subscribe((now, before) => isSameScenario(now.simulation.scenario, before.simulation.scenario) || stopSearch());

export function questionOf(kind: Question['kind'], given: Scenario, protocolWithGoal: ProtocolDefinition): Question {
  const protocol = withoutGoal(protocolWithGoal);
  const { goal, ...plain } = given;
  const scenario = kind === 'goal' && goal !== undefined ? given : { ...plain, title: '' };
  return { kind, scenario, protocol, settings: defaultSettings(scenario, protocol, kind) };
}

/** Makes new drafts, unless the open run has its own. A goal that the user wrote carries over within a protocol. */
export function draftForOpenRun(scenario: Scenario): void {
  const { protocol } = session.getState().simulation;
  const { drafts, runs } = useQuestions.getState();
  const text = printText(scenario, protocol);
  const related = runs.filter((run) => run.protocol === scenario.protocol && run.code?.text === scenario.code?.text);
  if (related.some((run) => printText(run, protocol) === text)) return;
  // A question survives a visit to Rules, where a change may also make the run longer.
  const { flaws, rules = {}, duration } = scenario;
  const changed = (run: Scenario) => withRules({ ...run, flaws }, protocol, rules);
  const edited = related.find((run) => printText({ ...changed(run), duration }, protocol) === text);
  if (drafts !== undefined && edited !== undefined) {
    const follow = (draft: Question) =>
      withScenario(draft, {
        ...changed(draft.scenario),
        ...(draft.scenario.duration === edited.duration && { duration }),
      });
    useQuestions.setState({ drafts: { failure: follow(drafts.failure), goal: follow(drafts.goal) }, runs: [scenario] });
    return;
  }
  const before = drafts?.goal.scenario;
  const goal = scenario.goal === undefined && before?.protocol === scenario.protocol ? before.goal : undefined;
  const asked = goal === undefined ? scenario : { ...scenario, goal, title: '' };
  useQuestions.setState({
    drafts: { failure: questionOf('failure', scenario, protocol), goal: questionOf('goal', asked, protocol) },
    asked: undefined,
    runs: [scenario],
  });
}

/** A claim that the user has chosen stays. */
function withScenario(draft: Question, scenario: Scenario): Question {
  const { protocol, settings } = draft;
  const claim =
    settings.claim === defaultClaim(draft.scenario, protocol) ? defaultClaim(scenario, protocol) : settings.claim;
  return { ...draft, scenario: { ...scenario, title: '' }, settings: { ...settings, claim } };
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
