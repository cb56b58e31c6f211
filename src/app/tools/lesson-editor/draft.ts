/** The lesson editor's state: the lesson with each step's run in full, the selected step, and the undo history. */
import { create } from 'zustand';
import { isSame } from '../../../core/base/is-same.ts';
import { loaded } from '../../../protocols/loading.ts';
import { withFreeIds } from '../../../teach/lesson/ids.ts';
import type { Lesson, LessonStep } from '../../../teach/lesson/lesson.ts';
import { printLesson } from '../../../teach/lesson/print-lesson.ts';
import { withShortRuns } from '../../../teach/lesson/whole-runs.ts';

interface Version {
  readonly lesson: Lesson;
  /** The index of the selected step; −1 if there is no step yet. */
  readonly selected: number;
}

interface Change {
  readonly before: Version;
  readonly after: Version;
}

export interface Draft extends Version {
  /** Its id among the saved runs. */
  readonly id: string;
  /** Undo takes the last of `past`, and Redo the last of `future`. */
  readonly past: readonly Change[];
  readonly future: readonly Change[];
  /** The last change came from typing, and the next keystroke is merged into it. */
  readonly isTyping?: boolean;
}

/** Versions share their unchanged parts, so each takes little memory. */
const MAX_PAST = 500;

export const EMPTY: Lesson = { title: '', source: '', level: 'first steps', steps: [] };

export const useDraft = create<{ readonly draft: Draft | undefined }>(() => ({ draft: undefined }));

export function currentDraft(): Draft | undefined {
  return useDraft.getState().draft;
}

export function currentStep(): LessonStep | undefined {
  const draft = currentDraft();
  return draft?.lesson.steps[draft.selected];
}

/** Changes the lesson as one undo step. `selected` is the lesson step to select afterwards. */
export function changeLesson(fields: Partial<Lesson>, selected?: number): void {
  const draft = currentDraft();
  if (draft === undefined) return;
  const before = { lesson: draft.lesson, selected: draft.selected };
  const after = { lesson: { ...draft.lesson, ...fields }, selected: selected ?? draft.selected };
  if (isSame(before, after)) return;
  const past = [...draft.past, { before, after }].slice(-MAX_PAST);
  useDraft.setState({ draft: { id: draft.id, ...after, past, future: [] } });
}

export function changeStep(change: (step: LessonStep) => LessonStep): void {
  const draft = currentDraft();
  const { lesson, selected = -1 } = draft ?? {};
  if (lesson !== undefined)
    changeLesson({ steps: lesson.steps.map((step, index) => (index === selected ? change(step) : step)) });
}

/** Adds, moves or deletes steps. */
export function rearrange(steps: readonly LessonStep[], selected: number): void {
  changeLesson({ steps }, Math.min(selected, steps.length - 1));
}

/** Runs `change` for a keystroke. Consecutive keystrokes are merged into one undo step, until `endTyping`. */
export function whileTyping(change: () => void): void {
  const earlier = currentDraft();
  change();
  const draft = currentDraft();
  if (draft === undefined || draft === earlier) return;
  const begun = earlier?.isTyping ? earlier.past.at(-1) : undefined;
  const after = { lesson: draft.lesson, selected: draft.selected };
  const past = begun === undefined ? draft.past : [...draft.past.slice(0, -2), { ...begun, after }];
  useDraft.setState({ draft: { ...draft, past, isTyping: true } });
}

export function endTyping(): void {
  const draft = currentDraft();
  if (draft?.isTyping) useDraft.setState({ draft: { ...draft, isTyping: false } });
}

export function undoChange(): void {
  const draft = currentDraft();
  const change = draft?.past.at(-1);
  if (draft === undefined || change === undefined) return;
  const { id, past, future } = draft;
  useDraft.setState({ draft: { id, ...change.before, past: past.slice(0, -1), future: [...future, change] } });
}

export function redoChange(): void {
  const draft = currentDraft();
  const change = draft?.future.at(-1);
  if (draft === undefined || change === undefined) return;
  const { id, past, future } = draft;
  useDraft.setState({ draft: { id, ...change.after, past: [...past, change], future: future.slice(0, -1) } });
}

export function moveStep(from: number, to: number): void {
  const steps = currentDraft()?.lesson.steps ?? [];
  const step = steps[from];
  if (step === undefined || to < 0 || to >= steps.length || from === to) return;
  rearrange(steps.toSpliced(from, 1).toSpliced(to, 0, step), to);
}

/** The lesson as the text of a lesson file. */
export function textOf(lesson: Lesson): string {
  return printLesson(withShortRuns(withFreeIds(lesson), galleryPathOf));
}

function galleryPathOf(text: string): string | undefined {
  const protocol = /^[\w-]+/.exec(text)?.[0] ?? '';
  const run = loaded(protocol)?.gallery.find((one) => one.text === text);
  return run === undefined ? undefined : `${protocol}/${run.path}`;
}
