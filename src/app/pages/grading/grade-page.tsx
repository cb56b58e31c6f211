/** The page that grades answers to an exercise. Anything that a learner wrote is rendered only as text. */

import { useCallback, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import * as strings from '#strings/grade.ts';
import * as puzzleStrings from '#strings/puzzles.ts';
import { isSolved, reasonOf, toCsv } from '../../../teach/grade/grade-table.ts';
import controls from '../../../views/ui/controls.module.css';
import { Select } from '../../../views/ui/select.tsx';
import { Table } from '../../../views/ui/table.tsx';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { FilePicker } from '../../base/controls/file-picker.tsx';
import { EXERCISES } from '../../document/catalog/exercises/exercises.ts';
import { PUZZLES } from '../../document/catalog/puzzles/our-puzzles.ts';
import { openRun } from '../../document/navigation/open-run.ts';
import { RunThumbnail } from '../../player/picture/run-thumbnail.tsx';
import sheet from '../check-history/history-page.module.css';
import { NotPersistent } from '../layout/not-persistent.tsx';
import { AnswersForm } from './answers-form.tsx';
import { ClassAnswers } from './class-answers.tsx';
import styles from './grade-page.module.css';
import {
  addFiles,
  addLinks,
  chooseExercise,
  chooseExerciseFile,
  clearAnswers,
  grading,
  type Row,
  resumeGrading,
} from './grading.ts';
import { SaveCsv } from './save-csv.tsx';

export function GradePage() {
  useEffect(() => void resumeGrading(), []);
  return (
    <main
      className={`${controls.page} ${sheet.page}`}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        void addFiles([...event.dataTransfer.files]);
      }}
    >
      <div className={controls.top}>
        <h1>{strings.gradeAnswers}</h1>
      </div>
      <ChooseExercise />
      <CollectAnswers />
      <Grades />
      <ClassAnswers />
    </main>
  );
}

const PUZZLE_CHOICES = [
  { id: '', title: puzzleStrings.puzzles },
  ...PUZZLES.map(({ title }, index) => ({ id: String(index), title, lang: 'en' })),
];

function ChooseExercise() {
  const exercise = useStore(grading, (state) => state.exercise);
  const [text, setText] = useState('');
  return (
    <section className={`${controls.card} ${sheet.card}`} aria-label={strings.exercise}>
      <div className={sheet.head}>
        <h2>{strings.n1TheExercise}</h2>
      </div>
      {exercise?.ok === true ? (
        <p>
          <strong>{exercise.value.scenario.title || strings.exercise}:</strong> {exercise.value.task.text}
        </p>
      ) : (
        <p className={controls.hint}>{strings.itsClaimsFaultsAndSeeds}</p>
      )}
      {exercise?.ok === false && <Alert>{exercise.error}</Alert>}
      <div className={controls.row}>
        <FilePicker onFiles={([file]) => file && chooseExerciseFile(file)}>{strings.openAFile}</FilePicker>
        <input
          className={`${controls.field} ${styles.link}`}
          aria-label={strings.linkOfTheExercise}
          placeholder={strings.orPasteItsLink}
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <Button disabled={text.trim() === ''} onClick={() => void chooseExercise(text)}>
          {strings.useTheLink}
        </Button>
      </div>
      <div className={controls.row}>
        <span className={controls.label}>{strings.ours}</span>
        {Object.entries(EXERCISES).map(([id, { title, text }]) => (
          <Button key={id} onClick={() => void chooseExercise(text)}>
            {title}
          </Button>
        ))}
        <Select
          aria-label={puzzleStrings.puzzles}
          value=""
          choices={PUZZLE_CHOICES}
          onChoose={(id) => void chooseExercise(PUZZLES[Number(id)]?.text ?? '')}
        />
      </div>
    </section>
  );
}

