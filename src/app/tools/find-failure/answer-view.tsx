/** The progress of a search, and then its answer with the run or the states. */

import { useLayoutEffect, useRef } from 'react';
import * as strings from '#strings/explore.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import { goalWarning } from '../../../core/scenario/hints/goal-warning.ts';
import { runToEnd } from '../../../core/sim/engine/simulation.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import controls from '../../../views/ui/controls.module.css';
import { InputWarning } from '../../../views/ui/input-warning.tsx';
import { parseSubject } from '../../document/catalog/read-subject.ts';
import { useExplore } from '../search-jobs/explore-run.ts';
import { openState, useVerify } from '../search-jobs/verify-run.ts';
import { type Answer, answerOf, looksForGoal, resultOf } from './answer.ts';
import { CoverageView } from './coverage-view.tsx';
import { ExploreResultView } from './explore-result.tsx';
import { LevelBars } from './level-bars.tsx';
import { openFound } from './open-found.ts';
import styles from './question.module.css';
import { type Question, scenarioToSearch } from './settings.ts';
import { StateMap } from './state-map.tsx';
import { tellResult } from './told-result.ts';

interface AnswerProps {
  readonly question: Question;
}

const SEARCHING: Answer = { kind: 'searching', headline: strings.searching, details: [], method: [] };

export function AnswerView({ question }: AnswerProps) {
  const random = useExplore();
  const complete = useVerify();
  const latest = resultOf(random, complete);
  const computed = useTask(latest && [latest], tellResult).last;
  // A run stays until a smaller one is told, so that no button vanishes under the pointer.
  const result = computed?.inputs[0];
  const told = computed?.value;
  const answer = answerOf(question, random, complete);
  // A yes waits for what may qualify it.
  const isUntold = answer.kind === 'yes' && (result === undefined || result.leavesModel);
  const { kind, headline, details, method } = isUntold ? SEARCHING : answer;
  const warning = useTask([question], warningOf).value;
  // A puzzle needs the model of the complete search.
  const offersPuzzle = question.kind === 'goal' && complete.status !== 'failed';
  const box = useRef<HTMLDivElement>(null);
  // Search may have been pressed far below, in the settings.
  useLayoutEffect(() => {
    if (kind === 'searching') box.current?.scrollIntoView({ block: 'nearest' });
  }, [kind]);
  return (
    <>
      <div ref={box} className={styles.verdict} data-kind={kind}>
        <p role="status">
          <strong>{kind === 'yes' && told?.loopholes.length ? strings.yesBut : headline}</strong> {details.join(' ')}
        </p>
        {result === undefined && <InputWarning text={warning} />}
        {kind === 'searching' && (
          <progress
            className={styles.bar}
            value={random.status === 'running' ? random.spent : undefined}
            aria-label={strings.timeUsed}
          />
        )}
      </div>
      {complete.report?.coverage.warnings.map((text) => (
        <InputWarning key={text} text={strings.warning(text)} />
      ))}
      {result !== undefined && told !== undefined && (
        <ExploreResultView result={result} told={told} question={question} offersPuzzle={offersPuzzle} />
      )}
      <details>
        <summary>{strings.howItWasSearched}</summary>
        <p className={controls.hint}>{method.join(' ')}</p>
        {/* Beside a run of the random search, the states of some budget would say nothing. */}
        {kind !== 'searching' && random.result === undefined && <States question={question} />}
      </details>
    </>
  );
}

function warningOf(question: Question): Pieces<string | undefined> {
  return goalWarning(scenarioToSearch(question), question.protocol);
}

/** What was checked, and a map of the states if they are few. Otherwise a histogram by depth, unless a run was found. */
function States({ question }: AnswerProps) {
  const { graph, report } = useVerify();
  if (report === undefined) return null;
  const { protocol, scenario } = question;
  const open = (state: number) =>
    openState(state, (text, at) => {
      const read = parseSubject(text);
      if (read.ok) openFound(runToEnd({ ...read.value.scenario, title: scenario.title }, read.value.protocol), at);
    });
  const isGoal = looksForGoal(question);
  const hasBars = graph === undefined && report.levels.length > 1 && report.answer !== 'found';
  return (
    <>
      <CoverageView report={report} protocol={protocol} isGoal={isGoal} />
      {graph !== undefined && <StateMap graph={graph} protocol={protocol} isGoal={isGoal} onOpen={open} />}
      {hasBars && <LevelBars levels={report.levels} />}
    </>
  );
}
