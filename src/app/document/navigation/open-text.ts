/** Opens a scenario's text as a new run: a template, or a file that somebody saved. */
import * as strings from '#strings/code.ts';
import type { Problem } from '../../../core/base/result.ts';
import { parseScenario } from '../../../core/scenario/text-or-json.ts';
import { loadFor } from '../../../protocols/load-for.ts';
import { loaded, protocolOf, taskOf } from '../../../protocols/loading.ts';
import { problemText } from '../../../store/in-english.ts';
import { readFile } from '../../../store/read-file.ts';
import type { BuiltInScenario } from '../catalog/built-in-scenario.ts';
import { TEMPLATES } from '../catalog/templates/templates.ts';
import { noteInput } from '../session/input-notes.ts';
import { session } from '../session/session.ts';
import { openDialog, showView } from '../session/ui.ts';
import { openRun } from './open-run.ts';

export async function openBuiltIn({ title, text }: BuiltInScenario = TEMPLATES.echo): Promise<void> {
  const problems = await openText(text);
  if (problems.length > 0) throw new Error(`Lightcone bug: ${title}: ${problems.map(problemText).join('; ')}`);
}

export async function openFile(file: File): Promise<void> {
  const text = await readFile(file);
  if (!text.ok) return session.tell(text.error);
  const [problem] = await openText(text.value);
  if (problem !== undefined) session.tell(strings.wasNotOpened(file.name, problemText(problem)));
}

export async function openText(text: string): Promise<readonly Problem[]> {
  const missing = await loadFor(text);
  if (missing.length > 0) return missing;
  const warnings: Problem[] = [];
  const parsed = parseScenario(text, loaded, (warning) => warnings.push(warning));
  if (!parsed.ok) return parsed.error;
  const protocol = protocolOf(parsed.value);
  if (protocol === undefined) return [];
  openRun({ scenario: parsed.value, protocol });
  openDialog(undefined);
  const isPuzzle = taskOf(parsed.value)?.puzzle !== undefined;
  if (parsed.value.code !== undefined) showView(isPuzzle ? 'hand' : 'code');
  noteInput({ warnings });
  session.play(!isPuzzle && !matchMedia('(prefers-reduced-motion: reduce)').matches);
  return [];
}
