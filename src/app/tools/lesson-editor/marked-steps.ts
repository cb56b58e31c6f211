/** Joins a run's marks and a lesson's steps. */

import { atOnce } from '../../../core/base/at-once.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { Mark } from '../../../core/model/mark.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { printText } from '../../../core/scenario/text/print.ts';
import { parseText } from '../../../core/scenario/text/text.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { without } from '../../../core/sim/staging/lines.ts';
import { loaded } from '../../../protocols/loading.ts';
import { placedMarks } from '../../../story/marks/placed-marks.ts';
import { allMoments } from '../../../story/moments/moments.ts';
import { withNames } from '../../../story/names.ts';
import type { LessonStep } from '../../../teach/lesson/lesson.ts';
import { MAX_STEPS } from '../../../teach/lesson/limits.ts';
import { subscribeToWorkbench } from '../../document/open/open.ts';
import { changeLesson, currentDraft } from './draft.ts';
import { runSource, scenarioText } from './moments.ts';

/** A step for each moment of a run with marks. The author's sentences become the steps' texts. */
export function stepsOfMarks(run: Simulation, view: string): readonly LessonStep[] {
  const { scenario, protocol } = run;
  if (!scenario.marks?.some(({ kind }) => kind !== 'place')) return [];
  const moments = atOnce(allMoments(run)).slice(0, MAX_STEPS);
  const moved = moments.flatMap(({ marks = [] }) =>
    marks.filter(({ kind }) => kind === 'say').map(({ written }) => written),
  );
  const marks = scenario.marks.map((mark): Mark => (moved.includes(mark) ? { kind: 'stop', at: mark.at } : mark));
  const source = { kind: 'text', text: printText({ ...scenario, marks }, protocol) } as const;
  return moments.map(({ at, text, ownText }) => {
    const chosen = placedMarks(run).findLast((mark) => mark.kind === 'view' && mark.at <= at);
    return { text: ownText ?? withNames(run, text), run: source, look: { at, views: [chosen?.view ?? view] } };
  });
}

/** A change of marks goes into all steps that show the run. The returned function stops that. */
export function followMarks(): () => void {
  return subscribeToWorkbench((now, before) => {
    const { scenario, protocol } = now.simulation;
    const old = before.simulation.scenario;
    if (now.opening !== before.opening || isSame(scenario.marks, old.marks)) return;
    // Texts are compared, because each mark moves the line on which a run's code begins.
    const unmarked = (one: Scenario) => printText(without(one, 'marks'), protocol);
    if (protocol !== before.simulation.protocol || unmarked(scenario) !== unmarked(old)) return;
    const oldText = scenarioText(old, protocol);
    const showsRun = ({ run }: LessonStep) => {
      const read = run?.kind === 'text' ? parseText(run.text, loaded) : undefined;
      return read?.ok && read.value.protocol === old.protocol && scenarioText(read.value, protocol) === oldText;
    };
    const run = runSource(now.simulation);
    changeLesson({
      steps: currentDraft()?.lesson.steps.map((step) => (showsRun(step) ? { ...step, run } : step)) ?? [],
    });
  });
}
