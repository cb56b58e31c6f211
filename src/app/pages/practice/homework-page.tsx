/** Homework: the student's name, and then their own questions. */

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import * as diagramStrings from '#strings/practice-diagram.ts';
import * as strings from '#strings/practice-page.ts';
import { present } from '../../../core/base/assert.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { type Homework, homeworkAddress } from '../../../teach/practice/addresses.ts';
import { gradeAnswer, homeworkQuestions } from '../../../teach/practice/homework.ts';
import { type Credit, pointsOf } from '../../../teach/practice/points.ts';
import type { Question } from '../../../teach/practice/question.ts';
import { type QuestionSet, titleOfSet } from '../../../teach/practice/question-set.ts';
import { studentKey } from '../../../teach/practice/student-name.ts';
import type { PracticeTopic } from '../../../teach/practice/topics.ts';
import controls from '../../../views/ui/controls.module.css';
import { EnglishOnly } from '../../../views/ui/english-only.tsx';
import { Button } from '../../base/controls/button.tsx';
import { HandIn } from '../../tools/class-answers/hand-in.tsx';
import { homeworkSheet } from '../../tools/class-answers/homework-sheet.ts';
import type { HomeworkRecord } from '../../tools/class-answers/stored-homework.ts';
import { CourseNote } from '../../tools/lms/course-note.tsx';
import { isInCourse } from '../../tools/lms/in-course.ts';
import { useCourse } from '../../tools/lms/report-to-course.ts';
import { NotPersistent } from '../layout/not-persistent.tsx';
import { PageFrame } from '../layout/page-frame.tsx';
import { knownName, MAX_NAME_LENGTH, type OpenHomework, openHomework, storedRecords } from './homework-record.ts';
import styles from './practice.module.css';
import { QuestionView } from './question-view.tsx';

interface HomeworkProps {
  readonly topics: readonly PracticeTopic[];
  readonly homework: Homework;
}

export function HomeworkPage({ topics, homework }: HomeworkProps) {
  const [open] = useState(() => openHomework(homework));
  useEffect(open.connect, []);
  const record = useStore(open.store);
  const title = homework.diagram ? diagramStrings.title : titleOfSet(topics);
  return (
    <PageFrame title={strings.homeworkOf(title)}>
      <div className={styles.page}>
        <h1>
          {strings.homeworkOf(title)}{' '}
          {topics.length === 1 && !homework.diagram && <EnglishOnly of={`protocol:${topics[0]?.protocol.id}`} />}
        </h1>
        {record.name === '' ? (
          <NameForm homework={homework} onName={open.begin} />
        ) : (
          <Questions key={record.name} {...{ topics, homework, record }} latest={open.latest} onAnswer={open.answer} />
        )}
        {record.name !== '' && !isInCourse() && (
          <button type="button" className={styles.quiet} onClick={() => open.begin('')}>
            {strings.otherName}
          </button>
        )}
        {Object.keys(record.answers).length > 0 && !isInCourse() && <NotPersistent />}
        <CourseNote />
      </div>
    </PageFrame>
  );
}

function NameForm({ homework, onName }: { readonly homework: Homework; readonly onName: (name: string) => void }) {
  const [name, setName] = useState('');
  const known = knownName(homework, name);
  return (
    <form
      className={`${controls.card} ${styles.question}`}
      onSubmit={(event) => {
        event.preventDefault();
        onName(name);
      }}
    >
      <p>{homework.diagram ? diagramStrings.beforeHomework : strings.beforeHomework(homework.count)}</p>
      <div className={styles.answers}>
        <label className={styles.field} data-kind="name">
          {strings.yourName}
          <input
            className={controls.field}
            autoComplete="name"
            maxLength={MAX_NAME_LENGTH}
            value={name}
            onChange={({ target }) => setName(target.value)}
          />
        </label>
        <button type="submit" className={`${controls.button} ${controls.primary}`} disabled={studentKey(name) === ''}>
          {strings.start}
        </button>
        {storedRecords(homework).map((one) => (
          <Button key={one.name} onClick={() => onName(one.name)}>
            {strings.continueAs(one.name)}
          </Button>
        ))}
        <p aria-live="polite" className={styles.note}>
          {known !== undefined && strings.hasAnswersHere(known)}
        </p>
      </div>
    </form>
  );
}

