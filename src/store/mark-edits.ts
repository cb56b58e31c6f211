/** Edits of a run's marks. They change no event, so the playhead and the view stay. */

import { moveProcess } from '#strings/scene.ts';
import type { Point } from '../core/base/geometry.ts';
import { isSame } from '../core/base/is-same.ts';
import type { Mark } from '../core/model/mark.ts';
import type { ProcessId } from '../core/model/scenario.ts';
import { normalScenario } from '../core/scenario/normal.ts';
import { rewind } from '../core/sim/engine/simulation.ts';
import { viewNamed } from '../story/marks/placed-marks.ts';
import { nameOf } from '../story/names.ts';
import { refusalText } from './refusal.ts';
import type { SessionStore } from './session/session.ts';

/** One step of undo. Marks that the scenario cannot hold are refused with a notice. */
export function editMarks(
  session: SessionStore,
  label: string,
  removed: readonly Mark[],
  added: readonly Mark[] = [],
): void {
  const { simulation } = session.getState();
  const { scenario, protocol } = simulation;
  const marks = [...(scenario.marks ?? []).filter((mark) => !removed.some((one) => isSame(one, mark))), ...added];
  const edited = normalScenario({ ...scenario, marks }, protocol);
  if (!edited.ok) return session.tell(refusalText(edited.error, scenario, label));
  if (!isSame(edited.value.marks, scenario.marks)) session.revise(rewind(simulation, edited.value)[0], label);
}

/** Gives a process a place in a scene, in thousandths of the picture. */
export function placeProcess(session: SessionStore, view: string, on: ProcessId, { x, y }: Point): void {
  const { simulation } = session.getState();
  const old = simulation.scenario.marks?.filter(
    (one) => one.kind === 'place' && one.on === on && viewNamed(simulation, one.view ?? '') === view,
  );
  const mark: Mark = { kind: 'place', at: 'start', on, view, text: `${x},${y}` };
  editMarks(session, moveProcess(nameOf(simulation, on)), old ?? [], [mark]);
}
