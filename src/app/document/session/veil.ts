/** Whether the run is hidden after the playhead, and why. Every view asks here, so that none reveals more than another. */
import { useMemo } from 'react';
import type { Trace } from '../../../core/model/trace/trace.ts';
import { plannedRun } from '../../../store/live.ts';
import type { SessionNow } from '../../../store/session/state.ts';
import { endOf } from '../../../story/view/first-view.ts';
import { session, useCursor, useSimulation, withPlayhead } from './session.ts';
import { type Ui, useUi } from './ui.ts';
import { useSelected } from './use-selected.ts';

/**
 * What the future waits for: the `answer` to a lesson's question, the `pick` of an event that answers one, the question
 * of a `later step`, a `move` by hand, the `presenter`, or the `result` of a press, a try or a famous failure.
 */
export type Veil = 'answer' | 'pick' | 'later step' | 'move' | 'presenter' | 'result';

type Reasons = Pick<Ui, 'asking' | 'isStepwise'>;

function veilOf({ asking, isStepwise }: Reasons, state: SessionNow): Veil | undefined {
  if (asking !== undefined) return asking === 'event' ? 'pick' : asking === 'later' ? 'later step' : 'answer';
  if (state.isHeld) return 'move';
  if (state.isResultHidden) return 'result';
  return isStepwise && state.cursor < endOf(plannedRun(state)) ? 'presenter' : undefined;
}

export function currentVeil(): Veil | undefined {
  return veilOf(useUi.getState(), session.getState());
}

export function useVeil(): Veil | undefined {
  const asking = useUi((state) => state.asking);
  const isStepwise = useUi((state) => state.isStepwise);
  // Only a presentation's veil ends at a time of its own.
  return useSelected(isStepwise ? withPlayhead : session, (state) => veilOf({ asking, isStepwise }, state));
}

/** Every veil hides verdicts and effects. A learner who must pick an event has to see the events. */
export function hidesEvents(veil: Veil | undefined): veil is Exclude<Veil, 'pick'> {
  return veil !== undefined && veil !== 'pick';
}

/** Only a question or a move forbids asking for what needs the whole run, such as a fault map or an export. */
export function forbidsLookingAhead(veil: Veil | undefined): boolean {
  return veil !== undefined && veil !== 'presenter' && veil !== 'result';
}

/** A lesson asks about the run, now or later, so the order of two events could be its answer. */
export function isQuestioned(veil: Veil | undefined): boolean {
  return forbidsLookingAhead(veil) && veil !== 'move';
}

/** The trace without its hidden events. */
export function useShownTrace(): Trace {
  const { trace } = useSimulation();
  const isVeiled = hidesEvents(useVeil());
  const cursor = useCursor(isVeiled);
  const count = isVeiled ? trace.countAt(cursor) : undefined;
  return useMemo(() => (count === undefined ? trace : trace.prefix(count)), [trace, count]);
}
