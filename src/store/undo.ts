/** The undo history keeps every scenario, and computed runs as far as memory allows. */

import { holdAt } from '../core/hand/play.ts';
import type { Scenario, TrueTime } from '../core/model/scenario.ts';
import { hasSameText } from '../core/scenario/same-text.ts';
import { begin, rewind, type Simulation } from '../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import type { Lineage } from './lineage.ts';
import { type LiveState, plannedRun } from './live.ts';

/** What kind of edit an undo step was. Code checks these fields; the label is only for display. */
interface StepKind {
  /** The step replaced the run instead of editing it, so no effect is computed for it. */
  readonly isReplaced?: boolean | undefined;
  /** The index of the try that the step applied or removed. */
  readonly tried?: number | undefined;
  /** For a fault or a request added by a press: the playhead before and after it, and whether the result was hidden. */
  readonly pressed?: { readonly before: TrueTime; readonly after: TrueTime; readonly hides: boolean } | undefined;
  /** It was made in a presentation. Only such steps can be undone there. */
  readonly isPresented?: boolean | undefined;
}

export interface StepOptions extends StepKind {
  readonly lineage?: Lineage | undefined;
}

export interface UndoEntry extends StepKind {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly lineage: Lineage;
  /** undefined: it was evicted, and is computed again when needed, with the same result. */
  readonly simulation: Simulation | undefined;
  /** The edit that followed it, e.g. `drag pause S1`. */
  readonly label: string;
  /** The playhead's time, if it was inside a hold. It is the user's position in play by hand, so Undo restores it. */
  readonly heldAt?: TrueTime | undefined;
}

/** Steps that can be undone. */
const MAX_UNDO = 100;
/** Events of all cached runs, including the current one: about 230 MB in Chromium. */
const MAX_KEPT_EVENTS = 1_000_000;

export interface OpenRun extends LiveState {
  readonly lineage: Lineage;
  readonly cursor: TrueTime;
}

export function undoEntryOf(
  open: OpenRun,
  label: string,
  { isReplaced, tried, pressed, isPresented }: StepKind = {},
): UndoEntry {
  const { lineage, cursor } = open;
  const simulation = plannedRun(open);
  const { scenario, protocol } = simulation;
  const heldAt = holdAt(scenario, cursor) === undefined ? undefined : cursor;
  return { scenario, protocol, lineage, simulation, label, heldAt, isReplaced, tried, pressed, isPresented };
}

/** An entry's run. If it was evicted, the part that it shares with `now` is reused. */
export function runOf({ simulation, scenario, protocol }: UndoEntry, now: Simulation): Simulation {
  return simulation ?? (protocol === now.protocol ? rewind(now, scenario)[0] : begin(scenario, protocol));
}

interface UndoStacks {
  readonly past: readonly UndoEntry[];
  readonly future: readonly UndoEntry[];
}

/**
 * The undo stacks and the lineage after an edit from `before` to `now`. If the scenario's text is unchanged, the
 * lineage stays.
 */
export function afterEdit(
  before: BeforeEdit,
  now: Simulation,
  label: string,
  { lineage = before.lineage, ...kind }: StepOptions = {},
): UndoStacks & Pick<OpenRun, 'lineage'> {
  const entry = undoEntryOf(before, label, {
    ...kind,
    isPresented: before.isPresenting,
  });
  return {
    ...withinMemory(now, { past: [...before.past, entry], future: [] }),
    lineage: hasSameText(entry.scenario, now.scenario) ? before.lineage : lineage,
  };
}

interface BeforeEdit extends UndoStacks, OpenRun {
  readonly isPresenting: boolean;
}

/**
 * Evicts the runs furthest from the current one. Events that neighbours share count once. Returns `stacks` if nothing
 * is evicted.
 */
export function withinMemory(now: Simulation, stacks: UndoStacks, maxEvents = MAX_KEPT_EVENTS): UndoStacks {
  const kept = { past: stacks.past.slice(-MAX_UNDO), future: stacks.future.slice(-MAX_UNDO) };
  const nearest = { past: now, future: now };
  let left = maxEvents - now.trace.length;
  let isWithin = kept.past.length === stacks.past.length && kept.future.length === stacks.future.length;
  for (let distance = 1; distance <= MAX_UNDO; distance += 1) {
    for (const side of ['past', 'future'] as const) {
      const entry = kept[side].at(-distance);
      if (entry?.simulation === undefined) continue;
      const { simulation } = entry;
      left -= simulation.trace.length - simulation.trace.sharedWith(nearest[side].trace);
      if (left >= 0) {
        nearest[side] = simulation;
        continue;
      }
      kept[side][kept[side].length - distance] = { ...entry, simulation: undefined };
      isWithin = false;
    }
  }
  return isWithin ? stacks : kept;
}
