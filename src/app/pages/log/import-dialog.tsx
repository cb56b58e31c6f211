/** The dialog that imports a pasted, chosen or dropped log in ShiViz, GoVector or a custom format. */
import { Dialog } from 'radix-ui';
import { use, useCallback, useEffect, useRef, useState } from 'react';
import * as strings from '#strings/import.ts';
import type { Problem } from '../../../core/base/result.ts';
import { kindOf } from '../../../interop/file-kind.ts';
import { GOVECTOR_DELIMITER, GOVECTOR_EXPRESSION, SHIVIZ_EXPRESSION } from '../../../interop/logs/log-format.ts';
import { problemText } from '../../../store/in-english.ts';
import controls from '../../../views/ui/controls.module.css';
import { FilePicker } from '../../base/controls/file-picker.tsx';
import { Modal } from '../../base/controls/modal.tsx';
import { Shell } from '../../base/controls/shell-actions.ts';
import { navigate } from '../../document/open/navigate.ts';
import { currentPage } from '../../document/open/open.ts';
import { session } from '../../document/session/session.ts';
import { openDialog, useUi } from '../../document/session/ui.ts';
import { logStore } from './current-log.ts';
import styles from './import-dialog.module.css';
import { importLog } from './import-log.ts';

type Source =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'files'; readonly files: readonly File[] };

const EMPTY_SOURCE: Source = { kind: 'text', text: '' };

/** Longer pasted text is treated as a file, because it would make the text field slow. */
const MAX_PASTED_CHARACTERS = 20_000;

/** A request, its reply, and a concurrent local event. */
const EXAMPLE = `asks for the price
shop {"shop":1}
is asked by the shop
store {"shop":1,"store":1}
counts its stock
store {"shop":1,"store":2}
greets a customer
shop {"shop":2}
answers the shop
store {"shop":1,"store":3}
hears from the store
shop {"shop":3,"store":3}
`;

export function ImportDialog() {
  const [source, setSource] = useState<Source>(EMPTY_SOURCE);
  const [expression, setExpression] = useState('');
  const [delimiter, setDelimiter] = useState('');
  const { problems, progress, read, cancel, forget } = useReading();
  const change = useCallback(
    (next: Source) => {
      setSource(next);
      forget();
    },
    [forget],
  );
  useDropped(change);
  const reading = progress !== undefined;
  const empty = source.kind === 'text' && source.text.trim() === '';
  return (
    <Modal title={strings.importALog} says={strings.openALogWithVector} onClose={() => openDialog(undefined)}>
      <SourceField source={source} disabled={reading} onChange={change} />
      <FormatFields
        expression={expression}
        delimiter={delimiter}
        disabled={reading}
        onExpression={setExpression}
        onDelimiter={setDelimiter}
      />
      {problems.length > 0 && (
        <p role="alert" className={styles.problem} data-testid="import-problem">
          {problems.map(sentenceOf).join(' ')}
        </p>
      )}
      <div className={`${controls.row} ${styles.end}`}>
        {reading ? (
          <>
            <progress className={styles.progress} aria-label={strings.readingTheLog} max={1} value={progress} />
            <span className={controls.hint}>{Math.floor(progress * 100)} %</span>
            <button type="button" className={controls.button} onClick={cancel}>
              {strings.cancel}
            </button>
          </>
        ) : (
          <>
            <button
              type="button"
              className={`${controls.button} ${controls.primary}`}
              disabled={empty}
              onClick={() => read(source, { expression, delimiter })}
            >
              {strings.openTheLog}
            </button>
            <Dialog.Close className={controls.button}>{strings.close}</Dialog.Close>
          </>
        )}
      </div>
    </Modal>
  );
}

/** Logs that were dropped or chosen anywhere on the page. */
function useDropped(onFiles: (source: Source) => void): void {
  const dropped = useUi((state) => state.dropped);
  useEffect(() => {
    if (dropped.length === 0) return;
    useUi.setState({ dropped: [] });
    onFiles({ kind: 'files', files: dropped });
  }, [dropped, onFiles]);
}

interface Format {
  readonly expression: string;
  readonly delimiter: string;
}

/** Reads in a worker, so that it can be cancelled. */
function useReading() {
  const [problems, setProblems] = useState<readonly Problem[]>([]);
  const [progress, setProgress] = useState<number>();
  const reading = useRef<AbortController>(undefined);
  useEffect(() => () => reading.current?.abort(), []);
  const forget = useCallback(() => setProblems([]), []);
  const read = async (source: Source, { expression, delimiter }: Format) => {
    const sources = source.kind === 'text' ? [source.text] : source.files;
    const format = {
      ...(expression.trim() === '' ? {} : { expression }),
      ...(delimiter.trim() === '' ? {} : { delimiter }),
    };
    forget();
    setProgress(0);
    reading.current = new AbortController();
    const result = await importLog({ sources, format }, reading.current.signal, setProgress);
    if (result === undefined) return;
    setProgress(undefined);
    if (!result.ok) return setProblems(result.error);
    logStore.open(result.value, nameOf(source));
    openDialog(undefined);
    session.play(false);
    if (currentPage().kind !== 'log') void navigate('#/log');
  };
  const cancel = () => {
    reading.current?.abort();
    setProgress(undefined);
  };
  return { problems, progress, read, cancel, forget };
}

