/**
 * A lesson while it is written: each step has its whole scenario, so that steps can be moved, doubled and deleted.
 * In the file a step says only what is new.
 */
import { diffLines } from '../../core/base/line-diff.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { editText } from '../../core/scenario/text/edit-text.ts';
import type { Lesson, LessonStep, RunSource, Task } from './lesson.ts';
import { type GalleryText, runTextAt, sourceText } from './step-run.ts';

/** An edit longer than this is harder to read than the scenario. */
const MAX_EDIT = 6;
/** Comparing takes time by the product of both lengths. */
const MAX_COMPARED = 400;

export function withWholeRuns(lesson: Lesson, gallery: GalleryText): Result<Lesson, string> {
  const steps: LessonStep[] = [];
  for (const [index, step] of lesson.steps.entries()) {
    const text = runTextAt(lesson, index, gallery);
    if (!text.ok) return fail(`step ${index + 1}: ${text.error}`);
    const whole = (source: RunSource): RunSource => {
      const read = sourceText(source, text.value, gallery);
      return read.ok ? { kind: 'text', text: read.value } : source;
    };
    steps.push({ ...withOtherRuns(step, whole), run: { kind: 'text', text: text.value } });
  }
  return ok({ ...lesson, steps });
}

/** `pathOf`: the run of the gallery that has this text. */
export function withShortRuns(lesson: Lesson, pathOf: (text: string) => string | undefined): Lesson {
  let before: string | undefined;
  const steps = lesson.steps.map((step) => {
    const { run, ...rest } = step;
    if (run?.kind !== 'text') return step;
    const own = before === run.text ? undefined : shortened(run.text, before, pathOf);
    before = run.text;
    const short = withOtherRuns(rest, (source) =>
      source.kind === 'text' ? shortened(source.text, run.text, pathOf) : source,
    );
    return own === undefined ? short : { ...short, run: own };
  });
  return { ...lesson, steps };
}

/** Changes the runs of a step beside its own: those of its choices and of its task. */
function withOtherRuns(step: LessonStep, change: (source: RunSource) => RunSource): LessonStep {
  const { question } = step;
  if (question === undefined || 'pick' in question) return withTask(step, change);
  const choices = question.choices.map((one) => (one.run === undefined ? one : { ...one, run: change(one.run) }));
  return withTask({ ...step, question: { ...question, choices } }, change);
}

function withTask(step: LessonStep, change: (source: RunSource) => RunSource): LessonStep {
  if (step.task === undefined) return step;
  const { solution, nonSolution, ...rest } = step.task;
  const task: Task = {
    ...rest,
    ...(solution === undefined ? {} : { solution: change(solution) }),
    ...(nonSolution === undefined ? {} : { nonSolution: change(nonSolution) }),
  };
  return { ...step, task };
}

function shortened(text: string, before: string | undefined, pathOf: (text: string) => string | undefined): RunSource {
  const path = pathOf(text);
  if (path !== undefined) return { kind: 'gallery', path };
  const lines = before === undefined ? undefined : editBetween(before, text);
  return lines === undefined ? { kind: 'text', text } : { kind: 'edit', lines };
}

/** undefined: there is no short one. */
function editBetween(before: string, after: string): readonly string[] | undefined {
  const [left, right] = [before.split('\n'), after.split('\n')];
  if (left.length > MAX_COMPARED || right.length > MAX_COMPARED) return undefined;
  const lines = diffLines(left, right)
    .filter((row) => row.left !== row.right)
    .flatMap((row) => [
      ...(row.left === undefined ? [] : [`- ${row.left}`]),
      ...(row.right === undefined ? [] : [`+ ${row.right}`]),
    ]);
  if (lines.length === 0 || lines.length > MAX_EDIT || lines.length >= right.length) return undefined;
  const edited = editText(before, lines);
  return edited.ok && edited.value === after ? lines : undefined;
}
