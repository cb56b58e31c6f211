/** The answer to the last edit and the effect of a pressed fault, each computed once for all views. */

import { useMemo } from 'react';
import { backToYourRun, showTheRunThatFails, undoMyChanges } from '#strings/pages.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario, sourceOf } from '../../../core/sim/staging/written.ts';
import { delay, derived, type Job, useDerived } from '../../../scheduling/derived.ts';
import { logFailure, schedule } from '../../../scheduling/scheduler.ts';
import { toEnd } from '../../../store/advance.ts';
import { currentChapter } from '../../../store/chapter.ts';
import { isStopped } from '../../../store/session.ts';
import type { UndoEntry } from '../../../store/undo.ts';
import type { Answer } from '../../../story/answer/answer.ts';
import { differsFromGallery, isAnsweredEdit } from '../../../story/answer/edits.ts';
import type { Effect } from '../../../story/answer/effect.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useVeil } from '../../document/session/veil.ts';
import { isShortRun } from './short-run.ts';

export interface ShownAnswer extends Answer {
  readonly run: Simulation;
}

/** A smaller run has its answer sooner than a worker would start. */
const WORKER_EVENTS = 2000;
const REST_POLL_MS = 100;
/** Labels of the undo steps that replace the whole run, and so are not the user's edits. */
const REPLACEMENTS: readonly string[] = [undoMyChanges, showTheRunThatFails, backToYourRun];

let asking: Promise<typeof import('./ask.ts')> | undefined;
/** Imported once, because a further import would wait behind the edit's rendering. */
const importAsk = () => (asking ??= import('./ask.ts'));

/** For the session's run, which began as `source`. It may still be growing. */
const answers = derived(async ({ signal }: Job<Answer | undefined>, source: Scenario, before: Scenario | undefined) => {
  const run = session.getState().simulation;
  // Another edit may have come since the render. The next render cancels this job.
  if (!isSameScenario(run.scenario, source)) return new Promise<never>(() => {});
  // The work takes frames from a moving picture, so unless it answers an edit it starts at a rest.
  while (!before && session.getState().playing && !session.getState().isResting) await delay(REST_POLL_MS, signal);
  const here = async () => {
    const options = { signal, priority: before ? 'high' : 'low' } as const;
    const { answerToEdit } = await import('../../../story/answer/answer.ts');
    return schedule(answerToEdit(await schedule(toEnd(run), options), before), options);
  };
  const found =
    run.status === 'running' || isLarge(run)
      ? importAsk().then(({ ask }) => ask(run, 'answer', before, { signal }), here)
      : here();
  return found.catch(logFailure);
});

const effects = derived(({ signal }: Job<Effect | undefined>, run: Simulation, ...faults: readonly number[]) =>
  import('../../../story/answer/effect.ts')
    .then(({ effectOfFaults }) => schedule(effectOfFaults(run, faults), { signal, priority: 'high' }))
    .catch(logFailure),
);

/** Loads the code, or starts the worker, that will answer the next edit. */
export async function prepareAnswer(signal: AbortSignal): Promise<void> {
  const { simulation, recording } = session.getState();
  if (recording !== undefined) return;
  if (suitsWorker(simulation)) await (await importAsk()).ask(simulation, 'answer', undefined, { signal });
  else await import('../../../story/answer/answer.ts');
}

/** undefined until it is known, and while the run's future is hidden. */
export function useAnswer(): ShownAnswer | undefined {
  const run = useEndedRun();
  const last = useLastEdit();
  const source = sourceOf(useSettled().scenario);
  // A worker computes the edited run itself, so it is asked while the page still does.
  const isAskedEarly = useSession((state) => !state.dragBase && !isStopped(state)) && suitsWorker(last?.simulation);
  const answer = useDerived(useHasAnswer() && (run || isAskedEarly) ? answers(source, last?.scenario) : undefined);
  return useMemo(() => run && answer && { ...answer, run }, [run, answer]);
}

/** The run is compared with the run without these faults. */
export function useEffectOf(faults: readonly number[]): Effect | undefined {
  const run = useEndedRun();
  return useDerived(run && effects(run, ...faults));
}

/** A gallery run that nobody has edited is told by its moments alone. */
export function useHasAnswer(): boolean {
  const { scenario, protocol } = useSettled();
  const isOwnRun = useMemo(() => differsFromGallery({ scenario, protocol }), [scenario, protocol]);
  const last = useLastEdit();
  return !useHidesEffects() && (isOwnRun || last !== undefined);
}

/** The step of Undo that last changed a fault, a setting or a request. */
function useLastEdit(): UndoEntry | undefined {
  const { scenario, protocol } = useSettled();
  const past = useSession((state) => state.past);
  const lineage = useSession((state) => state.lineage);
  return useMemo(() => {
    // A run that takes another's place, such as one that a search has found, is no edit of it.
    const isEdit = ({ scenario: before, ...one }: UndoEntry) =>
      one.lineage === lineage && !REPLACEMENTS.includes(one.label) && isSameSystem(before, scenario);
    const last = past.findLast((one) => !isEdit(one) || isAnsweredEdit({ scenario, protocol }, one.scenario));
    return last && isEdit(last) ? last : undefined;
  }, [past, lineage, scenario, protocol]);
}

/** A changed rule is an edit, although it gives the run another protocol object. Other code or another goal is none. */
function isSameSystem(one: Scenario, other: Scenario): boolean {
  return one.protocol === other.protocol && one.code?.text === other.code?.text && one.goal === other.goal;
}

function useSettled(): Pick<Simulation, 'scenario' | 'protocol'> {
  return {
    scenario: useSession(({ simulation, dragBase }) => (dragBase ?? simulation).scenario),
    protocol: useSession(({ simulation }) => simulation.protocol),
  };
}

function useEndedRun(): Simulation | undefined {
  const isHidden = useHidesEffects();
  return useSession((state) => {
    const { simulation, dragBase } = state;
    // The moments come first, unless the user waits for an answer that a worker computes.
    const isDue = currentChapter(state) !== undefined || (isLarge(simulation) && state.past.length > 0);
    return isHidden || dragBase || simulation.status === 'running' || !isDue ? undefined : simulation;
  });
}

function useHidesEffects(): boolean {
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  return useVeil() !== undefined || isRecorded;
}

/** Whether a worker will answer its edits, and can afford to start on them early. */
function suitsWorker(run: Simulation | undefined): boolean {
  return run !== undefined && isLarge(run) && isShortRun(run);
}

function isLarge({ trace, status }: Simulation): boolean {
  return status === 'finished' && trace.length > WORKER_EVENTS;
}
