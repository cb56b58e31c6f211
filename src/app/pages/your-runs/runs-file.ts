/** Writes the "Export all" file of runs, lessons, maps, progress and drafts. Imports such a file, or a single item. */
import * as v from 'valibot';
import * as strings from '#strings/your-runs.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { VERSION } from '../../../core/scenario/json/json-schema.ts';
import { MAX_DURATION, MAX_TITLE_LENGTH } from '../../../core/scenario/limits.ts';
import { printCommented } from '../../../core/scenario/text/comments.ts';
import { kindOf } from '../../../interop/file-kind.ts';
import { refusalOf } from '../../../interop/foreign-formats.ts';
import { problemText } from '../../../store/in-english.ts';
import { readScenarioFile } from '../../../store/read-scenario-file.ts';
import { listedTitle } from '../../../story/title.ts';
import { printCourse } from '../../../teach/course/course.ts';
import { parseCourse } from '../../../teach/course/parse-course.ts';
import { parseLesson } from '../../../teach/lesson/parse-lesson.ts';
import { type Draft, draftSchema } from '../../base/browser/drafts.ts';
import { newId } from '../../base/browser/new-id.ts';
import { readRun } from '../../document/saving/run-text.ts';
import type { SavedRun } from '../../document/saving/runs-database.ts';
import type { SavedMap } from '../courses/own-maps.ts';
import { type AllProgress, allProgressSchema } from './all-progress.ts';

const FORMAT = 'lightcone-runs';
/** About the longest string that a browser can make, so every export can be imported. */
const MAX_FILE_BYTES = 512 * 1024 * 1024;

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const id = v.pipe(v.string(), v.regex(/^\w{1,40}$/));

const fileSchema = v.object({
  format: v.literal(FORMAT),
  version: v.literal(1),
  runs: v.array(
    v.object({
      id,
      title: v.pipe(v.string(), v.maxLength(MAX_TITLE_LENGTH)),
      text: v.string(),
      version: count,
      at: v.pipe(count, v.maxValue(MAX_DURATION)),
      edited: count,
      revision: count,
    }),
  ),
  maps: v.optional(v.array(v.object({ id, text: v.string() })), []),
  progress: v.optional(allProgressSchema),
  drafts: v.optional(v.array(draftSchema)),
});

export interface SavedWork {
  readonly runs: readonly SavedRun[];
  readonly maps: readonly SavedMap[];
  readonly progress?: AllProgress | undefined;
  readonly drafts?: readonly Draft[] | undefined;
}

export function runsFile({ runs, maps, progress, drafts }: SavedWork): string {
  return `${JSON.stringify({ format: FORMAT, version: 1, runs, maps, progress, drafts }, null, 1)}\n`;
}

/** Reads an export, or one scenario, lesson or map. `now`: ms since 1970. */
export async function readRunsFile(file: File, now: number): Promise<Result<SavedWork, string>> {
  if (file.size > MAX_FILE_BYTES) return fail(strings.isTooLargeToHold(file.name));
  const decoded = await readScenarioFile(file);
  if (!decoded.ok) return decoded;
  const text = decoded.value.text;
  const kind = kindOf(text);
  if (kind === 'runs') return readAll(file.name, text);
  if (kind === 'lesson') return readLessonFile(file.name, text, now);
  if (kind === 'course') return readCourseFile(file.name, text);
  if (kind === 'sequence') return fail(strings.isASequenceDiagram(file.name));
  if (kind === 'foreign') return fail(refusalOf(file.name, text));
  if (['history', 'log', 'plain-log', 'trace'].includes(kind)) return fail(strings.opensOnTheWorkbench(file.name));
  const read = await readRun({ text, version: VERSION });
  if (!read.ok) {
    if (kind === 'document' || kind === 'unknown') return fail(refusalOf(file.name, text));
    const [problem] = read.error.problems;
    return fail(
      problem === undefined
        ? strings.isNoScenario(file.name)
        : strings.isNoScenarioBecause(file.name, problemText(problem)),
    );
  }
  const { scenario, protocol } = read.value;
  const title = listedTitle(scenario, protocol);
  const run = { id: newId(), title, text: printCommented(scenario, protocol), version: VERSION, at: 0 };
  return ok({ runs: [{ ...run, edited: now, revision: 1 }], maps: [] });
}

function readLessonFile(name: string, text: string, now: number): Result<SavedWork, string> {
  const parsed = parseLesson(text);
  if (!parsed.ok) return fail(strings.hasAnError(name, parsed.error.slice(0, 1).map(problemText).join('')));
  const title = parsed.value.title.slice(0, MAX_TITLE_LENGTH);
  return ok({ runs: [{ id: newId(), title, text, version: VERSION, at: 0, edited: now, revision: 1 }], maps: [] });
}

function readCourseFile(name: string, text: string): Result<SavedWork, string> {
  const parsed = parseCourse(text);
  if (!parsed.ok) return fail(strings.hasAnError(name, parsed.error.slice(0, 1).map(problemText).join('')));
  return ok({ runs: [], maps: [{ id: newId(), text: printCourse(parsed.value) }] });
}

function readAll(name: string, text: string): Result<SavedWork, string> {
  try {
    const parsed = v.safeParse(fileSchema, JSON.parse(text));
    if (parsed.success) return ok(parsed.output);
    const [issue] = parsed.issues;
    return fail(strings.isDamagedAt(name, v.getDotPath(issue), issue.message));
  } catch (error) {
    return fail(strings.isDamaged(name, error instanceof Error ? error.message : String(error)));
  }
}
