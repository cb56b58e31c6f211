/** The line under the slide. At rest it has the title, and the controls take its place when they are needed. */

import {
  Copy,
  EyeOff,
  type LucideIcon,
  NotebookText,
  PanelRight,
  PenLine,
  QrCode as QrSign,
  Share2,
  X,
} from 'lucide-react';
import type { ComponentProps, Ref } from 'react';
import * as strings from '#strings/presenter.ts';
import * as shellStrings from '#strings/shell.ts';
import { runTitle } from '../../../story/title.ts';
import { Button } from '../../base/controls/button.tsx';
import { useOpen } from '../../document/open/open.ts';
import { stopPresenting, usePresenting } from '../../document/open/presenting.ts';
import { useSession } from '../../document/session/session.ts';
import { openShare, useUi } from '../../document/session/ui.ts';
import { UndoChanges } from '../../player/frame/undo-changes.tsx';
import { ViewSwitch } from '../../player/frame/view-switch.tsx';
import { useView } from '../../player/picture/use-view.ts';
import { openNotes } from './full-screen.ts';
import { copyQuestion, toggleDetails, toggleFuture, toggleHistory, togglePen } from './keys.ts';
import { handleRemote } from './slides.ts';
import styles from './toolbar.module.css';

/** `toolsRef` gets the place for the timeline's tools. */
export function Toolbar({ toolsRef }: { readonly toolsRef: Ref<HTMLDivElement> }) {
  const title = useSession(({ simulation: { scenario, protocol } }) => runTitle(scenario, protocol));
  const open = useOpen((state) => state.lesson);
  const { pen, details, history } = usePresenting();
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
          <Sign Icon={PanelRight} label={strings.inspector} aria-pressed={details} onClick={toggleDetails} />
          {open?.lesson.steps[open.step]?.question !== undefined && (
            <Sign Icon={Copy} label={strings.copyQuestionAndChoicesC} onClick={copyQuestion} />
          )}
          <Sign Icon={PenLine} label={strings.penP} aria-pressed={pen} onClick={togglePen} />
          <Sign Icon={NotebookText} label={strings.notesInASecondWindow} onClick={openNotes} />
          <Sign Icon={QrSign} label={strings.qrCodeOfTheLink} onClick={() => handleRemote({ kind: 'code' })} />
          <Sign Icon={Share2} label={shellStrings.share} onClick={() => openShare()} />
          <Sign Icon={EyeOff} label={strings.darkScreenB} onClick={() => handleRemote({ kind: 'blank' })} />
        </div>
      </div>
      {open && (
        <span className={styles.count}>
          {open.step + 1} / {open.lesson.steps.length}
        </span>
      )}
      {open === undefined && (
        <Button aria-pressed={history} title={strings.historyHint} onClick={toggleHistory}>
          {strings.history5}
        </Button>
      )}
      <Button aria-pressed={!isStepwise} title={strings.showAllHint} onClick={toggleFuture}>
        {strings.showAllU}
      </Button>
      <Sign Icon={X} label={strings.endThePresentationEscape} onClick={stopPresenting} />
    </div>
  );
}

function Sign({
  Icon,
  label,
  ...button
}: ComponentProps<'button'> & { readonly Icon: LucideIcon; readonly label: string }) {
  return (
    <button type="button" className={styles.sign} aria-label={label} title={label} {...button}>
      <Icon aria-hidden="true" />
    </button>
  );
}
