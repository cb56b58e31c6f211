/** Brings back the learner's changes to a step's run, after a reload or Back. They are a saved run like any other. */
import type { Entry } from '../state/current-run.ts';
import { readSavedRun } from '../your-runs/reopen.ts';
import { useLesson } from './open-lesson.ts';
import { whenWhole } from './when-whole.ts';

/** Reads the run that the history entry names. Call the result once the lesson is open. */
export async function readAttempt(): Promise<(() => void) | undefined> {
  const entry: Entry | null = history.state;
  if (entry?.step === undefined) return undefined;
  const saved = await readSavedRun(entry.run, entry.at);
  if (typeof saved !== 'object' || !saved.ok) return undefined;
  const restore = (): void => {
    if (useLesson.getState().open?.step === entry.step) saved.value();
  };
  return () => {
    const { open } = useLesson.getState();
    // A question is asked about the step's own run, and its answer is checked on that run.
    if (open?.answering.status === 'checking') whenWhole(restore);
    else if (open?.answering.status === 'told' || open?.lesson.steps[open.step]?.question === undefined) restore();
  };
}
