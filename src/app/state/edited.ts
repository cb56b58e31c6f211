/** Edits that are not in the browser's database yet. They are tracked synchronously, because the page may close first. */
import { VERSION } from '../../core/scenario/json-schema.ts';
import { printText } from '../../core/scenario/print.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Scenario, TrueTime } from '../../core/sim/scenario.ts';
import type { Session } from '../../store/session.ts';
import { newId } from '../browser/new-id.ts';
import { keep, UNSAVED_PREFIX } from '../browser/storage.ts';
import { setCurrentRunId } from './current-run.ts';

/** The save state of one run of the session. */
export interface Work {
  id: string;
  /** The last revision of its record that this tab has seen; 0: there is no record. */
  revision: number;
  /** Its record is open in another tab. */
  taken?: boolean;
  /** The last scenario that was saved or queued for saving. */
  scenario: Scenario | undefined;
}

export interface UnsavedRun {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly at: TrueTime;
}

/** The records of the run that was opened last, by protocol: an edit that changes the protocol starts another record. */
let works = new Map<string, Work>();
let opening = -1;

/** The latest unsaved state of each run. */
export const unsaved = new Map<Work, UnsavedRun>();

/** Queues the session's scenario for saving if it has changed. A run that was only viewed is not saved. */
export function noteEdits({ simulation, dragBase, past, opening: now, cursor }: Session): void {
  if (now !== opening) {
    opening = now;
    const { scenario, protocol } = past[0] ?? simulation;
    works = new Map([[protocol.id, { id: newId(), revision: 0, scenario }]]);
  }
  const work = workOf(simulation.protocol.id);
  if (dragBase === undefined && work.scenario !== simulation.scenario) noteWork({ ...simulation, at: cursor });
  // The address names a record only once that exists.
  setCurrentRunId(work.revision > 0 ? work.id : undefined);
}

/** Queues a run for saving, whether or not it was edited. */
export function noteWork(edit: UnsavedRun): void {
  const work = workOf(edit.protocol.id);
  work.scenario = edit.scenario;
  unsaved.set(work, edit);
}

/** The current run was loaded from this record, so edits are saved to it. */
export function noteRecord({ simulation }: Session, id: string, revision: number): void {
  works.set(simulation.protocol.id, { id, revision, scenario: simulation.scenario });
  setCurrentRunId(id);
}

/** The record of that protocol's run; it is created on first use. */
export function workOf(protocol: string): Work {
  const work = works.get(protocol) ?? { id: newId(), revision: 0, scenario: undefined };
  works.set(protocol, work);
  return work;
}

/** A record's content, without its revision. */
export function contentOf({ id }: Work, { scenario, protocol, at }: UnsavedRun) {
  return {
    id,
    title: scenario.title,
    text: printText(scenario, protocol),
    version: VERSION,
    at: Math.round(at),
    edited: Date.now(),
  };
}

/**
 * A closing page cannot wait for the database: it writes to `localStorage`, and the next page moves that to the
 * database.
 */
export function stashUnsaved({ simulation }: Session): void {
  for (const [work, edit] of unsaved) {
    if (work.taken) work.id = newId();
    keep(`${UNSAVED_PREFIX}${work.id}`, JSON.stringify({ ...contentOf(work, edit), revision: work.revision }));
  }
  const work = workOf(simulation.protocol.id);
  if (unsaved.has(work)) setCurrentRunId(work.id);
}
