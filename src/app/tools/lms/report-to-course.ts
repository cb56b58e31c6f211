/** Connects a lesson or homework to its host, a course page or an LMS. */

import { create } from 'zustand';
import { readJson } from '../../../core/base/read-json.ts';
import { isRecord } from '../../../core/scenario/json/json-values.ts';
import type { Connection, Gradebook, Listener, Report } from './gradebook.ts';
import { findScormApi, openScorm } from './scorm.ts';
import { openSplice } from './splice.ts';

/** The version of the state that the host stores. The first release omitted it. */
const VERSION = 1;

type State = Readonly<Record<string, unknown>>;

interface Reported {
  subscribe(listener: () => void): () => void;
  /** Gets the host's record, which is empty for a new learner. */
  resume(state: State, learner: string | undefined): void;
  /** What the host does not have yet. It is asked only after `resume`. */
  news(): (Report & { readonly state: State }) | undefined;
}

/** undefined: the lab is not embedded. */
export const useCourse = create<{ readonly connection: Connection | undefined }>(() => ({ connection: undefined }));

/** The returned function stops it. */
export function reportToCourse({ subscribe, resume, news }: Reported): () => void {
  let hasResumed = false;
  let book: Gradebook | undefined;
  const report = () => {
    const next = book !== undefined && hasResumed ? news() : undefined;
    if (next !== undefined) book?.report({ ...next, state: { version: VERSION, ...next.state } });
  };
  const onState = (stored: unknown, learner?: string) => {
    const state = readState(stored);
    if (state === undefined) return onConnection('failed');
    resume(state, learner);
    hasResumed = true;
    report();
  };
  book = openGradebook({ onState, onConnection });
  if (book === undefined) {
    onConnection('unreachable');
    return () => {};
  }
  report();
  const { suspend, close } = book;
  // A page in the back/forward cache may return, and SCORM cannot reopen a session. It may also be dropped unnoticed.
  const onHide = ({ persisted }: PageTransitionEvent) => (persisted ? suspend?.() : close());
  const stop = subscribe(report);
  addEventListener('pagehide', onHide);
  return () => {
    stop();
    removeEventListener('pagehide', onHide);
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

/** A damaged state counts as empty. Returns undefined for a newer release's state, which must not be overwritten. */
function readState(stored: unknown): State | undefined {
  const read = typeof stored === 'string' ? readJson(stored) : { ok: true, value: stored };
  const state = read.ok && isRecord(read.value) ? read.value : {};
  return typeof state.version === 'number' && state.version > VERSION ? undefined : state;
}