function CollectAnswers() {
  const count = useStore(grading, (state) => state.handedIn.length);
  const note = useStore(grading, (state) => state.note);
  return (
    <section className={`${controls.card} ${sheet.card}`} aria-label={strings.answers}>
      <div className={sheet.head}>
        <h2>{strings.n2TheAnswers}</h2>
      </div>
      <p className={controls.hint}>{strings.filesAFolder}</p>
      {count > 0 && <NotPersistent />}
      <AnswersForm
        name={strings.linksOfAnswers}
        placeholder="Ann Lee https://…#v1/…"
        add={strings.addTheLinks}
        onAdd={addLinks}
        remove={strings.removeAll}
        onRemove={count > 0 ? clearAnswers : undefined}
        note={note}
      >
        <FilePicker multiple onFiles={addFiles}>
          {strings.openFiles}
        </FilePicker>
        <FilePicker folder onFiles={addFiles}>
          {strings.openAFolder}
        </FilePicker>
      </AnswersForm>
    </section>
  );
}

function Grades() {
  const { rows, handedIn, exercise } = useStore(grading);
  if (handedIn.length === 0) return null;
  const solved = rows.filter(isSolved).length;
  const undecided = rows.filter((row) => isSolved(row) === undefined).length;
  return (
    <section className={`${controls.card} ${sheet.card}`} aria-label={strings.grades}>
      <div className={sheet.head}>
        <h2>{strings.n3TheGrades}</h2>
        <p className={controls.hint} role="status">
          {exercise?.ok !== true
            ? strings.chooseTheExerciseThatThese
            : rows.length < handedIn.length
              ? strings.gradingAnswerOf(rows.length + 1, handedIn.length)
              : undecided === 0
                ? strings.ofSolved(solved, rows.length)
                : strings.ofSolvedAndUndecided(solved, rows.length, undecided)}
        </p>
        <SaveCsv
          file="marks.csv"
          isReady={rows.length === handedIn.length}
          csv={(separator) => toCsv(rows, separator)}
        />
      </div>
      {rows.length > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a wide table
        <div className={styles.scroll} tabIndex={0}>
          <Table
            className={styles.table}
            columns={[strings.answer, strings.solved, strings.claimsHold, strings.details, strings.failingRun]}
          >
            {rows.map((row, index) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: names may repeat, and rows never move
              <GradeRow key={index} row={row} />
            ))}
          </Table>
        </div>
      )}
    </section>
  );
}

function GradeRow({ row }: { readonly row: Row }) {
  const { name, grade, answer } = row;
  const failure = typeof grade === 'object' ? grade.failures[0] : undefined;
  const isPuzzle = useStore(grading, ({ exercise }) => exercise?.ok === true && 'puzzle' in exercise.value.task);
  const solved = isSolved(row);
  const find = useCallback(
    () => failure && answer && { scenario: failure.scenario, protocol: answer.protocol },
    [failure, answer],
  );
  return (
    <tr>
      <th scope="row">{name}</th>
      <td data-solved={solved}>
        {solved === undefined ? strings.notDecided : solved ? `✓ ${strings.yes}` : `✗ ${strings.no}`}
      </td>
      <td>{typeof grade === 'object' && !isPuzzle ? strings.of(grade.held, grade.runs) : '–'}</td>
      <td className={styles.reason}>
        {reasonOf(row)}
        {row.warnings.length > 0 && <p className={controls.hint}>{row.warnings.join('; ')}</p>}
        {row.ignored.length > 0 && (
          <p className={controls.hint}>{strings.changedInVain(row.ignored.map(strings.partOfAnExercise))}</p>
        )}
      </td>
      <td>
        {failure !== undefined && answer !== undefined && (
          <button
            type="button"
            className={styles.picture}
            onClick={() => {
              openRun(
                { scenario: failure.scenario, protocol: answer.protocol },
                failure.at ?? failure.scenario.duration,
              );
            }}
          >
            <span className={controls.unseen}>{strings.openTheFailingRun(name)}</span>
            <RunThumbnail find={find} />
          </button>
        )}
      </td>
    </tr>
  );
}
