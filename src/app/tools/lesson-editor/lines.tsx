/** Single-line inputs for plain text and for lesson queries. */

import { useId } from 'react';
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
import styles from './lesson-editor.module.css';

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
      value={value}
      onChange={(event) => onChange(event.target.value)}
    />
  );
}

const READERS = { condition: readCondition, event: readEvent, value: readValue } as const;

interface QueryLineProps extends LineProps {
  readonly kind: keyof typeof READERS;
  /** The id of a <datalist> of suggestions. */
  readonly list?: string;
}

/** Shows below the field what is wrong, or else what was understood. docs/lessons.md describes the query language. */
export function QueryLine({ name, kind, list, value, onChange }: QueryLineProps) {
  const problem = useId();
  const read = value.trim() === '' ? undefined : READERS[kind](value);
  const wrong = read?.ok === false ? read.error : undefined;
  const run = useWholeRun();
  const { words, warning } = useTask(run && [kind, value, run], meaningOf).last?.value ?? {};
  return (
    <span className={styles.query}>
      <input
        className={controls.field}
        aria-label={name}
        placeholder={name}
        maxLength={MAX_LINE_LENGTH}
        list={list}
        value={value}
        aria-invalid={wrong !== undefined}
        aria-describedby={wrong === undefined ? undefined : problem}
        onChange={(event) => onChange(event.target.value)}
      />
      {wrong !== undefined && (
        <span id={problem} className={controls.error}>
          {wrong}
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
