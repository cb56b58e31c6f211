/** Saves the whole run as a log that ShiViz reads. */
import * as strings from '#strings/export.ts';
import { toShiviz } from '../../../interop/exports/to-shiviz.ts';
import { wholeSentence } from '../../../views/inspector/event-sentence.ts';
import { save } from '../../base/browser/download.ts';
import { session } from '../../document/session/session.ts';
import { Cancelled, fileOfRun, isWriting, nameOfRun } from './whole-run.tsx';

export async function saveShivizLog(): Promise<void> {
  if (isWriting()) return;
  const name = nameOfRun();
  const file = await fileOfRun(
    ({ trace, protocol, scenario }) => toShiviz(trace, (event) => wholeSentence(trace, event, protocol, scenario)),
    'text/plain;charset=utf-8',
  ).catch((error: unknown) => {
    if (!(error instanceof Cancelled)) throw error;
  });
  if (file === undefined) return;
  if (file.size === 0) return session.tell(strings.thereIsNoEvent);
  save(`${name}.log`, file, file.type);
  session.tell(strings.savedAsLogPaste(name));
}
