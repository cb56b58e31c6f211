/** Presentation mode: the player in full screen, with large text and a highlighted pointer. */

import { Copy, EyeOff, NotebookText, PanelRight, PenLine, QrCode as QrSign, Share2, X } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import * as strings from '#strings/presenter.ts';
import * as shellStrings from '#strings/shell.ts';
import { own } from '../../../core/base/own.ts';
import { withNames } from '../../../story/names.ts';
import { runTitle } from '../../../story/title.ts';
import shared from '../../../views/ui/controls.module.css';
import { Enlarged } from '../../../views/ui/enlarged.tsx';
import { useSize } from '../../../views/ui/use-size.ts';
import { copyText } from '../../base/browser/clipboard.ts';
import { MAX_QR_CHARACTERS, QrCode } from '../../base/controls/qr-code.tsx';
import { getOpen, useOpen } from '../../document/open/open.ts';
import { stopPresenting, usePresenting } from '../../document/open/presenting.ts';
import { session, useSession } from '../../document/session/session.ts';
import { openShare, rememberedPane, useUi } from '../../document/session/ui.ts';
import { Player } from '../../player/frame/player.tsx';
import { UndoChanges } from '../../player/frame/undo-changes.tsx';
import { InspectorCard } from '../inspector/inspector-card.tsx';
import { LessonPlayer } from '../lesson-reader/lesson-player.tsx';
import { audienceLink, questionText } from './audience-link.ts';
import { closeTop, followFullScreen, openNotes } from './full-screen.ts';
import styles from './presenter.module.css';
import { handleRemote, resetQuestion, shareSlides, turnSlide } from './slides.ts';
import { Words } from './words.tsx';

export function Presenter() {
  const { blank, code } = usePresenting();
  useEffect(resetQuestion, []);
  useEffect(shareSlides, []);
  useEffect(followFullScreen, []);
  useEffect(() => {
    addEventListener('keydown', onKey, true);
    return () => removeEventListener('keydown', onKey, true);
  }, []);
  return (
    <main className={`${shared.column} ${styles.presentation}`} aria-label={strings.presentation}>
      <Controls />
      <Slide />
      <Pointer />
      {code && <QrOverlay />}
      {blank && (
        <button
          type="button"
          className={styles.blank}
          aria-label={strings.showTheRunAgain}
          onClick={() => handleRemote({ kind: 'blank' })}
        />
      )}
    </main>
  );
}

/** The player is laid out in a box of at least this size, in px, and then scaled to fill the screen. */
const BOX = { usual: { width: 760, height: 520 }, large: { width: 1024, height: 660 } } as const;

/** A figure that is shown alone is enlarged until its smallest text grows from 11 px to 20 px. */
const MIN_PICTURE_SCALE = 20 / 11;
/** A window narrower than this, in px, is not a projector and gets no such enlargement. */
const MIN_PROJECTOR_WIDTH = 1024;

function Slide() {
  const { details } = usePresenting();
  const open = useOpen((state) => state.lesson);
  const isBoth = useUi((state) => (state.pane ?? rememberedPane()) === 'both');
  const container = useRef<HTMLDivElement>(null);
  const size = useSize(container);
  // A slide that is drawn before its scale is known would jump.
  if (size === undefined) return <div ref={container} className={styles.view} />;
  const { width, height } = size;
  const column = details ? 'details' : open && 'lesson';
  const box = column === 'lesson' || isBoth ? BOX.large : BOX.usual;
  const scale = Math.max(Math.min(width / box.width, height / box.height), 1);
  const pictureScale = details || isBoth || width < MIN_PROJECTOR_WIDTH ? 1 : Math.max(MIN_PICTURE_SCALE / scale, 1);
  return (
    <div ref={container} className={styles.view}>
      <Enlarged className={styles.enlarged} scale={scale} data-column={column}>
        {open === undefined ? <Player pictureScale={pictureScale} /> : <LessonPlayer open={open} onStep={turnSlide} />}
        {details ? <InspectorCard /> : open !== undefined && <Words key={open.step} open={open} />}
      </Enlarged>
    </div>
  );
}

