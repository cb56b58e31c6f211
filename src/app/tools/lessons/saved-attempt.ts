/** Brings back the learner's changes to a step's run, after a reload or Back. They are a saved run like any other. */
import type { Entry } from '../../document/open/current-run.ts';
import { getOpen } from '../../document/open/open.ts';
import { readSavedRun } from '../../document/saving/reopen.ts';
import { useUi } from '../../document/session/ui.ts';
import { whenWhole } from '../../document/session/when-whole.ts';

/** Reads the run that the history entry names. Call the result once the lesson is open. */
export async function readAttempt(): Promise<(() => void) | undefined> {
  const entry: Entry | null = history.state;
  if (entry?.step === undefined) return undefined;
  const saved = await readSavedRun(entry.run, entry.at);
  if (typeof saved !== 'object' || !saved.ok) return undefined;
  const restore = (): void => {
    // A run that a question is about must stay the step's own, which stops before the answer.
    if (getOpen().lesson?.step === entry.step && useUi.getState().asking === undefined) saved.value();
  };
  return () => (getOpen().lesson?.answering.status === 'checking' ? whenWhole(restore) : restore());
}
