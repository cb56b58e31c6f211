/** Turns a run of an idea's page into a scenario. */
import { assert, present } from '../../core/base/assert.ts';
import { valueOrThrow } from '../../core/base/result.ts';
import { editText } from '../../core/scenario/text/edit-text.ts';
import { parseText } from '../../core/scenario/text/text.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { load, loaded } from '../../protocols/loading.ts';
import type { IdeaRun } from './idea.ts';

export type LoadedRun = IdeaRun & Pick<Simulation, 'scenario' | 'protocol'>;

/** Rejects if the protocol cannot be loaded. */
export async function loadRun(run: IdeaRun): Promise<LoadedRun> {
  const { path, edit, title } = run;
  const [id = '', name] = path.split('/');
  await load(id);
  const protocol = present(loaded(id), `protocol ${id}`);
  const original = protocol.gallery.find((one) => one.path === name);
  const edited = editText(present(original, `run ${path}`).text, edit);
  assert(edited.ok, `the edit of ${path} removes only lines that it has`);
  const scenario = valueOrThrow(parseText(edited.value, loaded), path);
  // An edit can make the gallery's title false.
  return { ...run, protocol, scenario: edit.length === 0 ? scenario : { ...scenario, title } };
}
