/** A lesson as people type it, rewritten line by line in the file's own spelling (docs/lessons.md). */
import type { Problem } from '../../core/base/result.ts';
import { closest, quote } from '../../core/base/sentences.ts';
import { repairQuery } from '../../core/scenario/query/query-words.ts';
import { readCondition } from '../../core/scenario/query/read-query.ts';
import { isRule, unwrap } from '../../core/scenario/repair/unwrap.ts';
import { FIELD, KEYS, type Key, type Part, STEP_SEPARATOR } from './read-lines.ts';
import { hasLookValue, type LooseField, looseField, repairFieldValue } from './repair-field.ts';

const CHOICE = /^\s*(?:[-*+•◦▪·–—]|\(?(?:\d{1,2}|[A-Za-z])[.)])\s+(.*)$/s;
const RIGHT = /^\s*(?:[-*•◦]\s+(?=right when\b))?\(?(?:right|correct)\)?(?:\.?\s*$|(\s+when\b)(.*))/is;
const OF_QUESTION: readonly Key[] = ['press', 'answer', 'reason'];
const OF_TASK: readonly Key[] = ['may change', 'solved when', 'solution', 'no solution'];
const WITH_BLOCK: readonly Key[] = ['run', 'question', 'solution', 'no solution', 'recap'];

/**
 * For a lesson that is valid as it stands, where `Until: 3.2s` was read as a sentence. Only a line that cannot be
 * meant as one becomes a field.
 */
export function withEvidentFields(lines: readonly string[]): readonly string[] {
  return withProcessNames(stepsOf(lines).flatMap((step) => repairStep(step, false)));
}

/** For a lesson that is not valid as it stands. */
export function repairLesson(written: readonly string[]): readonly string[] {
  const { lines } = unwrap(written);
  const indent = /^\s*/.exec(lines.find((line) => line.trim() !== '') ?? '')?.[0] ?? '';
  const flush = lines.map((line) =>
    (line.startsWith(indent) ? line.slice(indent.length) : line).replace(/^\p{Cf}+/u, ''),
  );
  // An indented rule parts a step's scenario from its code.
  const separated = flush.map((line) => (/^[^\s\\]/.test(line) && isRule(line) ? STEP_SEPARATOR : line));
  return withProcessNames(stepsOf(separated).flatMap((step) => repairStep(step, true)));
}

/** The lines of the head, then those of each step with its separator. */
function stepsOf(lines: readonly string[]): readonly (readonly string[])[] {
  const separators = lines.flatMap((line, index) => (line.trimEnd() === STEP_SEPARATOR ? [index] : []));
  return [0, ...separators].map((separator, index) => lines.slice(separator, separators[index]));
}

function repairStep(lines: readonly string[], eager: boolean): readonly string[] {
  const loose = lines.map(looseField);
  const taken = new Set(loose.flatMap((field, index) => (field && FIELD.test(lines[index] ?? '') ? [field.key] : [])));
  const lastOf = (key: Key) => loose.findLastIndex((field) => field?.key === key);
  const last = { question: lastOf('question'), task: lastOf('task') };
  const isAsked = lastOf('press') > last.question || lines.slice(last.question).some((line) => RIGHT.test(line));
  const isSet = lastOf('solved when') >= 0;
  const isHead = lines[0]?.trimEnd() !== STEP_SEPARATOR;
  /** The latest field, as long as only its own lines have followed. */
  let open: Key | undefined;
  /** Neither text nor a gap has come yet. */
  let isTop = true;
  /** The indent of a choice's `run:`, as long as only its own lines have followed. */
  let runDepth: number | undefined;
  const isMeant = (field: LooseField, index: number): boolean => {
    const { key } = field;
    if (isHead || taken.has(key)) return isHead;
    if (key === 'question' || key === 'task') return index === last[key] && (key === 'task' ? isSet : isAsked);
    if (OF_QUESTION.includes(key)) return taken.has('question') && index > last.question;
    if (key === 'recap') return field.value === '';
    if (OF_TASK.includes(key)) return taken.has('task') && index > last.task;
    return (eager || isTop) && hasLookValue(field);
  };
  return lines.map((line, index) => {
    if (runDepth !== undefined && (line.trim() === '' || line.search(/\S/) > runDepth)) return line;
    runDepth = open === 'question' && /^\s+run ?:\s*$/i.test(line) ? line.search(/\S/) : undefined;
    const field = loose[index];
    const isExact = FIELD.test(line);
    if (field !== undefined && (isExact || isMeant(field, index))) {
      taken.add(field.key);
      open = field.key;
      const keeps = isExact && !eager && field.key !== 'view' && field.key !== 'highlight';
      return keeps ? line : `${field.key}: ${repairFieldValue(field)}`;
    }
    if (line.trim() === '') isTop &&= open === undefined;
    else if (open === 'question' && (RIGHT.test(line) || CHOICE.test(line))) return repairChoice(line);
    else if (/^\s/.test(line)) return line.replace(/^(\s+)[–—−] (?=@|[a-z]+ )/, open === undefined ? '$&' : '$1- ');
    else if (index > 0) [open, isTop] = [undefined, false];
    return line;
  });
}

function repairChoice(line: string): string {
  const [right, when, query = ''] = RIGHT.exec(line) ?? [];
  if (right === undefined) return `- ${CHOICE.exec(line)?.[1]}`;
  return when === undefined ? '  right' : `  right when ${repairQuery(query.trim(), readCondition)}`;
}

/** `s4` is `S4`, unless a scenario of the lesson names its own processes. */
function withProcessNames(lines: readonly string[]): readonly string[] {
  if (lines.some((line) => /\bprocesses=[A-Za-z]/.test(line))) return lines;
  return lines.map((line) =>
    /^(?:highlight:|show:|answer: \w+(?:-\w+)?$)/.test(line)
      ? line.replace(/\b[cs]\d+\b/g, (id) => id.toUpperCase())
      : line,
  );
}

/** What a valid lesson says that its writer may not have meant. */
export function warningsInLesson(lines: readonly string[], parts: readonly Part[]): readonly Problem[] {
  const asText = lines.flatMap((line, index) => {
    const message = FIELD.test(line) ? undefined : sayAsText(line, lines[index - 1] ?? '');
    return message === undefined ? [] : [{ path: '', line: index + 1, message }];
  });
  const ignored = parts
    .flatMap(({ fields }) => fields)
    .filter(({ key, block }) => !WITH_BLOCK.includes(key) && block.some((line) => line.trim() !== ''))
    .map(({ key, line }) => ({ path: '', line, message: `the indented lines below "${key}:" are ignored` }));
  return [...asText, ...ignored];
}

function sayAsText(line: string, above: string): string | undefined {
  if (/^[^\s\\]/.test(line) && isRule(line) && line.trimEnd() !== STEP_SEPARATOR)
    return `${quote(line)} is read as text: a step begins with a line ${STEP_SEPARATOR}`;
  const field = looseField(line);
  const name = /^([A-Za-z ]{2,16}):/.exec(line)?.[1];
  const isAmongFields = FIELD.test(above) || above === STEP_SEPARATOR;
  const meant = field && hasLookValue(field) ? field.key : name && isAmongFields ? closest(name, KEYS) : undefined;
  return meant && `${quote(line)} is read as text: the field is written "${meant}:"`;
}
