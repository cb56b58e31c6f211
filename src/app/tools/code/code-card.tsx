import { type RefObject, use, useRef, useState } from 'react';
import * as strings from '#strings/code.ts';
import { earlierCode, showThatCode } from '#strings/drafts.ts';
import * as scenarioStrings from '#strings/scenario.ts';
import type { Problem } from '../../../core/base/result.ts';
import { shownPath } from '../../../store/in-english.ts';
import { isWarning } from '../../../story/warnings.ts';
import controls from '../../../views/ui/controls.module.css';
import { heldDraft } from '../../base/browser/drafts.ts';
import { useDrafts } from '../../base/browser/use-drafts.ts';
import { Button } from '../../base/controls/button.tsx';
import { FilePicker } from '../../base/controls/file-picker.tsx';
import { ManualLink } from '../../base/controls/manual-link.tsx';
import { Menu, MenuItem } from '../../base/controls/menu.tsx';
import { LabelledMenu, type MenuProps } from '../../base/controls/menu-button.tsx';
import { Shell } from '../../base/controls/shell-actions.ts';
import type { BuiltInScenario } from '../../document/catalog/built-in-scenario.ts';
import { EXERCISES } from '../../document/catalog/exercises/exercises.ts';
import { TEMPLATES } from '../../document/catalog/templates/templates.ts';
import { openBuiltIn } from '../../document/navigation/open-text.ts';
import { draftAddress } from '../../document/open/draft-names.ts';
import { runField } from '../../document/open/run-drafts.ts';
import { saveScenario } from '../../document/saving/save-scenario.ts';
import { useSession } from '../../document/session/session.ts';
import styles from './code-card.module.css';
import { TaskPanel } from './task-panel.tsx';
import { useEditor } from './use-editor.ts';

export function CodeCard() {
  const container = useRef<HTMLDivElement>(null);
  const status = useRef<HTMLDivElement>(null);
  const task = useFolding(container);
  const warning = useSession((state) => state.simulation.verdicts.find(isWarning)?.message);
  const { taken, problems, runAnyway, format, discard } = useEditor(container, {
    onLeave: () => status.current?.focus(),
    onWrite: task.onWrite,
  });
  return (
    <div className={controls.column}>
      <div className={`${controls.prompts} ${styles.tools}`}>
        <LabelledMenu label={strings.templates} Menu={Templates} />
        <LabelledMenu label={strings.exercises} Menu={Exercises} />
        <Files />
        <Button title={strings.layOutTheCodeShiftAlt} onClick={format}>
          {strings.format}
        </Button>
        <ManualLink page="code" />
        <span className={`${controls.label} ${styles.hint}`}>{strings.theRunFollowsWhatYou}</span>
      </div>
      <EarlierCode />
      <TaskPanel folded={task.folded} onFold={task.onFold} />
      <div ref={container} className={styles.editor} />
      <div
        ref={status}
        id="code-says"
        tabIndex={-1}
        className={styles.says}
        data-wrong={problems.length > 0 || warning !== undefined}
      >
        <p role="status">
          {problems.length > 0 ? sentenceOf(problems) : (warning ?? strings.noErrorsPressEsc)}
          {taken !== 'shown' && strings.theRunInView}
        </p>
        {taken === 'stops' && <Button onClick={runAnyway}>{strings.runItAnyway}</Button>}
        {taken !== 'shown' && <Button onClick={discard}>{scenarioStrings.discard}</Button>}
      </div>
    </div>
  );
}

function EarlierCode() {
  const shown = heldDraft(
    runField(
      'code',
      useSession((state) => state.opening),
    ),
  );
  const earlier = useDrafts('code').find(({ id, text }) => id !== shown?.id && text !== shown?.text);
  if (earlier === undefined) return null;
  return (
    <p className={`${controls.hint} ${styles.earlier}`}>
      {earlierCode} <a href={draftAddress(earlier)}>{showThatCode}</a>
    </p>
  );
}

/** The smallest comfortable editor height, in px: about twelve lines. */
const MIN_EDITOR_HEIGHT = 240;

/** Collapses the task when the user starts typing in a small editor, unless the user has already toggled it. */
function useFolding(container: RefObject<HTMLDivElement | null>) {
  const [chosen, setChosen] = useState<boolean>();
  const onWrite = () => {
    if (chosen === undefined && (container.current?.clientHeight ?? MIN_EDITOR_HEIGHT) < MIN_EDITOR_HEIGHT)
      setChosen(true);
  };
  return { folded: chosen === true, onFold: setChosen, onWrite };
}

/** Describes the first problem, with its line, and counts the others. */
function sentenceOf([first, ...others]: readonly Problem[]): string {
  if (first === undefined) return '';
  const where = [
    first.path === 'code' ? '' : shownPath(first),
    first.line === undefined ? '' : strings.line(first.line),
  ];
  const container = where.filter((part) => part !== '').join(', ');
  const more = others.length === 0 ? '' : strings.moreBelowIt(others.length);
  const end = /[.?!]$/.test(first.message) ? '' : '.';
  return `${container === '' ? '' : `${container[0]?.toUpperCase()}${container.slice(1)}: `}${first.message}${end}${more}`;
}

function Templates(props: MenuProps) {
  return <Texts name={strings.templates} texts={TEMPLATES} {...props} />;
}

function Exercises(props: MenuProps) {
  return <Texts name={strings.exercises} texts={EXERCISES} {...props} />;
}

interface TextsProps extends MenuProps {
  readonly name: string;
  readonly texts: Readonly<Record<string, BuiltInScenario>>;
}

function Texts({ name, texts, ...props }: TextsProps) {
  return (
    <Menu name={name} side="bottom" {...props}>
      {Object.values(texts).map((one) => (
        <MenuItem
          key={one.title}
          title={one.title}
          hint={one.hint}
          onSelect={() => setTimeout(() => openBuiltIn(one))}
        />
      ))}
    </Menu>
  );
}

function Files() {
  const { openFiles } = use(Shell);
  return (
    <>
      <FilePicker aria-label={strings.scenarioFile} onFiles={(files) => openFiles(files, 'scenario')}>
        {strings.openFile}
      </FilePicker>
      <Button onClick={saveScenario}>{strings.saveFile}</Button>
    </>
  );
}
