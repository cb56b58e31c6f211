/** The line under the slide. At rest it has the title, and the controls take its place when they are needed. */

import { Copy, EyeOff, NotebookText, PanelRight, PenLine, QrCode as QrSign, Share2, X } from 'lucide-react';
import type { ReactNode, Ref } from 'react';
import * as strings from '#strings/presenter.ts';
import * as shellStrings from '#strings/shell.ts';
import { runTitle } from '../../../story/title.ts';
import shared from '../../../views/ui/controls.module.css';
import { useOpen } from '../../document/open/open.ts';
import { stopPresenting, usePresenting } from '../../document/open/presenting.ts';
import { useSession } from '../../document/session/session.ts';
import { openShare, useUi } from '../../document/session/ui.ts';
import { UndoChanges } from '../../player/frame/undo-changes.tsx';
import { ViewSwitch } from '../../player/frame/view-switch.tsx';
import { useView } from '../../player/picture/use-view.ts';
import { openNotes } from './full-screen.ts';
import { copyQuestion, toggleDetails, toggleFuture, togglePen } from './keys.ts';
import { handleRemote } from './slides.ts';
import styles from './toolbar.module.css';

/** `toolsRef` gets the place for the timeline's tools. */
export function Toolbar({ toolsRef }: { readonly toolsRef: Ref<HTMLDivElement> }) {
  const title = useSession(({ simulation: { scenario, protocol } }) => runTitle(scenario, protocol));
  const open = useOpen((state) => state.lesson);
  const { pen, details } = usePresenting();
  const isStepwise = useUi((state) => state.isStepwise);
  const view = useView(undefined, false);
  return (
    <div className={styles.toolbar}>
      <div className={styles.line}>
        <h1>{open?.lesson.title ?? title}</h1>
        <div className={styles.views}>
          <ViewSwitch {...view} />
        </div>
        <div ref={toolsRef} className={styles.timelineTools} />
        <div className={styles.undo}>{open === undefined && <UndoChanges />}</div>
        <div className={styles.signs}>
          <IconButton label={strings.inspector} pressed={details} onClick={toggleDetails}>
            <PanelRight aria-hidden="true" />
          </IconButton>
          {open?.lesson.steps[open.step]?.question !== undefined && (
            <IconButton label={strings.copyQuestionAndChoicesC} onClick={copyQuestion}>
              <Copy aria-hidden="true" />
            </IconButton>
          )}
          <IconButton label={strings.penP} pressed={pen} onClick={togglePen}>
            <PenLine aria-hidden="true" />
          </IconButton>
          <IconButton label={strings.notesInASecondWindow} onClick={openNotes}>
            <NotebookText aria-hidden="true" />
          </IconButton>
          <IconButton label={strings.qrCodeOfTheLink} onClick={() => handleRemote({ kind: 'code' })}>
            <QrSign aria-hidden="true" />
          </IconButton>
          <IconButton label={shellStrings.share} onClick={() => openShare()}>
            <Share2 aria-hidden="true" />
          </IconButton>
          <IconButton label={strings.darkScreenB} onClick={() => handleRemote({ kind: 'blank' })}>
            <EyeOff aria-hidden="true" />
          </IconButton>
        </div>
      </div>
      {open && (
        <span className={styles.count}>
          {open.step + 1} / {open.lesson.steps.length}
        </span>
      )}
      <button
        type="button"
        className={shared.button}
        aria-pressed={!isStepwise}
        title={strings.showAllHint}
        onClick={toggleFuture}
      >
        {strings.showAllU}
      </button>
      <IconButton label={strings.endThePresentationEscape} onClick={stopPresenting}>
        <X aria-hidden="true" />
      </IconButton>
    </div>
  );
}

function IconButton({
  label,
  pressed,
  onClick,
  children,
}: {
  readonly label: string;
  readonly pressed?: boolean;
  readonly onClick: () => void;
  readonly children: ReactNode;
}) {
  return (
    <button
      type="button"
      className={styles.sign}
      aria-label={label}
      aria-pressed={pressed}
      title={label}
      onClick={onClick}
    >
      {children}
    </button>
  );
}
