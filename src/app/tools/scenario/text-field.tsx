/** A scenario's text with line numbers. */
import { useRef, useState } from 'react';
import type { Problem } from '../../../core/base/result.ts';
import { extra, lazy } from '../../../views/ui/lazy.tsx';
import styles from './scenario-panel.module.css';
import { STAGED_PART } from './staged-parts.ts';
import { attributesOf, type Caret, type FieldProps, type TextFieldProps } from './text-field-props.ts';

const LongTextField = lazy(async () => (await import('./long-text-field.tsx')).LongTextField);
const NextWords = extra(async () => (await import('./next-words.tsx')).NextWords);
const LineReading = extra(async () => (await import('./line-reading.tsx')).LineReading);

/** A browser lays out all lines of a `<textarea>` on each change. Above this many, that takes longer than a frame. */
const MAX_TEXTAREA_LINES = 200;

export function TextField(props: TextFieldProps & { readonly applied: string }) {
  const [caret, setCaret] = useState<Caret>();
  // The row stays when the field loses the focus, or the buttons below would move under the pointer.
  return (
    <>
      <Field {...props} onCaret={setCaret} />
      {caret && (
        <div className={styles.words}>
          <NextWords text={props.text} caret={caret} />
        </div>
      )}
      {caret && <LineReading text={props.text} at={caret.at} />}
    </>
  );
}

/** The kind of field depends on the `applied` text, so that it never changes while the user types. */
function Field({ applied, ...props }: FieldProps & { readonly applied: string }) {
  const [long, setLong] = useState(false);
  const [focused, setFocused] = useState(false);
  const marks = useRef<HTMLDivElement>(null);
  if (long) return <LongTextField {...props} focused={focused} />;
  if (applied.split('\n').length > MAX_TEXTAREA_LINES) setLong(true);
  const { text, problems, onChange, onApply, onCaret } = props;
  const lines = text.split('\n').length;
  return (
    <div className={styles.editor}>
      <Numbers lines={lines} problems={problems} />
      <div ref={marks} className={styles.marks} aria-hidden="true">
        {lines <= MAX_TEXTAREA_LINES && <Marks text={text} />}
      </div>
      <textarea
        className={styles.text}
        {...attributesOf(problems)}
        rows={Math.max(lines, 4)}
        wrap="off"
        spellCheck={false}
        value={text}
        onChange={({ target }) => {
          onChange(target.value);
          onCaret(caretOf(target));
        }}
        onSelect={({ currentTarget }) => onCaret(caretOf(currentTarget))}
        onScroll={({ currentTarget }) => marks.current?.scrollTo(currentTarget.scrollLeft, currentTarget.scrollTop)}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
        onKeyDown={(event) => (event.ctrlKey || event.metaKey) && event.key === 'Enter' && onApply()}
      />
    </div>
  );
}

function caretOf(field: HTMLTextAreaElement): Caret {
  const replace = (from: number, to: number, text: string) => {
    field.focus();
    field.setSelectionRange(from, to);
    // Deprecated, but no other way keeps the field's undo history.
    document.execCommand('insertText', false, text);
  };
  return { field, at: field.selectionEnd, replace };
}

/** Lies behind the text. Its own copy is drawn by CSS, so that a search of the page finds each word once. */
function Marks({ text }: { readonly text: string }) {
  return [...text.split(STAGED_PART).entries()].map(([place, part]) => (
    <span key={place} className={place % 2 === 1 ? styles.staged : undefined} data-text={part} />
  ));
}

function Numbers({ lines, problems }: { readonly lines: number; readonly problems: readonly Problem[] }) {
  return (
    <div className={styles.numbers} aria-hidden="true">
      {Array.from({ length: lines }, (_, index) => index + 1).map((number) =>
        problems.some(({ line }) => line === number) ? <b key={number}>{`${number}\n`}</b> : `${number}\n`,
      )}
    </div>
  );
}
