import { kindOfLink } from '../../../core/scenario/link/link-kind.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { currentHash } from '../../base/browser/page-address.ts';
import { notSaved, writeWaiting } from '../../base/browser/storage.ts';
import { writeAddress } from '../open/current-run.ts';
import { getOpen, hasNewHash } from '../open/open.ts';
import { clearAddressChanges, storeAddressChanges } from '../open/replace-address.ts';
import { flushUnsavedRuns, saveAgain } from '../saving/autosave.ts';
import { noteEdits, stashUnsaved, unsaved } from '../saving/edited.ts';
import { keepPlace } from '../saving/left-at.ts';
import { saveOpenFields } from '../saving/open-fields.ts';
import { keepUndo } from '../saving/undo-history.ts';
import { useLinkWords } from '../session/link-question.ts';
import { session } from '../session/session.ts';
import { useUi } from '../session/ui.ts';

/** Debounce before an edit is written into the address. */
const DEBOUNCE_MS = 300;

/** Writes edits into the address, and saves them. The returned function stops that. */
export function keepAddress(): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const write = () => {
    timer = undefined;
    const { past, isDragging } = session.getState();
    // A first visit and a gallery run keep their own address until something is edited.
    const isSaved = (getOpen().savedId ?? history.state?.run) !== undefined;
    const keepsOwnAddress = past.length === 0 && !isSaved && kindOfLink(currentHash()).kind !== 'scenario';
    if (!keepsOwnAddress && !isDragging) writeAddress();
    if (!hasNewHash()) keepPlace();
  };
  const writeSoon = () => {
    clearTimeout(timer);
    timer = setTimeout(write, DEBOUNCE_MS);
  };
  noteEdits(session.getState());
  const unsubscribe = session.subscribe((now, before) => {
    const edited = !isSameScenario(now.simulation.scenario, before.simulation.scenario);
    noteEdits(session.getState());
    if (edited && unsaved.size > 0) void flushUnsavedRuns();
    const hasViewChanged = (['window', 'isTrueTime', 'selection', 'isPausedByUser'] as const).some(
      (key) => now[key] !== before[key],
    );
    // Opening another run also stops playback, but does not count as a pause here.
    const isPaused = before.playing && !now.playing && now.opening === before.opening;
    if (edited || isPaused || (hasViewChanged && !now.playing)) writeSoon();
    if (isPaused) keepPlace();
  });
  const unsubscribePlayhead = session.playhead.subscribe(() => session.getState().playing || writeSoon());
  const unsubscribeUi = useUi.subscribe((now, before) => {
    if (now.figure !== before.figure || now.shownPane !== before.shownPane || now.clocks !== before.clocks) writeSoon();
  });
  const unsubscribeQuestion = useLinkWords.subscribe((now, before) => {
    if (before.question !== undefined && now.question === undefined) writeSoon();
  });
  const onLeave = () => {
    saveOpenFields();
    clearTimeout(timer);
    const hash = currentHash();
    stashUnsaved(session.getState());
    writeWaiting();
    if (timer !== undefined || unsaved.size > 0 || (session.getState().playing && getOpen().savedId)) write();
    storeAddressChanges(hash);
    savePlaceAndUndo();
  };
  // Also called when the page is hidden, because a phone may then discard it without a `pagehide` event.
  const savePlaceAndUndo = () => {
    keepPlace();
    keepUndo();
  };
  // Retry saving on return: the user may have freed storage in another tab, and come back only to close this one.
  const onVisibilityChange = () =>
    document.hidden ? savePlaceAndUndo() : notSaved.getState().reason === 'full' && void saveAgain();
  addEventListener('visibilitychange', onVisibilityChange);
  addEventListener('pagehide', onLeave);
  addEventListener('pageshow', clearAddressChanges);
  return () => {
    unsubscribe();
    unsubscribePlayhead();
    unsubscribeUi();
    unsubscribeQuestion();
    clearTimeout(timer);
    removeEventListener('visibilitychange', onVisibilityChange);
    removeEventListener('pagehide', onLeave);
    removeEventListener('pageshow', clearAddressChanges);
  };
}
