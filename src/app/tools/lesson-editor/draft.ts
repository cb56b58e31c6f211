/** The lesson editor's state: the lesson with each step's run in full, the selected step, and the undo history. */
import { create } from 'zustand';
import { loaded } from '../../../protocols/loading.ts';
import { withFreeIds } from '../../../teach/lesson/ids.ts';
import type { Lesson, LessonStep } from '../../../teach/lesson/lesson.ts';
import { printLesson } from '../../../teach/lesson/print-lesson.ts';
import { withShortRuns } from '../../../teach/lesson/whole-runs.ts';

export interface Draft {
  /** Its id among the saved runs. */
  readonly id: string;
  readonly lesson: Lesson;
  /** From 0; −1 where there is no step yet. */
  readonly selected: number;
  /** The undo history of adding, moving and deleting steps, oldest first. */
  readonly past: readonly Lesson[];
}

const MAX_PAST = 50;

export const EMPTY: Lesson = { title: '', source: '', level: 'first steps', steps: [] };

export const useDraft = create<{ readonly draft: Draft | undefined }>(() => ({ draft: undefined }));

export function currentDraft(): Draft | undefined {
  return useDraft.getState().draft;
}

export function currentStep(): LessonStep | undefined {
  const draft = currentDraft();
  return draft?.lesson.steps[draft.selected];
}

/** For small edits such as typing, which get no undo step. */
export function changeLesson(change: Partial<Lesson>): void {
  const draft = currentDraft();
  if (draft !== undefined) useDraft.setState({ draft: { ...draft, lesson: { ...draft.lesson, ...change } } });
}

export function changeStep(change: (step: LessonStep) => LessonStep): void {
  const draft = currentDraft();
  const { lesson, selected = -1 } = draft ?? {};
  if (lesson !== undefined)
    changeLesson({ steps: lesson.steps.map((step, index) => (index === selected ? change(step) : step)) });
}

/** Adds, moves or deletes steps; `selected` is the step that is open afterwards. */
export function rearrange(steps: readonly LessonStep[], selected: number): void {
  const draft = currentDraft();
  if (draft === undefined) return;
  const past = [...draft.past, draft.lesson].slice(-MAX_PAST);
  const open = Math.min(selected, steps.length - 1);
  useDraft.setState({ draft: { ...draft, lesson: { ...draft.lesson, steps }, selected: open, past } });
}

export function undoSteps(): void {
  const draft = currentDraft();
  const before = draft?.past.at(-1);
  if (draft === undefined || before === undefined) return;
  const selected = Math.min(Math.max(draft.selected, 0), before.steps.length - 1);
  useDraft.setState({ draft: { ...draft, lesson: before, selected, past: draft.past.slice(0, -1) } });
}

export function moveStep(from: number, to: number): void {
  const steps = currentDraft()?.lesson.steps ?? [];
  const step = steps[from];
  if (step === undefined || to < 0 || to >= steps.length || from === to) return;
  rearrange(steps.toSpliced(from, 1).toSpliced(to, 0, step), to);
}

/** The lesson's file. */
export function textOf(lesson: Lesson): string {
  return printLesson(withShortRuns(withFreeIds(lesson), galleryPathOf));
}

function galleryPathOf(text: string): string | undefined {
  const protocol = /^[\w-]+/.exec(text)?.[0] ?? '';
  const run = loaded(protocol)?.gallery.find((one) => one.text === text);
  return run === undefined ? undefined : `${protocol}/${run.path}`;
}
