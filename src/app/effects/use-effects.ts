/** The effects of the current run's faults and of its last edit, computed once for all views, after everything else. */
import { useEffect } from 'react';
import { create } from 'zustand';
import type { Pieces } from '../../core/base/pieces.ts';
import { sameGlobalFields } from '../../core/sim/engine/difference.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { ignoreAbort, schedule } from '../../scheduling/scheduler.ts';
import { currentChapter } from '../../store/chapter.ts';
import type { UndoEntry } from '../../store/undo.ts';
import { compareRuns } from '../../story/effects/compare-runs.ts';
import type { Effect, FaultEffect } from '../../story/effects/effect.ts';
import { faultEffects } from '../../story/effects/fault-effects.ts';
import { extraRun } from '../../story/extra-run.ts';
import { session, useIsHeld, useSession } from '../state/session.ts';
import { useUi } from '../state/ui.ts';

export interface Effects {
  readonly run: Simulation;
  readonly faults: readonly FaultEffect[];
  /** Of the last edit, if it changed an option, a flaw or the like, or took a fault back. */
  readonly edit: (Effect & { readonly label: string }) | undefined;
}

const useFound = create<{ readonly effects?: Effects }>(() => ({}));
let job: { readonly run: Simulation; readonly controller: AbortController } | undefined;

session.subscribe(({ simulation }) => {
  if (job === undefined || job.run === simulation) return;
  job.controller.abort();
  job = undefined;
});

/** undefined until they are known, and while the run's future is hidden. */
export function useEffects(): Effects | undefined {
  const isHidden = useHidesEffects();
  const run = useSession((state) => {
    const { simulation, dragBase } = state;
    return isHidden || dragBase || simulation.status === 'running' || !currentChapter(state) ? undefined : simulation;
  });
  useEffect(() => run && start(run), [run]);
  return useFound(({ effects }) => (effects?.run === run ? effects : undefined));
}

export function useHidesEffects(): boolean {
  const isAsked = useUi(({ asking }) => asking !== undefined);
  const isRecorded = useSession(({ recording }) => recording !== undefined);
  return useIsHeld() || isAsked || isRecorded;
}

function start(run: Simulation): void {
  const { simulation, past } = session.getState();
  if (job !== undefined || run !== simulation) return;
  job = { run, controller: new AbortController() };
  schedule(findEffects(run, past.at(-1)), {
    signal: job.controller.signal,
    priority: past.length > 0 ? 'high' : 'low',
  }).then((effects) => useFound.setState({ effects }), ignoreAbort);
}

function* findEffects(run: Simulation, before: UndoEntry | undefined): Pieces<Effects> {
  return { run, faults: yield* faultEffects(run), edit: before && (yield* editEffect(run, before)) };
}

function* editEffect(run: Simulation, { scenario, protocol, label }: UndoEntry): Pieces<Effects['edit']> {
  const isTold = sameGlobalFields(scenario, run.scenario) && scenario.faults.length <= run.scenario.faults.length;
  const hasOtherClients = scenario.clients.length !== run.scenario.clients.length;
  if (isTold || hasOtherClients || protocol !== run.protocol || run.status !== 'finished') return undefined;
  const before = yield* extraRun(run, { ...scenario, duration: run.scenario.duration });
  return before && { ...(yield* compareRuns(run, before)), label };
}
