/** The editor's text fields, for plain text and for lesson queries. */

import { type ChangeEvent, type SyntheticEvent, useId } from 'react';
import type { Pieces } from '../../../core/base/pieces.ts';
import { checkQuery, queryOfEvent } from '../../../core/scenario/query/check-query.ts';
import { queryNames } from '../../../core/scenario/query/query-names.ts';
import { readEvent } from '../../../core/scenario/query/read-events.ts';
import { readCondition, readValue } from '../../../core/scenario/query/read-query.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { tellEvents, tellQuery } from '../../../story/paraphrase/tell-query.ts';
import { MAX_LINE_LENGTH } from '../../../teach/lesson/limits.ts';
import controls from '../../../views/ui/controls.module.css';
import { InputWarning } from '../../../views/ui/input-warning.tsx';
import { ReadAs } from '../../../views/ui/read-as.tsx';
import { useWholeRun } from '../../document/session/use-whole-run.ts';
import { endTyping, whileTyping } from './draft.ts';
import styles from './lesson-editor.module.css';

type TextField = HTMLInputElement | HTMLTextAreaElement;

/** Props for a text field. Typing in it is one undo step, until the field loses the focus or some text is selected. */
export function typing(value: string, onChange: (value: string) => void) {
  return {
    value,
    onChange: ({ target }: ChangeEvent<TextField>) => whileTyping(() => onChange(target.value)),
    onBlur: endTyping,
    onSelect: ({ currentTarget }: SyntheticEvent<TextField>) => {
      if (currentTarget.selectionStart !== currentTarget.selectionEnd) endTyping();
    },
  };
}

interface LineProps {
  readonly name: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
}

export function Line({ name, value, onChange }: LineProps) {
  return (
    <input
      className={`${controls.field} ${styles.line}`}
      aria-label={name}
      placeholder={name}
      maxLength={MAX_LINE_LENGTH}
      {...typing(value, onChange)}
    />
  );
}

const READERS = { condition: readCondition, event: readEvent, value: readValue } as const;

interface QueryLineProps extends LineProps {
  /** undefined: the value is a plain name, not a query. */
  readonly kind: keyof typeof READERS | undefined;
  /** What is wrong with the name. */
  readonly error?: string | undefined;
  /** The id of a <datalist> of suggestions. */
  readonly list?: string;
}

/** A query field, with an error or a paraphrase of the query below it. docs/lessons.md describes the query language. */
export function QueryLine({ name, kind, error, list, value, onChange }: QueryLineProps) {
  const errorId = useId();
  const read = kind === undefined || value.trim() === '' ? undefined : READERS[kind](value);
  const shownError = read?.ok === false ? read.error : error;
  const run = useWholeRun();
  const { words, warning } = useTask(run && kind && [kind, value, run], meaningOf).last?.value ?? {};
  return (
    <span className={styles.query}>
      <input
        className={controls.field}
        aria-label={name}
        placeholder={name}
        maxLength={MAX_LINE_LENGTH}
        list={list}
        aria-invalid={shownError !== undefined}
        aria-describedby={shownError === undefined ? undefined : errorId}
        {...typing(value, onChange)}
      />
      {shownError !== undefined && (
        <span id={errorId} className={controls.error}>
          {shownError}
        </span>
      )}
      {read?.ok && (warning ? <InputWarning text={warning} /> : <ReadAs words={words} />)}
    </span>
  );
}

function* meaningOf(
  kind: keyof typeof READERS,
  value: string,
  run: Simulation,
): Pieces<{ words?: string; warning?: string | undefined }> {
  const read = READERS[kind](value, { ...queryNames(run), isExact: true });
  if (!read.ok) return {};
  const meaning = read.value;
  const { warning } = yield* checkQuery('type' in meaning ? meaning : queryOfEvent(meaning), read.mistakes, run);
  return { warning, words: 'type' in meaning ? tellQuery(meaning) : tellEvents(meaning) };
}
