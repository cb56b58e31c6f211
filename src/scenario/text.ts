/** From text to a scenario: lines become the JSON form, which is checked as any other. */
import { atOnce } from '../base/at-once.ts';
import { fail, ok, type Problem, type Result } from '../base/result.ts';
import type { Catalog, ProtocolDefinition } from '../sim/protocol.ts';
import type { Scenario } from '../sim/scenario.ts';
import { splitCode } from './code.ts';
import { createDraft, type Draft, locate, put } from './draft.ts';
import { parseJson } from './from-json.ts';
import { MAX_JSON_BYTES, MAX_PROBLEMS } from './limits.ts';
import { HEADER_HINT, readHeader, readLine } from './read-line.ts';
import { isLongerThan } from './utf8.ts';
import { splitWords } from './words.ts';

/** A scenario as people write it; problems come with their lines. */
export function parseText(text: string, catalog: Catalog): Result<Scenario> {
  return atOnce(readingText(text, catalog));
}

/** Lines read between two steps: few enough for one frame on a slow machine. */
const LINES_A_STEP = 100;

/** Reading in steps, for who must not be held up by 2,000 lines: `next` until it is done. */
export type Reading = Generator<undefined, Result<Scenario>>;

export function* readingText(text: string, catalog: Catalog): Reading {
  if (isLongerThan(text, MAX_JSON_BYTES)) return fail([tooLong()]);
  const { settings, code, line: codeLine } = splitCode(text);
  const lines = significantLines(settings);
  const header = lines[0];
  if (header === undefined) return fail([{ path: '', line: 1, message: `there is no scenario here: ${HEADER_HINT}` }]);
  const draft = createDraft();
  if (code !== undefined) put(draft, ['code'], code, codeLine);
  const wrong = yield* readingLines(lines, draft, catalog, code);
  // Without a header nothing else could be understood.
  if (draft.json.protocol === undefined) return fail(wrong);
  yield;
  const parsed = parseJson(draft.json, catalog);
  if (parsed.ok && wrong.length === 0) return ok(codeBegins(parsed.value, codeLine));
  const located = parsed.ok ? [] : parsed.error.map((problem) => locate(problem, draft.lines, header.number));
  const all = [...wrong, ...located].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  return fail(all.slice(0, MAX_PROBLEMS));
}

/** In this text, which may have comments and blank lines that the scenario's own text has not. */
function codeBegins(scenario: Scenario, line: number): Scenario {
  return scenario.code === undefined ? scenario : { ...scenario, code: { ...scenario.code, line } };
}

interface Line {
  readonly number: number;
  readonly text: string;
}

export function tooLong(): Problem {
  return { path: '', message: `the scenario is longer than ${MAX_JSON_BYTES / 1024} KiB` };
}

/** Lines that say something: neither blank nor a comment. */
function significantLines(text: string): readonly Line[] {
  const lines = text.split(/\r\n|\n|\r/).map((line, index) => ({ number: index + 1, text: line.trim() }));
  return lines.filter((line) => line.text !== '' && !line.text.startsWith('#'));
}

/** What the lines say into the draft; the problems of those that say nothing understandable. */
function* readingLines(
  lines: readonly Line[],
  draft: Draft,
  catalog: Catalog,
  code: string | undefined,
): Generator<undefined, readonly Problem[]> {
  const problems: Problem[] = [];
  let protocol: ProtocolDefinition | undefined;
  for (const [index, line] of lines.entries()) {
    if (index % LINES_A_STEP === LINES_A_STEP - 1) yield;
    if (problems.length >= MAX_PROBLEMS || (index > 0 && draft.json.protocol === undefined)) break;
    const words = splitWords(line.text);
    const wrong = !words.ok
      ? words.error
      : index === 0
        ? readHeader(words.value, draft, line.number)
        : readLine(words.value, draft, line.number, protocol);
    if (wrong !== undefined) problems.push({ path: '', line: line.number, message: wrong });
    if (index === 0) protocol = catalog(String(draft.json.protocol), code);
  }
  return problems;
}
