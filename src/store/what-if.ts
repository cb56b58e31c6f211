/** Compare keeps the old run beside the edited one, and can return to it. */

import * as strings from '#strings/notices.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import { asWritten, isWrittenAlike } from '../core/sim/as-written.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import type { TimeSpan } from '../story/view/time-span.ts';
import { clampView } from '../story/view/view.ts';
import type { Lineage } from './lineage.ts';
import type { LiveState } from './live.ts';
import { type Notice, nextNotice, OFFER_UNDO } from './notice.ts';
import { runOf, type UndoEntry, undoEntryOf, withinMemory } from './undo.ts';

/** The run before the edit. */
export interface Reference {
  readonly simulation: Simulation;
  readonly lineage: Lineage;
}

interface WhatIf extends LiveState {
  readonly lineage: Lineage;
  readonly reference: Reference | undefined;
  readonly past: readonly UndoEntry[];
  readonly cursor: TrueTime;
  readonly window: TimeSpan;
  readonly notice: Notice | undefined;
}

interface Restored extends WhatIf, Readonly<Record<'selection' | 'comparing' | 'hover', undefined>> {
  readonly future: readonly UndoEntry[];
}

/** The run before the last edit that changed more than the title. Without one it is the current run, for edits to come. */
export function referenceOf({ simulation, lineage, past }: WhatIf): Reference {
  const untitled = ({ scenario }: Pick<Simulation, 'scenario'>) => ({ ...asWritten(scenario), title: '' });
  const entry = past.findLast((one) => !isWrittenAlike(untitled(one), untitled(simulation)));
  if (entry?.protocol.id !== simulation.protocol.id) return { simulation, lineage };
  return { simulation: runOf(entry, simulation), lineage: entry.lineage };
}

/** The run to show above the current one; undefined until they differ. It does not appear in the middle of a drag. */
export function oldRunOf(state: Pick<WhatIf, 'reference' | 'simulation'>): Simulation | undefined {
  const old = state.reference?.simulation;
  const { scenario } = state.simulation;
  return old && !isSameScenario(old.scenario, scenario) ? old : undefined;
}

/** The changes to the session that restore the old run. If there were edits, undo brings the new run back. */
export function restoreReference(state: WhatIf): Partial<Restored> {
  const { simulation, reference, past, cursor, window, notice } = state;
  if (reference === undefined) return {};
  const { simulation: old } = reference;
  if (isSameScenario(old.scenario, simulation.scenario)) return { reference: undefined };
  return {
    simulation: old,
    lineage: reference.lineage,
    reference: undefined,
    ...withinMemory(old, { past: [...past, undoEntryOf(state, strings.backToOld)], future: [] }),
    ...clampView(old, { cursor, window }),
    selection: undefined,
    comparing: undefined,
    hover: undefined,
    notice: nextNotice(notice, strings.backToOld, OFFER_UNDO),
  };
}
