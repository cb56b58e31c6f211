/** The commands that have a key. `all-commands.ts` adds the others. */

import { pageNotLoaded, selectALink, selectAProcess } from '#strings/shell.ts';
import { stepBy, stepCausal, stepEvent } from '../../../store/event-steps.ts';
import { pan, fit as whole } from '../../../story/view/time-span.ts';
import { canMark, editSentence } from '../../document/open/marking.ts';
import { currentPage, getOpen, showsRun } from '../../document/open/open.ts';
import { openQuestion } from '../../document/open/open-question.ts';
import { present } from '../../document/open/presenting.ts';
import { goToMessage, goToMoment, togglePlaying } from '../../document/session/playing.ts';
import { selectedProcess, session } from '../../document/session/session.ts';
import { moveWindow, zoomBy } from '../../document/session/time-window.ts';
import { openDialog, type QuestionKind, showView } from '../../document/session/ui.ts';
import { whenLoaded } from '../../document/session/when-loaded.ts';

export type Group = 'playback' | 'timeline' | 'faults' | 'edit' | 'tools' | 'view';

/** Its title is in `strings/en/commands.ts`. */
export interface Command {
  readonly id: string;
  readonly group: Group;
  /** `KeyboardEvent.key`, with the prefixes `Mod+` and `Shift+`. The first one is shown. */
  readonly keys: readonly string[];
  readonly run: () => void;
}

const STEP = 100_000;

export const commands: readonly Command[] = [
  { id: 'play', group: 'playback', keys: [' ', 'k'], run: () => togglePlaying() },
  { id: 'next', group: 'playback', keys: ['ArrowRight', '.'], run: () => stepEvent(session, 1) },
  { id: 'previous', group: 'playback', keys: ['ArrowLeft', ','], run: () => stepEvent(session, -1) },
  { id: 'next-moment', group: 'playback', keys: ['PageDown'], run: () => goToMoment(1) },
  { id: 'previous-moment', group: 'playback', keys: ['PageUp'], run: () => goToMoment(-1) },
  { id: 'one-message', group: 'playback', keys: ['o'], run: () => goToMessage() },
  { id: 'later', group: 'playback', keys: ['Shift+ArrowRight'], run: () => stepBy(session, STEP) },
  { id: 'earlier', group: 'playback', keys: ['Shift+ArrowLeft'], run: () => stepBy(session, -STEP) },
  { id: 'start', group: 'playback', keys: ['Home'], run: () => session.seek(0) },
  { id: 'end', group: 'playback', keys: ['End'], run: session.showEnd },
  { id: 'faster', group: 'playback', keys: ['+'], run: () => session.setSpeed(session.getState().speed * 2) },
  { id: 'slower', group: 'playback', keys: ['-'], run: () => session.setSpeed(session.getState().speed / 2) },
  { id: 'cause', group: 'playback', keys: ['['], run: () => stepCausal(session, -1) },
  { id: 'effect', group: 'playback', keys: [']'], run: () => stepCausal(session, 1) },
  {
    id: 'pan-left',
    group: 'timeline',
    keys: ['a'],
    run: () => moveWindow((window, duration) => pan(window, -0.25, duration)),
  },
  {
    id: 'pan-right',
    group: 'timeline',
    keys: ['d'],
    run: () => moveWindow((window, duration) => pan(window, 0.25, duration)),
  },
  { id: 'zoom-in', group: 'timeline', keys: ['w'], run: () => zoomBy(0.6) },
  { id: 'zoom-out', group: 'timeline', keys: ['s'], run: () => zoomBy(1 / 0.6) },
  { id: 'spacing', group: 'timeline', keys: ['e'], run: () => session.showTrueTime(!session.getState().isTrueTime) },
  { id: 'fit', group: 'timeline', keys: ['f'], run: () => moveWindow((_, duration) => whole(duration)) },
  { id: 'pause-process', group: 'faults', keys: ['p'], run: () => onProcess('pause') },
  { id: 'crash', group: 'faults', keys: ['c'], run: () => onProcess('crash') },
  { id: 'restart', group: 'faults', keys: ['r'], run: () => onProcess('restart') },
  { id: 'cut', group: 'faults', keys: ['x'], run: cut },
  { id: 'undo', group: 'edit', keys: ['Mod+z'], run: () => session.undo() },
  { id: 'redo', group: 'edit', keys: ['Mod+Shift+z', 'Mod+y'], run: () => session.redo() },
  { id: 'mark', group: 'edit', keys: ['m'], run: editSentence },
  { id: 'take-over', group: 'tools', keys: ['h'], run: takeOverOrLetRun },
  { id: 'side-by-side', group: 'tools', keys: ['v'], run: compare },
  { id: 'explore', group: 'tools', keys: ['Mod+Shift+f'], run: () => ask() },
  { id: 'present', group: 'tools', keys: ['l'], run: presentWork },
  { id: 'palette', group: 'view', keys: ['Mod+k'], run: () => openDialog('palette') },
  { id: 'keys', group: 'view', keys: ['?'], run: () => openDialog('keys') },
];

/** Commands that do not need the current run, and the other pages that act on it. */
const NAVIGATION_COMMANDS = ['import', 'history', 'new-algorithm', 'write-lesson', 'yours'];
const PAGES_WITH_SESSION = ['compare', 'yours'];

/** Where the run is out of sight, commands that change it are disabled, and keys scroll the page. */
export function isAvailable({ id, group }: Command): boolean {
  if (id === 'mark') return canMark(getOpen());
  if (showsRun(getOpen())) return true;
  if (id === 'side-by-side') return false;
  return group === 'view' || NAVIGATION_COMMANDS.includes(id) || PAGES_WITH_SESSION.includes(currentPage().kind);
}

/** Presents the lesson that is being written, or else what is shown. */
export function presentWork(): void {
  const { isWriting, lesson, pageRun } = getOpen();
  if (!isWriting || lesson !== undefined || pageRun !== undefined) return present();
  import('../lesson-editor/try-draft.ts')
    .then(({ presentDraft }) => presentDraft())
    .catch(() => session.tell(pageNotLoaded));
}

export function takeOverOrLetRun(): void {
  session.pause();
  void import('../by-hand/take-over.ts').then((hand) => hand.takeOverOrLetRun());
}

export function ask(kind?: QuestionKind): void {
  if (showsRun(getOpen())) openQuestion(kind);
  else
    import('../../document/navigation/open-run.ts')
      .then(({ backToWork }) => backToWork())
      .then(
        () => openQuestion(kind),
        () => session.tell(pageNotLoaded),
      );
}

export function compare(): void {
  session.pause();
  session.fork();
  showView('timeline');
}

function withActions(act: (actions: typeof import('../../player/offers/take-offer.ts')) => void): void {
  whenLoaded(import('../../player/offers/take-offer.ts'), act);
}

function onProcess(kind: 'pause' | 'crash' | 'restart' | 'isolate'): void {
  const process = selectedProcess();
  if (process === undefined) session.tell(selectAProcess);
  else withActions(({ actOn }) => actOn(process, kind));
}

function cut(): void {
  const { selection } = session.getState();
  const process = selectedProcess();
  if (selection?.kind === 'link') withActions(({ toggleCut }) => toggleCut(selection.from, selection.to));
  else if (process !== undefined) onProcess('isolate');
  else session.tell(selectALink);
}
