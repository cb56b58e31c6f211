/** A student's answers to homework. In a course only the host keeps them, and otherwise this browser does. */

import * as v from 'valibot';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { isRecord } from '../../core/scenario/json-values.ts';
import { type Homework, homeworkAddress } from '../../teach/practice/addresses.ts';
import { type Marked, studentKey } from '../../teach/practice/homework.ts';
import { readStored, type StoredFormat, writeStored } from '../browser/storage.ts';
import { isInCourse } from '../lessons/report/in-course.ts';
import { reportToCourse } from '../lessons/report/report-to-course.ts';
import { replaceAddress } from '../routing/replace-address.ts';

export const MAX_NAME_LENGTH = 100;

/** By homework's address: a list of records. */
const RECORDS: StoredFormat = { key: 'lightcone.homework', version: 1 };

const recordSchema = v.object({
  name: v.string(),
  /** By the question's place, from 0. */
  answers: v.record(v.string(), v.object({ question: v.string(), given: v.string(), solved: v.boolean() })),
});

/** The name is empty until the student is known. */
export type HomeworkRecord = v.InferOutput<typeof recordSchema>;

export interface OpenHomework {
  readonly store: StoreApi<HomeworkRecord>;
  /** The empty name asks for another. */
  begin(name: string): void;
  /** Only the first answer counts. */
  answer(place: number, marked: Marked): void;
  /** Starts to report to the course, if there is one. The returned function stops that. */
  connect(): (() => void) | undefined;
}

export function openHomework(homework: Homework): OpenHomework {
  const address = homeworkAddress(homework);
  const store = createStore<HomeworkRecord>(() => ({ name: '', answers: {} }));
  // Another tab may have answered in the meantime.
  const add = (added: HomeworkRecord['answers']) => {
    const { name, answers } = store.getState();
    const isOwn = (one: HomeworkRecord) => studentKey(one.name) === studentKey(name);
    const stored = storedRecords(homework);
    store.setState({ answers: { ...added, ...answers, ...stored.find(isOwn)?.answers } });
    const records = [...stored.filter((one) => !isOwn(one)), store.getState()];
    if (!isInCourse() && name !== '') writeStored(RECORDS, { ...allRecords(), [address]: records });
  };
  const begin = (name: string) => {
    store.setState({ name: name.trim().slice(0, MAX_NAME_LENGTH), answers: {} });
    add({});
    // The history entry keeps the name, so that a reload or Back does not ask for it again.
    if (!isInCourse()) replaceAddress(location.href, { student: name });
  };
  const known: unknown = history.state?.student ?? new URLSearchParams(location.search).get('student');
  if (typeof known === 'string') begin(known);
  return {
    store,
    begin,
    answer: (place, marked) => add({ [place]: marked }),
    connect: () => (isInCourse() ? report(store, homework) : undefined),
  };
}

function allRecords(): Readonly<Record<string, unknown>> {
  const stored = readStored(RECORDS);
  return isRecord(stored) ? stored : {};
}

/** Of all who have begun this homework in this browser. */
export function storedRecords(homework: Homework): readonly HomeworkRecord[] {
  const records = isInCourse() ? [] : allRecords()[homeworkAddress(homework)];
  return Array.isArray(records) ? records.filter((one) => v.is(recordSchema, one)) : [];
}

function report(store: StoreApi<HomeworkRecord>, homework: Homework): () => void {
  const address = homeworkAddress(homework);
  let recorded: HomeworkRecord['answers'] | undefined;
  return reportToCourse({
    subscribe: store.subscribe,
    resume(state, learner) {
      const saved = state[address];
      const own = store.getState();
      // Answers that were given before the host's record came belong to the questions of the name that was typed.
      if (v.is(recordSchema, saved)) {
        const early = studentKey(saved.name) === studentKey(own.name) && own.answers;
        store.setState({ name: saved.name, answers: { ...early, ...saved.answers } });
      } else if (learner !== undefined) store.setState({ name: learner });
    },
    news() {
      const record = store.getState();
      const marks = Object.values(record.answers);
      if (marks.length === 0 || record.answers === recorded) return undefined;
      recorded = record.answers;
      const score = marks.filter(({ solved }) => solved).length / homework.count;
      return { score, finished: marks.length === homework.count, state: { [address]: record } };
    },
  });
}
