/** The root component: shows the page that the address names. */

import { useEffect } from 'react';
import * as strings from '#strings/shell.ts';
import { DIAGRAM_FIGURE } from '../../story/figure-titles.ts';
import controls from '../../views/ui/controls.module.css';
import { lazy } from '../../views/ui/lazy.tsx';
import { useListener } from '../../views/ui/use-listener.ts';
import { EMBEDDED } from '../base/browser/embed.ts';
import { runPlayback } from '../base/browser/playback.ts';
import { FailureBoundary } from '../base/controls/failure-boundary.tsx';
import { keepAddress } from '../document/navigation/keep-address.ts';
import { useOpen, usePage } from '../document/open/open.ts';
import { restorePlace } from '../document/open/place.ts';
import { onLinkClick } from '../document/open/trail.ts';
import { useSession } from '../document/session/session.ts';
import { shownPlayer } from '../document/session/shown-player.ts';
import { closePopover, focusOpener, followSystemTheme, openDialog, useUi } from '../document/session/ui.ts';
import { Header } from '../pages/layout/header.tsx';
import { CurrentInputNote } from '../pages/layout/input-note.tsx';
import { NotKept } from '../pages/layout/not-kept.tsx';
import { preloadLaterParts } from '../player/frame/later-parts.ts';
import { isInCourse } from '../tools/lms/in-course.ts';
import { ShareDialog } from '../tools/share/share-dialog.tsx';
import { LoadingPalette } from '../tools/site-search/loading-palette.tsx';
import styles from './app.module.css';
import { useFileDrops } from './files/file-drop.ts';
import { Notices } from './notices.tsx';
import { Pages } from './pages.tsx';
import { followAddress } from './routes/routes.ts';
import { showComparisons } from './show-comparison.ts';

const StartDialog = lazy(async () => (await import('../tools/goals/start-dialog.tsx')).StartDialog);
const KeysDialog = lazy(async () => (await import('../tools/commands/keys-dialog.tsx')).KeysDialog);
const Palette = lazy(async () => (await import('../tools/site-search/palette.tsx')).Palette, LoadingPalette);
const RunPopover = lazy(async () => (await import('../pages/layout/run-popover.tsx')).RunPopover, LoadingPopover);
const ImportDialog = lazy(async () => (await import('../pages/log/import-dialog.tsx')).ImportDialog);

/** These pages render the header themselves, with their title and actions in it. */
const FILL_THE_HEADER = ['compare', 'log'];
/** These render the notes below it too. */
const RUN_PAGES = ['workbench', 'front', 'topic', 'failure'];

export function App() {
  const page = usePage();
  useEffect(followAddress, []);
  // An embedded lab touches neither the host page's address nor the runs saved in this browser.
  useEffect(() => (EMBEDDED ? undefined : keepAddress()), []);
  const isRunPage = RUN_PAGES.includes(page.kind);
  // While a page plays runs of its own, the workbench's run waits.
  const hasPageRun = useOpen(({ pageRun }) => pageRun !== undefined);
  const waits = ['front', 'compare', 'topic', 'failure', 'tape', 'practice'].includes(page.kind) && !hasPageRun;
  useEffect(() => (waits ? undefined : runPlayback(shownPlayer())), [waits]);
  // The next page may have a run.
  useEffect(() => void (isRunPage || preloadLaterParts()), [isRunPage]);
  useEffect(restorePlace, []);
  useEffect(followSystemTheme, []);
  useEffect(() => (EMBEDDED ? undefined : showComparisons()), []);
  useFileDrops();
  return (
    <FailureBoundary what={strings.page}>
      <div className={`${controls.column} ${styles.page}`} onClickCapture={onLinkClick}>
        {/* A frame saves no runs, and in a course the host keeps the answers. */}
        {(!EMBEDDED || (page.kind === 'practice' && !isInCourse())) && <NotKept />}
        {!isRunPage && !FILL_THE_HEADER.includes(page.kind) && <Header />}
        {(!isRunPage || EMBEDDED) && <CurrentInputNote />}
        <Pages page={page} />
        {(page.kind === 'workbench' || hasPageRun) && <Popover />}
        <MenuAhead isWorkbench={page.kind === 'workbench'} />
        <Notices key={page.kind} />
        <Dialogs />
      </div>
    </FailureBoundary>
  );
}

/** Loads the menu's code. */
function MenuAhead({ isWorkbench }: { readonly isWorkbench: boolean }) {
  // Once a run is told, the next press is most likely on a process. On the diagram, typing opens the same menu.
  const isTold = useSession(({ chapter }) => chapter !== undefined) && isWorkbench && !EMBEDDED;
  const expectsMenu = useUi((state) => state.figure === DIAGRAM_FIGURE) || isTold;
  useEffect(() => void (expectsMenu && RunPopover.preload()), [expectsMenu]);
  return null;
}

/** The popover beside whatever was pressed. */
function Popover() {
  const open = useUi((state) => state.popover !== undefined);
  return open ? (
    <FailureBoundary what={strings.panel} onFail={closePopover}>
      <RunPopover />
    </FailureBoundary>
  ) : null;
}

/** Escape closes the popover even before its code has loaded. */
function LoadingPopover() {
  useListener('keydown', ({ key }) => key === 'Escape' && closePopover());
  return null;
}

function Dialogs() {
  const dialog = useUi((state) => state.dialog);
  const open = dialog !== undefined;
  useEffect(() => {
    if (!open) return;
    return () => void setTimeout(focusOpener); // after the dialog has released the focus
  }, [open]);
  return (
    <FailureBoundary what={strings.dialog} onFail={() => openDialog(undefined)}>
      {dialog === 'share' && <ShareDialog />}
      {dialog === 'keys' && <KeysDialog />}
      {dialog === 'palette' && <Palette />}
      {dialog === 'start' && <StartDialog />}
      {dialog === 'import' && <ImportDialog />}
    </FailureBoundary>
  );
}
