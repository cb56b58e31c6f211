/** From the text of a file to a lesson; what is wrong comes as sentences with their lines. */

import { isSame } from '../../core/base/is-same.ts';
import { linesOf } from '../../core/base/lines.ts';
import { fail, ok, okUnless, type Problem, type Result } from '../../core/base/result.ts';
import { quote, unknownWord } from '../../core/base/sentences.ts';
import { isLongerThan } from '../../core/base/utf8.ts';
import { MAX_PROBLEMS } from '../../core/scenario/limits.ts';
import { readEvent } from '../../core/scenario/query/read-events.ts';
import { readCondition } from '../../core/scenario/query/read-query.ts';
import { isRule } from '../../core/scenario/repair/unwrap.ts';
import type { Warn } from '../../core/scenario/text/exact-text.ts';
import { readDuration } from '../../core/scenario/units.ts';
import { keyOfStep } from './ids.ts';
import { LESSON_VERSION, LEVELS, type Lesson, type LessonStep, type Look, PARTS, type Task } from './lesson.ts';
import { MAX_LESSON_BYTES, MAX_STEPS, MAX_TEXT_LENGTH, SPEEDS } from './limits.ts';
import { fieldOf, given, Page } from './page.ts';
import { KEYS_OF_VERSION_2, type Key, normalText, type Part, partsOf } from './read-lines.ts';
import { readQuestion } from './read-question.ts';
import { readSource } from './read-source.ts';
import { looseField } from './repair-field.ts';
import { repairLesson, warningsInLesson, withEvidentFields } from './repair-lesson.ts';
import { withStepIds } from './step-ids.ts';

const HEAD: readonly Key[] = ['lesson', 'source', 'level'];
const VERSION_LINE = /^[\s>]*version ?:(.*)$/is;
/** Only in the head: in a step such a line is text. */
const STEP_IDS_LINE = /^[\s>]*step[ _-]ids ?:(.*)$/is;

export function parseLesson(text: string, warn?: Warn): Result<Lesson> {
  const { lesson, problems } = readLesson(text, warn);
  return okUnless(problems, lesson);
}

interface LessonReading {
  /** All that could be understood: the editor goes on with half a question as well. */
  readonly lesson: Lesson;
  readonly problems: readonly Problem[];
}

export function readLesson(text: string, warn?: Warn): LessonReading {
  if (isLongerThan(text, MAX_LESSON_BYTES))
    return nothing({ path: '', message: `the lesson is longer than ${MAX_LESSON_BYTES / 1024} KiB` });
  const lines = linesOf(text.replace(/^\uFEFF/, ''));
  const at = lines.findIndex((line) => isRule(line) || STEP_IDS_LINE.test(line));
  const ids = STEP_IDS_LINE.exec(lines[at] ?? '')?.[1];
  if (ids === undefined) return readRepairing(lines, warn);
  const { lesson, problems } = readRepairing(lines.with(at, ''), warn);
  const named = withStepIds(lesson, ids);
  if (named.ok) return { lesson: named.value, problems };
  return { lesson, problems: [...problems, { path: '', line: at + 1, message: named.error }] };
}

function readRepairing(all: readonly string[], warn?: Warn): LessonReading {
  const { lines, problem, warnings = [] } = withoutVersion(all);
  const written = readLines(lines);
  if (problem !== undefined) return { ...written, problems: [problem] };
  const isValid = written.problems.length === 0;
  const others = isValid ? withEvidentFields(lines) : repairLesson(lines);
  const repaired = isSame(others, lines) ? written : readLines(others);
  const isBetter =
    repaired.problems.length < Math.max(written.problems.length, 1) ||
    (written.lesson.steps.length === 0 && repaired.lesson.steps.length > 0);
  const [reading, read] = isBetter ? [repaired, others] : [written, lines];
  if (warn !== undefined && reading.problems.length === 0)
    for (const warning of [...warnings, ...warningsInLesson(read, partsOf(read))].slice(0, MAX_PROBLEMS)) warn(warning);
  return reading;
}

interface Versioned {
  readonly lines: readonly string[];
  readonly problem?: Problem;
  readonly warnings?: readonly Problem[];
}

