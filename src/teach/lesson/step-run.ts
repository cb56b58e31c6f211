/** The run that a step shows: its own, an edit of the one before, or that one as it is. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { editText } from '../../core/scenario/text/edit-text.ts';
import type { Lesson, RunSource } from './lesson.ts';

/** The text of a run of the gallery, by its path `raft/start-up`. */
export type GalleryText = (path: string) => string | undefined;

/** The step whose run is shown at `step`. */
export function originOf({ steps }: Pick<Lesson, 'steps'>, step: number): number {
  return steps.slice(0, step + 1).findLastIndex(({ run }) => run !== undefined);
}

/** The scenario text that is shown at `step`, from 0. */
export function runTextAt(lesson: Pick<Lesson, 'steps'>, step: number, gallery: GalleryText): Result<string, string> {
  let text: Result<string, string> = fail('the first step names no run');
  for (const { run } of lesson.steps.slice(0, step + 1)) {
    if (run !== undefined) text = sourceText(run, text.ok ? text.value : '', gallery);
    if (!text.ok) return text;
  }
  return text;
}

/** `before`: the text that an edit begins with. */
export function sourceText(source: RunSource, before: string, gallery: GalleryText): Result<string, string> {
  if (source.kind === 'text') return ok(source.text);
  if (source.kind === 'edit') return editText(before, source.lines);
  const text = gallery(source.path);
  return text === undefined ? fail(`there is no run called ${source.path} in the gallery`) : ok(text);
}
