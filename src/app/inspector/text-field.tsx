/** A scenario's text with line numbers. */
import { useState } from 'react';
import type { Problem } from '../../core/base/result.ts';
import { lazy } from '../../views/ui/lazy.tsx';
import styles from './scenario-panel.module.css';
import { attributesOf, type TextFieldProps } from './text-field-props.ts';

const LongTextField = lazy(async () => (await import('./long-text-field.tsx')).LongTextField);

/** A browser lays out all lines of a `<textarea>` on each change. Above this many, that takes longer than a frame. */
const MAX_TEXTAREA_LINES = 200;

/** The kind of field depends on the `applied` text, so that it never changes while the user types. */
export function TextField({ applied, ...props }: TextFieldProps & { readonly applied: string }) {
  const [long, setLong] = useState(false);
  const [focused, setFocused] = useState(false);
  if (long) return <LongTextField {...props} focused={focused} />;
  if (applied.split('\n').length > MAX_TEXTAREA_LINES) setLong(true);
  const { text, problems, onChange, onApply } = props;
  const lines = text.split('\n').length;
  return (
    <div className={styles.editor}>
      <Numbers lines={lines} problems={problems} />
      <textarea
        className={styles.text}
        {...attributesOf(problems)}
        rows={Math.max(lines, 4)}
        wrap="off"
        spellCheck={false}
        value={text}
        onChange={(event) => onChange(event.target.value)}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
        onKeyDown={(event) => (event.ctrlKey || event.metaKey) && event.key === 'Enter' && onApply()}
      />
    </div>
  );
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
