/** Files of the whole run, which may be hundreds of megabytes: computed and written by the scheduler. */

import { create } from 'zustand';
import * as strings from '#strings/export.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { toEnd } from '../../../store/advance.ts';
import { fileTitle } from '../../../story/title.ts';
import controls from '../../../views/ui/controls.module.css';
import { copyText } from '../../base/browser/clipboard.ts';
import { fileName } from '../../base/browser/download.ts';
import { Button } from '../../base/controls/button.tsx';
import { session } from '../../document/session/session.ts';

/** Produces a file's text in parts. */
export type Write = (run: Simulation) => Iterable<string>;

/** Characters that are encoded at once. */
const CHUNK = 100_000;
/** Chunks that are merged at once. Merging thousands would block the page. */
const BUNDLE = 50;
/** The delay before progress is first shown, and the interval between updates. */
const PROGRESS_DELAY_MS = 500;
const PROGRESS_INTERVAL_MS = 3000;

/** The base name of the run's files: `old-leader-comes-back`. */
export function nameOfRun(): string {
  const { scenario, protocol } = session.getState().simulation;
  return fileName(fileTitle({ scenario, protocol }), protocol.id);
}

/** `progress`: a sentence, set once the export takes long. */
const useWriting = create<{ readonly controller?: AbortController; readonly progress?: string }>(() => ({}));

/** Whether a file is being written, so that a second press does not start it again. */
export function isWriting(): boolean {
  return useWriting.getState().controller !== undefined;
}

/** The progress inside a dialog, which covers the notice that says the same. */
export function WritingProgress() {
  const { progress } = useWriting();
  if (progress === undefined) return null;
  return (
    <p className={controls.row}>
      {progress}
      <Button onClick={cancelWriting}>{strings.cancel}</Button>
    </p>
  );
}

export function cancelWriting(): void {
  useWriting.getState().controller?.abort(new Cancelled());
  session.tell(strings.exportCancelled);
}

/** The user cancelled the export, and has been notified. */
export class Cancelled extends Error {}

/** Throws `Cancelled`. */
export async function fileOfRun(write: Write, type: string): Promise<Blob> {
  const controller = new AbortController();
  useWriting.setState({ controller });
  const chunks: Blob[] = [];
  let progressTimer = setTimeout(function tell() {
    if (controller.signal.aborted) return;
    const progress = strings.writingTheFile(Math.round(chunks.reduce((bytes, { size }) => bytes + size, 0) / 1e6));
    useWriting.setState({ progress });
    session.tell(progress);
    progressTimer = setTimeout(tell, PROGRESS_INTERVAL_MS);
  }, PROGRESS_DELAY_MS);
  try {
    await schedule(writing(session.getState().simulation, write, chunks), { signal: controller.signal });
    return new Blob(chunks, { type });
  } finally {
    clearTimeout(progressTimer);
    useWriting.setState({}, true);
  }
}

function* writing(simulation: Simulation, write: Write, chunks: Blob[]): Pieces {
  let text = '';
  let count = 0;
  for (const part of write(yield* toEnd(simulation))) {
    text += part;
    if (text.length >= CHUNK) {
      chunks.push(new Blob([text]));
      text = '';
      if (++count % BUNDLE === 0) chunks.push(new Blob(chunks.splice(-BUNDLE)));
    }
    yield;
  }
  chunks.push(new Blob([text]));
}

/** Calls the clipboard now, while the user's gesture permits it, and supplies the text later. False if denied. */
export async function copyLater(text: Promise<Blob>): Promise<boolean> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': text })]);
    return true;
  } catch {
    return copyText(await (await text).text());
  }
}