/** Clickers send Page Down and Page Up, and `b` or `.` for a dark screen. */
function onKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  if (useUi.getState().dialog !== undefined) return; // it has its own keys
  const act = own(KEYS, event.key);
  if (act === undefined || (event.target instanceof HTMLElement && event.target.matches('input, textarea, select')))
    return;
  event.preventDefault();
  event.stopPropagation();
  act();
}

const KEYS: Readonly<Record<string, () => void>> = {
  PageDown: () => turnSlide(1),
  PageUp: () => turnSlide(-1),
  b: () => handleRemote({ kind: 'blank' }),
  '.': () => handleRemote({ kind: 'blank' }),
  q: () => handleRemote({ kind: 'code' }),
  p: togglePen,
  c: () => void copyQuestion(),
  n: openNotes,
  '1': () => useUi.setState({ pane: 'stage' }),
  '2': () => useUi.setState({ pane: 'timeline' }),
  '3': toggleDetails,
  '4': () => useUi.setState({ pane: 'both' }),
  Escape: closeTop,
};

function toggleDetails(): void {
  usePresenting.setState(({ details }) => ({ details: !details }));
}

function togglePen(): void {
  usePresenting.setState(({ pen }) => ({ pen: !pen }));
}

async function copyQuestion(): Promise<void> {
  const open = getOpen().lesson;
  const question = open?.lesson.steps[open.step]?.question;
  if (question === undefined) return;
  const copied = await copyText(withNames(session.getState().simulation, questionText(question)));
  session.tell(copied ? strings.questionAndChoicesCopied : strings.thisPageMayNotCopy);
}

function Controls() {
  const title = useSession(({ simulation: { scenario, protocol } }) => runTitle(scenario, protocol));
  const open = useOpen((state) => state.lesson);
  const { pen, details } = usePresenting();
  return (
    <header className={styles.controls}>
      <h1>{open?.lesson.title ?? title}</h1>
      {open === undefined ? (
        <UndoChanges />
      ) : (
        <span className={styles.count}>
          {open.step + 1} / {open.lesson.steps.length}
        </span>
      )}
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
      <IconButton label={strings.endThePresentationEscape} onClick={stopPresenting}>
        <X aria-hidden="true" />
      </IconButton>
    </header>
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

const ON_DISK = strings.thisPageWasOpened;
const TOO_LONG = strings.thisRunIsTooLong;

function QrOverlay() {
  const [link, setLink] = useState('');
  useEffect(() => {
    audienceLink().then(setLink, () => setLink(''));
  }, []);
  const wrong = location.protocol === 'file:' ? ON_DISK : link.length > MAX_QR_CHARACTERS ? TOO_LONG : undefined;
  return (
    <div className={styles.code} role="dialog" aria-label={strings.qrCodeTitle}>
      {wrong === undefined && link !== '' && <QrCode text={link} />}
      <p>{wrong ?? (link.length > 90 ? `${link.slice(0, 87)}…` : link)}</p>
      <button
        type="button"
        className={styles.sign}
        // biome-ignore lint/a11y/noAutofocus: a dialog takes the focus
        autoFocus
        aria-label={strings.closeTheQrCode}
        onClick={() => handleRemote({ kind: 'code' })}
      >
        <X aria-hidden="true" />
      </button>
    </div>
  );
}

/** A ring that follows the mouse, so that the audience can see the pointer. */
function Pointer() {
  const ring = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const follow = ({ clientX, clientY, pointerType }: PointerEvent) => {
      const { current } = ring;
      if (current === null) return;
      current.style.visibility = pointerType === 'touch' ? 'hidden' : 'visible';
      current.style.transform = `translate(${clientX}px, ${clientY}px)`;
    };
    addEventListener('pointermove', follow);
    return () => removeEventListener('pointermove', follow);
  }, []);
  return <div ref={ring} className={styles.pointer} aria-hidden="true" />;
}
