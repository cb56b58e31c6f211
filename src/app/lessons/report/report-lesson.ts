/** Reports the learner's progress to the host, a course page or an LMS, and resumes from the host's record. */

import { create } from 'zustand';
import { isRecord } from '../../../core/scenario/json-values.ts';
import { idOfStep } from '../../../teach/lesson/step-ids.ts';
import { session } from '../../state/session.ts';
import { mergeProgress, NO_PROGRESS, type Progress, parseProgress } from '../lesson-progress.ts';
import { openLesson } from '../lessons.ts';
import { useLesson } from '../open-lesson.ts';
import { progressKey } from '../stored-progress.ts';
import type { Connection, Gradebook, Listener } from './gradebook.ts';
import { scoreOf } from './score.ts';
import { findScormApi, openScorm } from './scorm.ts';
import { openSplice } from './splice.ts';

/** The version of the state that the host stores: `{ version, [lesson]: progress }`. The first release omitted it. */
const VERSION = 1;

/** undefined: the lesson is not embedded. */
export const useCourse = create<{ readonly connection: Connection | undefined }>(() => ({ connection: undefined }));

/** Follows the open lesson; the returned function stops it. */
export function reportLesson(): () => void {
  const opened = useLesson.getState().open;
  if (opened === undefined) return () => {};
  const key = progressKey(opened.name);
  /** The progress that the host has, or undefined until it answers. */
  let recorded: Progress | undefined;
  let book: Gradebook | undefined;
  const report = () => {
    const { open } = useLesson.getState();
    if (book === undefined || recorded === undefined || open === undefined || open.progress === recorded) return;
    recorded = open.progress;
    const state = { version: VERSION, [key]: recorded };
    book.report({ score: scoreOf(open.lesson, recorded), finished: recorded.finished, state });
  };
  const onState = (state: unknown) => {
    const saved = readState(state, key);
    if (saved === undefined) return onConnection('failed');
    resumeFrom(saved);
    recorded = saved;
    report();
  };
  book = openGradebook({ onState, onConnection });
  if (book === undefined) {
    onConnection('unreachable');
    return () => {};
  }
  report();
  const { close } = book;
  const stop = useLesson.subscribe(report);
  addEventListener('pagehide', close);
  return () => {
    stop();
    removeEventListener('pagehide', close);
    close();
  };
}

function onConnection(connection: Connection): void {
  useCourse.setState({ connection });
}

function openGradebook(listener: Listener): Gradebook | undefined {
  const api = findScormApi(window);
  if (api !== undefined) return openScorm(api, listener);
  return window.parent === window ? undefined : openSplice(window, listener);
}

/** Resumes from the host's record. Progress made in the meantime is merged in, but recorded answers win. */
function resumeFrom(saved: Progress): void {
  const { open } = useLesson.getState();
  if (open === undefined || saved === NO_PROGRESS) return;
  const isUntouched = open.progress === NO_PROGRESS;
  const progress = isUntouched
    ? saved
    : { ...mergeProgress(saved, open.progress), step: idOfStep(open.lesson, open.step) - 1 };
  if (!isUntouched || open.scenario !== session.getState().simulation.scenario)
    return useLesson.setState({ open: { ...open, progress } });
  // An address that names a step opens that one.
  openLesson(open, /\/\d+$/.test(location.hash) ? open.step : undefined, saved);
}

/** A damaged state counts as empty. Returns undefined for a newer release's state, which must not be overwritten. */
function readState(state: unknown, key: string): Progress | undefined {
  const record = typeof state === 'string' ? parsed(state) : state;
  if (!isRecord(record)) return NO_PROGRESS;
  if (typeof record.version === 'number' && record.version > VERSION) return undefined;
  return parseProgress(record[key]) ?? NO_PROGRESS;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
