/** Renames a process, the run or its messages. That changes no event, so the playhead and the view stay. */

import { isSame } from '../core/base/is-same.ts';
import type { ProcessId } from '../core/model/scenario.ts';
import { normalScenario } from '../core/scenario/normal.ts';
import { displayName } from '../core/sim/display-name.ts';
import { rewind } from '../core/sim/engine/simulation.ts';
import { renamed } from '../story/origin.ts';
import { refusalText } from './refusal.ts';
import type { SessionStore } from './session/session.ts';

/** One step of undo. An empty name restores the default. */
export function renameProcess(session: SessionStore, process: ProcessId, name: string, label: string): void {
  const { simulation } = session.getState();
  const { scenario, protocol } = simulation;
  const { [process]: _, ...others } = scenario.names ?? {};
  const isDefault = name === '' || name === displayName(protocol, { ...scenario, names: others }, process);
  const edited = normalScenario({ ...scenario, names: isDefault ? others : { ...others, [process]: name } }, protocol);
  if (!edited.ok) return session.tell(refusalText(edited.error, scenario, label));
  if (!isSame(edited.value.names, scenario.names)) session.revise(rewind(simulation, edited.value)[0], label);
}

/** Labels messages by their types, or in the lab's words again. */
export function switchLabels(session: SessionStore, label: string): void {
  const { simulation } = session.getState();
  const { labels, ...plain } = simulation.scenario;
  session.revise(rewind(simulation, labels ? plain : { ...plain, labels: 'types' })[0], label);
}

export function editTitle(session: SessionStore, title: string, label: string): void {
  const { protocol } = session.getState().simulation;
  session.edit((scenario) => renamed({ scenario, protocol }, title), label);
}
