/** The events of the session's statechart, and the types with which its regions are written. */

import { setup } from 'xstate';
import type { Micros, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Recording } from '../recording.ts';
import type { StepOptions } from '../undo.ts';
import type { Edited } from './after-edit.ts';
import type { EditEvent } from './editing.ts';
import type { Subject } from './opening.ts';
import type { Change, Goal, Modes, SessionData, Surroundings } from './state.ts';
import type { Side } from './undoing.ts';

export interface StartOptions {
  /** Both fields are described in `RunData`. */
  readonly readMs?: number;
  readonly pausesAtEnd?: boolean;
}

export type SessionEvent =
  // The run
  | {
      type: 'open';
      run: Subject | Simulation;
      at: TrueTime;
      shows?: Micros | undefined;
      recording?: Recording | undefined;
    }
  | ({ type: 'edit' | 'drag' } & EditEvent)
  | { type: 'replace'; run: Subject; label: string; options: StepOptions & { readonly at?: TrueTime } }
  | { type: 'revise'; run: Simulation; label: string; options: StepOptions }
  | { type: 'undo'; side: Side }
  | { type: 'fork' | 'backToOld' | 'stopComputing' }
  | { type: 'surround'; surroundings: Surroundings }
  | { type: 'update'; change: (state: SessionData) => Change }
  // Time
  | { type: 'play'; goal?: Goal | undefined }
  | { type: 'start'; options: StartOptions }
  | { type: 'playFrom'; at: TrueTime }
  | { type: 'step'; goal: Goal }
  | { type: 'pause'; at?: TrueTime | undefined; event?: EventId | undefined }
  | { type: 'stop'; at?: TrueTime | undefined }
  | { type: 'showEnd' }
  | { type: 'arrive'; at: TrueTime; shows: Micros | undefined }
  | { type: 'seek'; at: TrueTime }
  | { type: 'frame'; to: TrueTime }
  | { type: 'suspend' | 'resume' }
  // The result
  | { type: 'hide'; reason: 'try' | 'question'; decidedAt: TrueTime | undefined }
  | { type: 'hideOpened'; saysSo: boolean }
  | { type: 'showResult' | 'painted' }
  // Raised by the region `run` for the others, within the same transition
  | ({ type: 'edited' | 'dragged' } & Edited)
  | { type: 'pressed' | 'changed' }
  | { type: 'returned'; isPress: boolean };

export const chart = setup({
  types: {} as { context: SessionData; events: SessionEvent; input: SessionData; tags: keyof Modes },
}); // XState's way to declare types

type Of<Type extends SessionEvent['type']> = SessionEvent & { type: Type };

/** A guard for events of these types. */
export type On<Type extends SessionEvent['type'] = SessionEvent['type']> = (args: {
  readonly context: SessionData;
  readonly event: Of<Type>;
}) => boolean;

/** An action for events of these types. */
export function change<Type extends SessionEvent['type'] = SessionEvent['type']>(
  update: (state: SessionData, event: Of<Type>) => Change,
) {
  return chart.assign(({ context, event }) => update(context, event as Of<Type>)); // the transition fixes the type
}
