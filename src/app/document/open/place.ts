/** Reloads the page and restores its state: for a new version, or another language. */

import { readStored, removeStored, type StoredFormat, writeStored } from '../../base/browser/storage.ts';
import { session } from '../session/session.ts';
import { useUi } from '../session/ui.ts';
import { writeAddress } from './current-run.ts';
import { getOpen, setPresenting } from './open.ts';
import { openQuestion } from './open-question.ts';
import { usePresenting } from './presenting.ts';

/** Where the page's state is stored during the reload. */
const PLACE: StoredFormat = { key: 'lightcone.place', version: 1 };

/** Captures the page state that the address does not contain. `notice` is shown after the reload. */
export function captureReloadState(notice?: string) {
  const { cursor, playing, isPausedByUser } = session.getState();
  const { dialog, tab, question, pane, figure, statechartOf } = useUi.getState();
  const ui = { dialog, tab, question, pane, figure, statechartOf };
  return {
    cursor,
    playing,
    isPausedByUser,
    ui,
    presenting: { ...usePresenting.getState(), on: getOpen().isPresenting },
    notice,
  };
}

export type Place = ReturnType<typeof captureReloadState>;

export function reloadAt(here: Place): void {
  writeStored(PLACE, here);
  if (session.getState().past.length > 0) writeAddress();
  location.reload();
}

/** Restores the state that `reloadAt` stored before the reload. */
export function restorePlace(): void {
  const stored = readStored(PLACE) as Place | undefined; // written by `reloadAt` a moment ago
  removeStored(PLACE);
  if (stored?.cursor === undefined) return;
  const { cursor, playing, ui, presenting, notice } = stored;
  useUi.setState(ui);
  usePresenting.setState(presenting);
  setPresenting(presenting.on);
  // The state may come from an earlier release, in which 'explore' and 'goal' were dialogs.
  const dialog: string | undefined = useUi.getState().dialog;
  if (dialog === 'explore' || dialog === 'goal') openQuestion(dialog === 'goal' ? dialog : undefined);
  session.stop(cursor);
  if (playing) session.play();
  else if (stored.isPausedByUser) session.pause();
  if (notice !== undefined) session.tell(notice);
}
