/** The dialog that imports a pasted, chosen or dropped log. It passes diagrams and other known files on. */
import { Dialog } from 'radix-ui';
import { use, useEffect, useEffectEvent, useState } from 'react';
import * as strings from '#strings/import.ts';
import { type FileKind, kindOf } from '../../../interop/file-kind.ts';
import { GOVECTOR_DELIMITER, GOVECTOR_EXPRESSION, SHIVIZ_EXPRESSION } from '../../../interop/logs/log-format.ts';
import controls from '../../../views/ui/controls.module.css';
import { Button } from '../../base/controls/button.tsx';
import { FilePicker } from '../../base/controls/file-picker.tsx';
import { Modal } from '../../base/controls/modal.tsx';
import { Shell } from '../../base/controls/shell-actions.ts';
import { openDialog, useUi } from '../../document/session/ui.ts';
import styles from './import-dialog.module.css';
import { useLogImport } from './use-reading.ts';

type Source =
  { readonly kind: 'text'; readonly text: string } | { readonly kind: 'files'; readonly files: readonly File[] };

const EMPTY_SOURCE: Source = { kind: 'text', text: '' };

/** Longer pasted text is treated as a file, because it would make the text field slow. */
const MAX_PASTED_CHARACTERS = 20_000;

/** The shell opens these, or says what they are. */
const OTHER_KINDS: readonly FileKind[] = ['history', 'trace', 'lesson', 'sequence', 'foreign'];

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
  const [showsFormat, setShowsFormat] = useState(false);
  const { openFiles } = use(Shell);
  const { problem, progress, read, cancel } = useLogImport();
  const open = (from: Source, ignoresClocks = false) => {
    const format = { ...(expression.trim() && { expression }), ...(delimiter.trim() && { delimiter }) };
    const files = from.kind === 'text' ? [fileOf(from.text)] : from.files;
    if (from.kind === 'text' && !format.expression && OTHER_KINDS.includes(kindOf(from.text))) openFiles(files, 'log');
    else void read(files, { format, ignoresClocks });
  };
  const change = (next: Source, isWhole = false) => {
    setSource(next);
    cancel();
    // With the format unfolded, an expression may still be to come.
    if (isWhole && !showsFormat) open(next);
  };
  useDropped((files) => change({ kind: 'files', files }, true));
  const reading = progress !== undefined;
  const empty = source.kind === 'text' && source.text.trim() === '';
  return (
    <Modal title={strings.importALog} says={strings.whatOpens} onClose={() => openDialog(undefined)}>
      <SourceField source={source} disabled={reading} onChange={change} />
      <details onToggle={({ currentTarget }) => setShowsFormat(currentTarget.open)}>
        <summary>{strings.ownFormat}</summary>
        <FormatFields
          {...{ expression, delimiter }}
          disabled={reading}
          onExpression={setExpression}
          onDelimiter={setDelimiter}
        />
      </details>
      {problem && (
        <p role="alert" className={styles.problem} data-testid="import-problem">
          {problem.text}
        </p>
      )}
      <div className={`${controls.row} ${styles.end}`}>
        {reading ? (
          <Progress share={progress} onCancel={cancel} />
        ) : (
          <>
            <Button look="primary" disabled={empty} onClick={() => open(source)}>
              {strings.open}
            </Button>
            {problem?.hasClocks && <Button onClick={() => open(source, true)}>{strings.openWithoutClocks}</Button>}
            <Dialog.Close className={controls.button}>{strings.close}</Dialog.Close>
          </>
        )}
      </div>
    </Modal>
  );
}

function Progress({ share, onCancel }: { readonly share: number; readonly onCancel: () => void }) {
  return (
    <>
      <progress className={styles.progress} aria-label={strings.readingTheLog} max={1} value={share} />
      <span className={controls.hint}>{Math.floor(share * 100)} %</span>
      <Button onClick={onCancel}>{strings.cancel}</Button>
    </>
  );
}

/** Logs that were dropped or chosen anywhere on the page. */
function useDropped(onFiles: (files: readonly File[]) => void): void {
  const dropped = useUi((state) => state.dropped);
  const onDropped = useEffectEvent(onFiles);
  useEffect(() => {
    if (dropped.length === 0) return;
    useUi.setState({ dropped: [] });
    onDropped(dropped);
  }, [dropped]);
}

function fileOf(text: string): File {
  return new File([text], strings.pastedLog);
}

interface SourceFieldProps {
  readonly source: Source;
  readonly disabled: boolean;
  /** `isWhole`: it came in one piece, and can open at once. */
  readonly onChange: (source: Source, isWhole?: boolean) => void;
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
        <FilePicker folder disabled={disabled} onFiles={(files) => openFiles(files, 'log')}>
          {strings.chooseAFolder}
        </FilePicker>
        <Button look="plain" disabled={disabled} onClick={() => onChange({ kind: 'text', text: EXAMPLE })}>
          {strings.fillInAnExample}
        </Button>
      </div>
      {source.kind === 'files' ? (
        <p className={styles.files}>
          <span>
            {source.files.map(({ name }) => name).join(', ')}, {sizeText(source.files)}
          </span>
          <Button disabled={disabled} onClick={() => onChange(EMPTY_SOURCE)}>
            {strings.pasteInstead}
          </Button>
        </p>
      ) : (
        <textarea
          id="import-text"
          className={`${controls.field} ${styles.text}`}
          rows={9}
          spellCheck={false}
          wrap="off"
          disabled={disabled}
          value={source.text}
          onPaste={(event) => {
            const text = event.clipboardData.getData('text');
            const { selectionStart, selectionEnd, value } = event.currentTarget;
            const isWhole = selectionEnd - selectionStart === value.length && text.trim() !== '';
            const isLong = text.length >= MAX_PASTED_CHARACTERS;
            if (isWhole || isLong) event.preventDefault();
            if (isLong) openFiles([fileOf(text)], 'log');
            else if (isWhole) onChange({ kind: 'text', text }, true);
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

function sizeText(files: readonly File[]): string {
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  return bytes < 1024 * 1024 ? strings.kb(Math.ceil(bytes / 1024)) : strings.mb((bytes / 1024 / 1024).toFixed(1));
}
