/**
 * Lets a page, such as a topic, borrow the single session to play its own run. The workbench's run is set aside
 * meanwhile, and nothing is saved.
 */
import { create } from 'zustand';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Micros, TrueTime } from '../../../core/sim/scenario.ts';
import type { Recording } from '../../../store/recording.ts';
import type { Session } from '../../../store/session.ts';
import type { Subject } from '../../../store/side-by-side.ts';
import { session } from '../session/session.ts';
import { useUi } from '../session/ui.ts';

export interface BorrowingRun extends Subject {
  readonly figure: string | undefined;
  readonly at: TrueTime;
  /** The width of the timeline. */
  readonly shows: Micros | undefined;
  /** A recording comes with its run computed. */
  readonly recorded?: { readonly simulation: Simulation; readonly recording: Recording };
}

type View = Pick<ReturnType<typeof useUi.getState>, 'figure' | 'pane' | 'tab' | 'statechartOf'>;

let setAside: { readonly state: Session; readonly view: View } | undefined;
let isSwapping = false;

export const useBorrower = create<{ readonly run: BorrowingRun | undefined }>(() => ({ run: undefined }));

// A run that is opened in any other way, such as from a dropped file, is the workbench's new run.
session.subscribe((now, before) => {
  if (now.opening !== before.opening && !isSwapping) endLoan();
});

export function workbenchState(): Session {
  return setAside?.state ?? session.getState();
}

/** Like `session.subscribe`, but silent about borrowed runs. */
export function subscribeToWorkbench(listener: (now: Session, before: Session) => void): () => void {
  return session.subscribe((now, before) => setAside !== undefined || listener(now, before));
}

export function borrowSession(run: BorrowingRun): void {
  const { figure, pane, tab, statechartOf } = useUi.getState();
  setAside ??= { state: session.getState(), view: { figure, pane, tab, statechartOf } };
  useUi.setState({ figure: run.figure, pane: undefined, popover: undefined });
  swap(() => {
    if (run.recorded === undefined) return session.open(run.scenario, run.protocol, run.at, run.shows);
    session.show(run.recorded.simulation, run.at);
    session.setState({ recording: run.recorded.recording });
  });
  useBorrower.setState({ run });
}

export function returnSession(): void {
  if (setAside === undefined) return;
  const { state, view } = setAside;
  useUi.setState({ ...view, popover: undefined });
  swap(() => session.setState({ ...state, notice: undefined }, true));
  endLoan();
}

function swap(change: () => void): void {
  isSwapping = true;
  try {
    change();
  } finally {
    isSwapping = false;
  }
}

function endLoan(): void {
  setAside = undefined;
  useBorrower.setState({ run: undefined });
}
