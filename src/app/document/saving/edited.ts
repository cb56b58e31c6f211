/** Edits that are not in the browser's database yet. They are tracked synchronously, because the page may close first. */

import type { Scenario, TrueTime } from '../../../core/model/scenario.ts';
import { VERSION } from '../../../core/scenario/json/json-schema.ts';
import { printCommented } from '../../../core/scenario/text/comments.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import type { Lineage } from '../../../store/lineage.ts';
import { plannedRun } from '../../../store/live.ts';
import type { Session, SessionNow } from '../../../store/session/state.ts';
import type { OpenRun } from '../../../store/undo.ts';
import { listedTitle } from '../../../story/title.ts';
import { newId } from '../../base/browser/new-id.ts';
import { setCurrentRunId } from '../open/current-run.ts';
import { getOpen } from '../open/open.ts';
import { type SavedRun, stash } from './stash.ts';

/** The save state of one run of the session. */
export interface Work {
  id: string;
  /** The last revision of its record that this tab has seen; 0: there is no record. */
  revision: number;
  /** Its record is open in another tab, or that is not known yet. */
  taken?: boolean;
  /** The text of its latest write, which may reach the disk while the page closes. */
  written?: string;
  /** The text that this tab last read or saved; undefined: the run is not saved. */
  known?: string | undefined;
  /** The last scenario that was saved or queued for saving. */
  scenario: Scenario | undefined;
}

export interface UnsavedRun {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly at: TrueTime;
}

const works = new WeakMap<Lineage, Work>();
let opening = -1;

/** The latest unsaved state of each run. */
export const unsaved = new Map<Work, UnsavedRun>();

/** Queues the session's scenario for saving if it has changed. A run that was only viewed is not saved. */
export function noteEdits(state: SessionNow): void {
  if (getOpen().pageRun?.recorded !== undefined) return;
  const { simulation, lineage, past, opening: now } = state;
  if (now !== opening) {
    opening = now;
    const first = past[0] ?? { lineage, scenario: simulation.scenario };
    // A run that returns from being set aside keeps its record.
    workOf(first.lineage).scenario ??= first.scenario;
  }
  const work = workOf(lineage);
  if (!isSameScenario(work.scenario, simulation.scenario)) noteWork(state);
  // The history entry names the record at once, because the user may leave before it is written.
  setCurrentRunId(work.revision > 0 || work.known !== undefined || unsaved.has(work) ? work.id : undefined);
}

/** Queues a run for saving, whether or not it was edited. */
export function noteWork(open: OpenRun): void {
  const { lineage, cursor } = open;
  const { scenario, protocol } = plannedRun(open);
  const work = workOf(lineage);
  work.scenario = scenario;
  unsaved.set(work, { scenario, protocol, at: cursor });
}

/** The current run was loaded from this record, so edits are saved to it. */
export function noteRecord({ simulation, lineage }: Session, { id, revision, text }: SavedRun): void {
  works.set(lineage, { id, revision, known: text, taken: true, scenario: simulation.scenario });
  setCurrentRunId(id);
}

/** The record of a lineage; it is created on first use. */
export function workOf(lineage: Lineage): Work {
  const work = works.get(lineage) ?? { id: newId(), revision: 0, scenario: undefined };
  works.set(lineage, work);
  return work;
}

/** A record's content, without its revision. */
export function contentOf({ id }: Work, { scenario, protocol, at }: UnsavedRun) {
  return {
    id,
    title: listedTitle(scenario, protocol),
    text: printCommented(scenario, protocol),
    version: VERSION,
    at: Math.round(at),
    edited: Date.now(),
  };
}

/**
 * A closing page cannot wait for the database: it writes to `localStorage`, and the next page moves that to the
 * database.
 */
export function stashUnsaved({ lineage }: Session): void {
  for (const [work, edit] of unsaved) {
    if (work.taken) Object.assign(work, { id: newId(), revision: 0, taken: false });
    const { revision, written } = work;
    const stashed = stash({ ...contentOf(work, edit), revision, written }, work.known);
    Object.assign(work, { id: stashed.id, revision: stashed.revision, known: stashed.text });
  }
  const work = workOf(lineage);
  if (unsaved.has(work)) setCurrentRunId(work.id);
}