/** The place after the last question, where only the score and *Hand in* are shown. */
const END = -1;

interface QuestionsProps extends HomeworkProps {
  readonly record: HomeworkRecord;
  readonly latest: OpenHomework['latest'];
  readonly onAnswer: OpenHomework['answer'];
}

function Questions({ topics, homework, record, latest, onAnswer }: QuestionsProps) {
  const { name, answers } = record;
  const [questions] = useState(() => present(homeworkQuestions(topics, homework, name), 'kind of the homework'));
  const places = Array.from({ length: homework.count }, (_, place) => place);
  const open = places.filter((one) => answers[one] === undefined);
  const [place, setPlace] = useState(open[0] ?? END);
  const graded = answers[place];
  const next = open.find((one) => one > place) ?? open[0] ?? END;
  const question = useQuestion(questions, place, next);
  return (
    <>
      <nav className={styles.numbers} aria-label={strings.questionsOfHomework}>
        {places.map((one) => (
          <button
            key={one}
            type="button"
            className={styles.choice}
            data-grade={answers[one] && gradeOf(answers[one])}
            aria-current={one === place}
            onClick={() => setPlace(one)}
          >
            {one + 1}
          </button>
        ))}
      </nav>
      <Standing homework={homework} record={record} latest={latest} />
      {topics.length > 1 && question && (
        <p className={styles.topic}>
          {question.protocol.title} <EnglishOnly of={`protocol:${question.protocol.id}`} />
        </p>
      )}
      {question === undefined ? (
        place !== END && <p role="status">{strings.drawing}</p>
      ) : graded !== undefined && graded.question !== question.id ? (
        <p>{strings.otherQuestion}</p>
      ) : (
        <QuestionView
          key={place}
          draftKey={`${homeworkAddress(homework)} ${place} ${studentKey(name)}`}
          question={question}
          given={graded?.given}
          onAnswer={(given) => onAnswer(place, gradeAnswer(question, given))}
          next={{ title: next === END ? strings.finish : strings.nextQuestion, go: () => setPlace(next) }}
        />
      )}
    </>
  );
}

/** undefined while it is drawn. The next question is drawn while the student works on this one. */
function useQuestion(questions: QuestionSet, place: number, next: number): Question | undefined {
  const draw = (one: number) => questions.at(one);
  const question = useTask(place !== END && [place], draw, { priority: 'urgent' }).value;
  useTask(question !== undefined && next !== END && [next], draw);
  return question;
}

function gradeOf({ solved, partial }: Credit): string {
  if (solved) return 'right';
  return partial === undefined ? 'wrong' : 'partial';
}

function Standing({ homework, record, latest }: Pick<QuestionsProps, 'homework' | 'record' | 'latest'>) {
  const connection = useCourse((state) => state.connection);
  const grades = Object.values(record.answers);
  const describe = grades.some(({ partial }) => partial !== undefined) ? strings.scoreInPoints : strings.score;
  const isDone = grades.length === homework.count;
  const isReported = isInCourse() && connection !== 'unreachable' && connection !== 'failed';
  return (
    <div className={styles.standing}>
      <p role="status">
        {describe(record.name, pointsOf(grades), grades.length, homework.count)}
        {isDone && !isReported && <strong>{strings.remember}</strong>}
      </p>
      {!isReported && (
        <HandIn
          version={JSON.stringify(record)}
          learner={record.name}
          sheetFor={() => homeworkSheet(homework, latest())}
        />
      )}
    </div>
  );
}
