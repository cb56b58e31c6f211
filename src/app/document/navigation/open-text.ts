/** Opens a scenario's text as a new run. */

import type { Problem } from '../../../core/base/result.ts';
import type { LinkView } from '../../../core/scenario/link/link-view.ts';
import { taskOf } from '../../../protocols/loading.ts';
import { problemText } from '../../../store/in-english.ts';
import type { BuiltInScenario } from '../catalog/built-in-scenario.ts';
import { readTyped } from '../catalog/read-typed.ts';
import { TEMPLATES } from '../catalog/templates/templates.ts';
import { writeAddress } from '../open/current-run.ts';
import { noteInput } from '../session/input-notes.ts';
import { allowsMotion } from '../session/playing.ts';
import { session } from '../session/session.ts';
import { showLinkView } from '../session/timeline-view.ts';
import { openDialog, showView } from '../session/ui.ts';
import { openRun } from './open-run.ts';

export async function openBuiltIn({ title, text }: BuiltInScenario = TEMPLATES.echo): Promise<void> {
  const problems = await openText(text);
  if (problems.length > 0) throw new Error(`Lightcone bug: ${title}: ${problems.map(problemText).join('; ')}`);
}

/** With the `view` of a picture, the run stands still and shows what the picture does. */
export async function openText(text: string, view?: LinkView): Promise<readonly Problem[]> {
  const read = await readTyped(text);
  if (!read.ok) return read.error;
  const { scenario, protocol, warnings } = read.value;
  openRun({ scenario, protocol }, view?.at);
  openDialog(undefined);
  const isPuzzle = taskOf(scenario)?.puzzle !== undefined;
  if (view !== undefined) {
    showLinkView(view);
    writeAddress();
  } else if (scenario.code !== undefined) showView(isPuzzle ? 'hand' : 'code');
  noteInput({ warnings });
  if (view === undefined && !isPuzzle && allowsMotion()) session.play();
  return [];
}