/** The version is a line of the head, read before all else: a newer file may have other fields. */
function withoutVersion(lines: readonly string[]): Versioned {
  const at = lines.findIndex((line) => isRule(line) || VERSION_LINE.test(line));
  const version = VERSION_LINE.exec(lines[at] ?? '')?.[1]?.trim();
  if (version === undefined) return asVersion1(lines);
  if (version === '1') return asVersion1(lines.with(at, ''));
  if (version === String(LESSON_VERSION)) return { lines: lines.with(at, '') };
  const message =
    /^\d{1,6}$/.test(version) && Number(version) > LESSON_VERSION
      ? `this lesson was made by a newer Lightcone (version ${version}); this one reads up to version ${LESSON_VERSION}`
      : `${quote(version)} is no version of lesson files: write "version: ${LESSON_VERSION}"`;
  return { lines: lines.with(at, ''), problem: { path: '', line: at + 1, message } };
}

/** Lines that only later versions read as fields stay text. */
function asVersion1(lines: readonly string[]): Versioned {
  const isLater = (line: string) => KEYS_OF_VERSION_2.some((key) => key === looseField(line)?.key);
  const warnings = lines.flatMap((line, index) => {
    const message = `${quote(line)} is read as text: as a field it needs "version: 2" in the head`;
    return isLater(line) && /^[a-z]/.test(line) ? [{ path: '', line: index + 1, message }] : [];
  });
  return { lines: lines.map((line) => (isLater(line) ? `\\${line}` : line)), warnings };
}

function readLines(lines: readonly string[]): LessonReading {
  const [head, ...parts] = partsOf(lines);
  if (head === undefined || lines.find((line) => line.trim() !== '')?.startsWith('lesson:') !== true)
    return nothing({ path: '', line: 1, message: 'this is no lesson: its first line is "lesson:" and a title' });
  const page = new Page();
  page.check(head, HEAD);
  if (head.text !== '') page.wrong(head.line, 'before the first step, which begins with ---, there is no text');
  if (page.value(head, 'lesson') === undefined) page.wrong(head.line, 'the title is missing: "lesson:" and a title');
  const level = page.value(head, 'level') ?? LEVELS[0];
  const found = LEVELS.find((one) => one === level);
  if (found === undefined) page.wrongAt(head, 'level', unknownWord(level, 'no level', LEVELS));
  if (parts.length === 0) page.wrong(head.line, 'there is no step: a line --- begins one');
  if (parts.length > MAX_STEPS) page.wrong(head.line, `a lesson has at most ${MAX_STEPS} steps`);
  const steps = parts.slice(0, MAX_STEPS).map((part, index) => readStep(page, part, index === 0));
  const title = page.value(head, 'lesson') ?? '';
  const recap = readRecap(page, parts);
  checkIds(page, steps, parts);
  const lesson = { title, source: page.value(head, 'source') ?? '', level: found ?? LEVELS[0], steps };
  return { lesson: recap === '' ? lesson : { ...lesson, recap }, problems: page.problems.slice(0, MAX_PROBLEMS) };
}

function readRecap(page: Page, parts: readonly Part[]): string {
  for (const part of parts.slice(0, -1))
    if (fieldOf(part, 'recap')) page.wrongAt(part, 'recap', '"recap:" belongs to the last step');
  const field = parts.at(-1)?.fields.find(({ key }) => key === 'recap');
  if (field === undefined) return '';
  const recap = normalText([field.value, ...field.block].join('\n'));
  if (recap.length > MAX_TEXT_LENGTH) page.wrong(field.line, `a recap has at most ${MAX_TEXT_LENGTH} characters`);
  return recap;
}

/** A question and a task may share an id: they are saved apart. */
function checkIds(page: Page, steps: readonly LessonStep[], parts: readonly Part[]): void {
  for (const kind of ['question', 'task'] as const) {
    const seen = new Set<number>();
    for (const [index, part] of parts.entries()) {
      if (steps[index]?.[kind] === undefined) continue;
      const id = keyOfStep({ steps }, index) + 1;
      if (seen.has(id))
        page.wrongAt(part, 'id', `two ${kind}s have the id ${id}: without "id:", it is the step's number`);
      seen.add(id);
    }
  }
}

