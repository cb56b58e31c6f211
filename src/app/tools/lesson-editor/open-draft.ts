/**
 * Opens the lesson editor. `#/write` starts a new lesson, `#/write/yours/…` edits a saved one, and an address such as
 * `#/write/raft/electing-a-leader` edits a copy.
 */

import { runTitle } from '../../../story/title.ts';
import type { Lesson } from '../../../teach/lesson/lesson.ts';
import { readLesson } from '../../../teach/lesson/parse-lesson.ts';
import { withWholeRuns } from '../../../teach/lesson/whole-runs.ts';
import { newId } from '../../base/browser/new-id.ts';
import { setWriting, workbenchState } from '../../document/open/open.ts';
import { LESSON_EDITOR_ADDRESS, rememberDraft, rememberedDraft } from '../../document/open/writing.ts';
import { findRun } from '../../document/saving/runs-database.ts';
import type { Opening } from '../lessons/find-lesson.ts';
import { findLesson, lessonText, loadRunsOf } from '../lessons/find-lesson.ts';
import { galleryText } from '../lessons/gallery-text.ts';
import { reveal } from '../lessons/lessons.ts';
import { EVERYTHING } from '../lessons/reveal.ts';
import { changeLesson, currentStep, EMPTY, useDraft } from './draft.ts';
import { saveDraftNow, startAutosave } from './keep-draft.ts';
import { stepsOfMarks } from './marked-steps.ts';
import { currentViews, showInWorkbench } from './moments.ts';

export async function writingAt(hash: string): Promise<Opening> {
  await saveDraftNow();
  const { problems, openLesson } = await readDraft(hash.slice(LESSON_EDITOR_ADDRESS.length + 1));
  return { problems, openLesson: () => openLesson() ?? showSelectedStep() };
}

function showSelectedStep(): undefined {
  const step = currentStep();
  if (step !== undefined) showInWorkbench(step);
}

async function readDraft(name: string): Promise<Opening> {
  if (name === '') return { problems: [], openLesson: beginNew };
  const kept = name.startsWith('yours/') ? await findRun(name.slice('yours/'.length)) : undefined;
  const text = await lessonText(name);
  if (!text.ok) return { problems: [], openLesson: () => text.error };
  const { lesson } = readLesson(text.value);
  const problems = await loadRunsOf(lesson);
  const whole = withWholeRuns(lesson, galleryText);
  const original = kept === undefined ? await findLesson(name) : undefined;
  if (whole.ok && original?.ok) reveal(EVERYTHING, original.value);
  const draft = { id: kept?.id ?? newId(), revision: kept?.revision ?? 0 };
  return { problems, openLesson: () => (whole.ok ? begin({ ...draft, lesson: whole.value }) : whole.error) };
}

/** A run with marks is a lesson's first draft. */
function beginNew(): undefined {
  begin({ id: newId(), lesson: EMPTY, revision: 0 });
  const { simulation } = workbenchState();
  const steps = stepsOfMarks(simulation, currentViews(simulation.protocol)[0] ?? 'scene');
  if (steps.length === 0) return;
  changeLesson({ title: runTitle(simulation.scenario, simulation.protocol), steps }, 0);
}

/** After a reload: the lesson that was being written in this tab. The open run stays. */
export async function reopenDraft(): Promise<void> {
  const id = rememberedDraft();
  const { openLesson } = await readDraft(`yours/${id}`);
  if (useDraft.getState().draft === undefined && openLesson() !== undefined) closeDraft();
}

export function closeDraft(): void {
  rememberDraft(null);
  useDraft.setState({ draft: undefined });
  setWriting(false);
}

interface Beginning {
  readonly id: string;
  readonly revision: number;
  readonly lesson: Lesson;
}

function begin({ id, revision, lesson }: Beginning): undefined {
  useDraft.setState({ draft: { id, lesson, selected: lesson.steps.length === 0 ? -1 : 0, past: [], future: [] } });
  startAutosave(revision);
  rememberDraft(revision > 0 ? id : null);
  setWriting(true);
}