interface SourceFieldProps {
  readonly source: Source;
  readonly disabled: boolean;
  readonly onChange: (source: Source) => void;
}

function SourceField({ source, disabled, onChange }: SourceFieldProps) {
  const { openFiles } = use(Shell);
  return (
    <div className={styles.source}>
      <div className={controls.row}>
        <label className={controls.label} htmlFor="import-text">
          {strings.pasteItDropFilesAnywhere}
        </label>
        <FilePicker
          multiple
          disabled={disabled}
          aria-label={strings.logFiles}
          onFiles={(files) => openFiles(files, 'log')}
        >
          {strings.chooseFiles}
        </FilePicker>
        <button
          type="button"
          className={`${controls.button} ${controls.plain}`}
          disabled={disabled}
          onClick={() => onChange({ kind: 'text', text: EXAMPLE })}
        >
          {strings.fillInAnExample}
        </button>
      </div>
      {source.kind === 'files' ? (
        <p className={styles.files}>
          <span>
            {source.files.map(({ name }) => name).join(', ')}, {sizeText(source.files)}
          </span>
          <button type="button" className={controls.button} disabled={disabled} onClick={() => onChange(EMPTY_SOURCE)}>
            {strings.pasteInstead}
          </button>
        </p>
      ) : (
        <textarea
          id="import-text"
          className={`${controls.field} ${styles.text}`}
          rows={9}
          spellCheck={false}
          wrap="off"
          disabled={disabled}
          placeholder={'what happened\nhost {"host":1}'}
          value={source.text}
          onPaste={(event) => {
            const text = event.clipboardData.getData('text');
            // Text pasted into the empty field may be another kind of input.
            const isOther = source.text === '' && ['history', 'trace', 'lesson'].includes(kindOf(text));
            if (text.length < MAX_PASTED_CHARACTERS && !isOther) return;
            event.preventDefault();
            openFiles([new File([text], strings.pastedLog)], 'log');
          }}
          onChange={(event) => onChange({ kind: 'text', text: event.target.value })}
        />
      )}
    </div>
  );
}

interface FormatFieldsProps {
  readonly expression: string;
  readonly delimiter: string;
  readonly disabled: boolean;
  readonly onExpression: (expression: string) => void;
  readonly onDelimiter: (delimiter: string) => void;
}

function FormatFields({ expression, delimiter, disabled, onExpression, onDelimiter }: FormatFieldsProps) {
  return (
    <div className={styles.format}>
      <label className={controls.label} htmlFor="import-expression">
        {strings.regularExpressionForAnEvent} <code>host</code>, <code>clock</code> {strings.and} <code>event</code>
      </label>
      <input
        id="import-expression"
        className={controls.field}
        list="import-expressions"
        spellCheck={false}
        disabled={disabled}
        placeholder={strings.detectedFromTheFirstLines}
        value={expression}
        onChange={(event) => onExpression(event.target.value)}
      />
      <datalist id="import-expressions">
        <option value={SHIVIZ_EXPRESSION}>{strings.shivizTextThenHost}</option>
        <option value={GOVECTOR_EXPRESSION}>{strings.govectorHostAndClockThen}</option>
      </datalist>
      <label className={controls.label} htmlFor="import-delimiter">
        {strings.regularExpressionBetweenExecutions} <code>trace</code> {strings.forTheirNames}
      </label>
      <input
        id="import-delimiter"
        className={controls.field}
        list="import-delimiters"
        spellCheck={false}
        disabled={disabled}
        placeholder={strings.detectedFromTheFirstLinesOtherwiseOneExecution}
        value={delimiter}
        onChange={(event) => onDelimiter(event.target.value)}
      />
      <datalist id="import-delimiters">
        <option value={GOVECTOR_DELIMITER}>{strings.govectorName}</option>
      </datalist>
    </div>
  );
}

function nameOf(source: Source): string {
  if (source.kind === 'text') return strings.pastedLog;
  const [first, ...more] = source.files;
  return more.length === 0 ? (first?.name ?? strings.log) : strings.andMore(first?.name ?? '', more.length);
}

function sizeText(files: readonly File[]): string {
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  return bytes < 1024 * 1024 ? strings.kb(Math.ceil(bytes / 1024)) : strings.mb((bytes / 1024 / 1024).toFixed(1));
}

function sentenceOf(problem: Problem): string {
  // The message itself names the field it is about.
  const text = problemText({ ...problem, path: '' });
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
}