function readId(text: string): Result<number, string> {
  const isId = /^[1-9]\d*$/.test(text) && Number(text) <= MAX_STEPS;
  return isId ? ok(Number(text)) : fail(`${quote(text)} is no id of a step: a number from 1 to ${MAX_STEPS}`);
}

function nothing(problem: Problem): LessonReading {
  return { lesson: { title: '', source: '', level: LEVELS[0], steps: [] }, problems: [problem] };
}

function readStep(page: Page, part: Part, isFirst: boolean): LessonStep {
  page.check(part, ALL_BUT_HEAD);
  const run = readSource(page, part, 'run');
  if (isFirst && (run === undefined || run.kind === 'edit'))
    page.wrong(part.line, 'the first step names its run, such as "run: raft/start-up"');
  const question = readQuestion(page, part);
  const task = readTask(page, part);
  const id = page.read(part, 'id', readId);
  return {
    ...given({ id }),
    text: part.text,
    ...given({ run }),
    look: readLook(page, part),
    ...given({ question, task }),
  };
}

const ALL_BUT_HEAD: readonly Key[] = [
  ...(['run', 'at', 'until', 'speed', 'view', 'highlight', 'select', 'question', 'press', 'answer', 'reason'] as const),
  ...(['task', 'may change', 'solved when', 'solution', 'no solution'] as const),
  ...KEYS_OF_VERSION_2,
];

function readLook(page: Page, part: Part): Look {
  const at = page.read(part, 'at', readDuration);
  const until = page.read(part, 'until', readDuration);
  const speed = page.read(part, 'speed', readSpeed);
  const askAt = page.read(part, 'ask at', readDuration);
  const show = page.value(part, 'show')?.split(/[\s,]+/);
  const highlight = page.value(part, 'highlight')?.split(/[\s,]+/);
  const views = page.value(part, 'view')?.split(/[\s,]+/);
  const event = page.value(part, 'select');
  page.read(part, 'select', readEvent);
  if ((at ?? 0) > (until ?? Number.POSITIVE_INFINITY))
    page.wrongAt(part, 'until', 'the run cannot play back: "until" is before "at"');
  if (askAt !== undefined && (askAt < (at ?? 0) || askAt > (until ?? askAt)))
    page.wrongAt(part, 'ask at', '"ask at" lies between "at" and "until"');
  return given({ at, askAt, until, speed, views, show, highlight, event });
}

/** `0.1` or `1/10`. */
function readSpeed(text: string): Result<number, string> {
  const [, whole, part] = /^(\d+(?:\.\d+)?)(?:\/([1-9]\d*))?×?$/.exec(text) ?? [];
  const speed = Number(whole) / Number(part ?? 1);
  if (speed >= SPEEDS.min && speed <= SPEEDS.max) return ok(speed);
  return fail(`${quote(text)} is no speed from ${SPEEDS.min} to ${SPEEDS.max}, such as 0.1 or 1/10`);
}

function readTask(page: Page, part: Part): Task | undefined {
  const goal = page.value(part, 'task') ?? '';
  if (!fieldOf(part, 'task')) {
    for (const key of ['task', 'may change', 'solved when', 'solution', 'no solution'] as const)
      if (fieldOf(part, key)) page.wrongAt(part, key, 'a task begins with "task:" and what is to be done');
    return undefined;
  }
  if (goal === '') page.wrongAt(part, 'task', 'the task does not say what to do');
  const solved = page.value(part, 'solved when') ?? '';
  if (solved === '') page.wrongAt(part, 'task', 'a task needs "solved when:", such as: claim linearizable broken');
  page.read(part, 'solved when', readCondition);
  const may = page.value(part, 'may change')?.split(/[\s,]+/);
  const parts = (may ?? []).flatMap((one) => PARTS.find((part) => part === one) ?? []);
  for (const one of may ?? [])
    if (!parts.some((known) => known === one))
      page.wrongAt(part, 'may change', unknownWord(one, 'no part of a scenario', PARTS));
  const solution = readSource(page, part, 'solution');
  const nonSolution = readSource(page, part, 'no solution');
  return { goal, ...given({ may: may && parts }), solved, ...given({ solution, nonSolution }) };
}
