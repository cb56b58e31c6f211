/** A class's answers to lessons and homework, with one row per learner and one column per step. */

import { useEffect } from 'react';
import * as strings from '#strings/grade.ts';
import { joined } from '../../../core/base/words.ts';
import { type ClassTable, cellText, classTables, tablesToCsv } from '../../../teach/answers/answer-sheet.ts';
import { sheetKey } from '../../../teach/answers/sheet-schema.ts';
import { contents } from '../../../teach/contents.ts';
import { pointsOf } from '../../../teach/practice/points.ts';
import controls from '../../../views/ui/controls.module.css';
import { Table } from '../../../views/ui/table.tsx';
import { useListener } from '../../../views/ui/use-listener.ts';
import { watchStorage } from '../../base/browser/storage.ts';
import { Button } from '../../base/controls/button.tsx';
import { FilePicker } from '../../base/controls/file-picker.tsx';
import {
  clearCollected,
  collect,
  collectFiles,
  resumeCollecting,
  showCollected,
  undoClear,
  useCollected,
  useHomeworkCheck,
} from '../../tools/class-answers/collected.ts';
import sheet from '../check-history/history-page.module.css';
import { NotPersistent } from '../layout/not-persistent.tsx';
import { AnswersForm } from './answers-form.tsx';
import styles from './grade-page.module.css';
import { SaveCsv } from './save-csv.tsx';
import { tableTitle } from './table-title.ts';

/** A cell with more characters is wrapped. */
const MAX_UNWRAPPED = 40;

export function ClassAnswers() {
  const { sheets, isChecked, note, removed } = useCollected();
  const { checkNote } = useHomeworkCheck();
  useEffect(() => {
    void resumeCollecting();
    return watchStorage(showCollected);
  }, []);
  // The tab that was checking an answer may have been closed.
  useListener('focus', () => useHomeworkCheck.getState().status === 'running' || void resumeCollecting());
  const tables = classTables(sheets, contents.lessons);
  return (
    <section className={`${controls.card} ${sheet.card}`} aria-label={strings.answersToLessons}>
      <div className={sheet.head}>
        <h2>{strings.whoSolvedWhat}</h2>
        <SaveCsv
          file="class.csv"
          isReady={tables.length > 0 && isChecked}
          csv={(separator) => tablesToCsv(tables, separator)}
        />
      </div>
      <p className={controls.hint}>{joined([strings.atTheEnd, strings.savedInThisBrowser])}</p>
      {tables.length > 0 && <NotPersistent />}
      <AnswersForm
        name={strings.linksOfAnswersToLessons}
        placeholder="https://…#/lesson/answers/…"
        add={strings.addTheseAnswers}
        onAdd={collect}
        remove={strings.removeTheseAnswers}
        onRemove={tables.length > 0 ? clearCollected : undefined}
        note={joined([note, !isChecked && strings.savingWaits, checkNote])}
      >
        <FilePicker multiple onFiles={collectFiles}>
          {strings.openAnswerFiles}
        </FilePicker>
        {removed.length > 0 && <Button onClick={() => void undoClear()}>{strings.restoreAnswers}</Button>}
      </AnswersForm>
      {tables.map((table) => (
        <Lesson key={table.key} table={table} />
      ))}
    </section>
  );
}

function Lesson({ table }: { readonly table: ClassTable }) {
  const { unit, steps, sheets } = table;
  const heading = (step: number) => (unit === 'step' ? strings.step(step) : strings.question(step));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a wide table
    <div className={styles.scroll} tabIndex={0}>
      <Table
        className={styles.table}
        caption={tableTitle(table)}
        columns={[strings.learner, ...steps.map(heading), strings.solved]}
      >
        {sheets.map((one) => (
          <tr key={sheetKey(one)}>
            <th scope="row">
              {one.learner}
              {one.note !== '' && <p className={`${controls.hint} ${styles.note}`}>{one.note}</p>}
            </th>
            {steps.map((step) => {
              const text = cellText(one, step);
              const own = one.steps.find((asked) => asked.step === step);
              if (own === undefined || own.unmarked !== undefined) return <td key={step}>{text || '–'}</td>;
              return (
                <td
                  key={step}
                  data-solved={own.solved}
                  data-partial={own.partial}
                  data-long={text.length > MAX_UNWRAPPED}
                >
                  {own.solved ? '✓ ' : own.partial === undefined ? '✗ ' : '◐ '}
                  {own.checked ? (
                    <a href={own.checked.address} target="_blank" rel="noreferrer">
                      {text}
                    </a>
                  ) : (
                    text
                  )}
                </td>
              );
            })}
            <td className={styles.total}>{strings.of(pointsOf(one.steps), one.steps.length)}</td>
          </tr>
        ))}
      </Table>
    </div>
  );
}
