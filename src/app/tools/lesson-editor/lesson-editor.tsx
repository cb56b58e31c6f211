/**
 * The lesson editor above the run: the title, the actions and the list of steps. A step's text is edited in the
 * inspector.
 */

import { Link2, Play, Redo2, Save, Undo2, X } from 'lucide-react';
import { useCallback, useEffect, useMemo } from 'react';
import * as strings from '#strings/lesson-editor.ts';
import { LEVELS, type Lesson } from '../../../teach/lesson/lesson.ts';
import controls from '../../../views/ui/controls.module.css';
import { plainOptions, Select } from '../../../views/ui/select.tsx';
import { copyText } from '../../base/browser/clipboard.ts';
import { currentHash, pageAddress } from '../../base/browser/page-address.ts';
import { Button, IconButton } from '../../base/controls/button.tsx';
import { MenuButton, type MenuProps } from '../../base/controls/menu-button.tsx';
import { useNote } from '../../base/controls/use-note.ts';
import { backToWork } from '../../document/navigation/open-run.ts';
import { LESSON_EDITOR_ADDRESS } from '../../document/open/writing.ts';
import { showView } from '../../document/session/ui.ts';
import { addressWith } from '../lessons/lesson-link.ts';
import { changeLesson, currentStep, type Draft, redoChange, textOf, undoChange, useDraft } from './draft.ts';
import { ExportMenu } from './export-menu.tsx';
import { saveDraftNow, useSaveStatus } from './keep-draft.ts';
import styles from './lesson-editor.module.css';
import { typing } from './lines.tsx';
import { followMarks } from './marked-steps.ts';
import { obstacleIn } from './missing.ts';
import { showInWorkbench, stretchInWords } from './moments.ts';
import { closeDraft, reopenDraft } from './open-draft.ts';
import { StepStrip } from './step-strip.tsx';
import { tryStep } from './try-draft.ts';

export function LessonEditor() {
  const draft = useDraft((state) => state.draft);
  useEffect(() => {
    if (draft === undefined) reopenDraft().catch(closeDraft);
  }, [draft]);
  return draft === undefined ? null : <Editor draft={draft} />;
}

function Editor({ draft }: { readonly draft: Draft }) {
  const { lesson, selected } = draft;
  useEffect(followMarks, []);
  useEffect(() => {
    if (currentStep() !== undefined) showView('step');
  }, []);
  return (
    <aside className={styles.editor} aria-label={strings.writeALesson}>
      <Head draft={draft} />
      <StepStrip steps={lesson.steps} selected={selected} />
      <p className={controls.hint}>{selected < 0 ? strings.openAnyRunMove : stretchInWords(lesson, selected)}</p>
    </aside>
  );
}

const SAVE_STATUS_TEXTS = {
  new: '',
  saved: strings.savedInYourRuns,
  saving: strings.saving,
  'not saved': strings.notSavedExport,
} as const;

function Head({ draft }: { readonly draft: Draft }) {
  const { lesson } = draft;
  const obstacle = useMemo(() => obstacleIn(lesson), [lesson]);
  const [said = '', onSay] = useNote(lesson);
  return (
    <div className={styles.head}>
      <input
        className={`${controls.field} ${styles.title}`}
        aria-label={strings.titleOfTheLesson}
        placeholder={strings.titleOfTheLesson}
        maxLength={200}
        {...typing(lesson.title, (title) => changeLesson({ title: oneLine(title) }))}
      />
      <Select
        aria-label={strings.level}
        value={lesson.level}
        choices={plainOptions(LEVELS)}
        onChoose={(level) => changeLesson({ level })}
      />
      <Status obstacle={lesson.steps.length === 0 ? undefined : obstacle} said={said} />
      <Actions draft={draft} ready={obstacle === undefined} onSay={onSay} />
    </div>
  );
}

interface StatusProps {
  /** Why the lesson cannot be tried yet. */
  readonly obstacle: string | undefined;
  /** The result of the last action, shown until the lesson changes. */
  readonly said: string;
}

/** Always one line, so that the layout does not shift during typing. */
function Status({ obstacle, said }: StatusProps) {
  const saveStatus = useSaveStatus((state) => state.state);
  const text =
    said || (saveStatus === 'not saved' ? SAVE_STATUS_TEXTS[saveStatus] : (obstacle ?? SAVE_STATUS_TEXTS[saveStatus]));
  return (
    <span className={`${controls.label} ${controls.line} ${styles.kept}`} role="status" title={text}>
      {text}
    </span>
  );
}

interface ActionsProps {
  readonly draft: Draft;
  /** The lesson is complete and valid, so it can be tried and shared. */
  readonly ready: boolean;
  readonly onSay: (text: string) => void;
}

function Actions({ draft, ready, onSay }: ActionsProps) {
  const { lesson, past, future, selected } = draft;
  const say = useCallback((done: Promise<string>) => done.then(onSay, () => onSay(strings.thatDidNotWork)), [onSay]);
  const Exports = useCallback(
    (menu: MenuProps) => <ExportMenu {...menu} lesson={lesson} whole={ready} say={say} />,
    [lesson, ready, say],
  );
  return (
    <>
      <Button disabled={past.length === 0} title={strings.undoTheLastChange} onClick={() => undoOrRedo(undoChange)}>
        <Undo2 size={14} aria-hidden="true" />
        {strings.undo}
      </Button>
      <Button disabled={future.length === 0} title={strings.redoTheChange} onClick={() => undoOrRedo(redoChange)}>
        <Redo2 size={14} aria-hidden="true" />
        {strings.redo}
      </Button>
      <Button look="primary" disabled={!ready} onClick={() => say(tryStep(draft, selected).then(() => ''))}>
        <Play size={14} aria-hidden="true" />
        {strings.tryThisStep}
      </Button>
      <Button disabled={!ready} onClick={() => say(copyLink(lesson))}>
        <Link2 size={14} aria-hidden="true" />
        {strings.copyLink}
      </Button>
      <MenuButton className={controls.button} Menu={Exports}>
        <Save size={14} aria-hidden="true" />
        {strings.exportLabel}
      </MenuButton>
      <IconButton
        Icon={X}
        size={15}
        name={strings.closeTheEditor}
        title={strings.closeTheEditorTheLesson}
        onClick={() => void close()}
      />
    </>
  );
}

/** Runs Undo or Redo. If the selected step then has another run or time, the workbench shows that. */
function undoOrRedo(move: () => void): void {
  const before = currentStep();
  move();
  const step = currentStep();
  if (step !== undefined && (step.run !== before?.run || step.look.at !== before?.look.at)) showInWorkbench(step);
}

function oneLine(text: string): string {
  return text.replace(/[\r\n]+/g, ' ');
}

async function copyLink(lesson: Lesson): Promise<string> {
  const hash = addressWith(textOf(lesson));
  if (!hash.ok) return hash.error;
  return (await copyText(pageAddress(hash.value))) ? strings.linkCopiedItHolds : strings.thisPageMayNotCopy;
}

async function close(): Promise<void> {
  await saveDraftNow();
  closeDraft();
  if (currentHash().startsWith(LESSON_EDITOR_ADDRESS)) backToWork();
}
