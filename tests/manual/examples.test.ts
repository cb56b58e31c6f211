/**
 * The manual's examples run, and do what they say. The language after a fence decides the check, so a new page needs no
 * entry here. A scenario keeps all its claims, except for what its comments say:
 *
 *   # breaks: CLAIM        # reaches: SITUATION        # says: PART OF A VERDICT        # error: PART OF THE MESSAGE
 */
import { describe, expect, it } from 'vitest';
import { decodeLink } from '../../src/core/scenario/link/read-link.ts';
import { formatProblems } from '../../src/core/scenario/problems.ts';
import { parseScenario } from '../../src/core/scenario/text-or-json.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { expected } from '../../src/prose/example-kind.ts';
import { loadFor } from '../../src/protocols/load-for.ts';
import { loaded, protocolOf } from '../../src/protocols/loading.ts';
import type { RunSource } from '../../src/teach/lesson/lesson.ts';
import { parseLesson } from '../../src/teach/lesson/parse-lesson.ts';
import { runTextAt, sourceText } from '../../src/teach/lesson/step-run.ts';
import { isSolved, truthOf } from '../../src/teach/lesson/truth.ts';
import { answersTo } from '../support/answers.ts';
import { findText, runText } from '../support/gallery-run.ts';
import { examples, examplesIn } from './examples.ts';

function sure<Value>(result: { ok: true; value: Value } | { ok: false; error: unknown }): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

describe.each(examplesIn('scenario'))('the scenario in $place', ({ text, page }) => {
  const [error] = expected(text, 'error');

  it(error === undefined ? 'runs, and breaks only the claims that it names' : 'is refused as it says', async () => {
    await loadFor(text);
    const warnings: unknown[] = [];
    const parsed = parseScenario(text, loaded, (warning) => warnings.push(warning));
    if (error !== undefined) return expect(parsed.ok || formatProblems(parsed.error)).toContain(error);
    const scenario = sure(parsed);
    expect(warnings).toEqual([]);
    // These are runs of the gallery, and their comments were generated from their verdicts.
    if (page.startsWith('protocols/')) return;

    const { verdicts, matches, trace } = runToEnd(scenario, protocolOf(scenario) ?? expect.unreachable());
    expect(verdicts.filter(({ holds }) => holds === false).map(({ claim }) => claim)).toEqual(expected(text, 'breaks'));
    expect(matches.map(({ situation }) => situation)).toEqual(expect.arrayContaining([...expected(text, 'reaches')]));
    for (const part of expected(text, 'says'))
      expect(verdicts.map(({ message }) => message).join('\n')).toContain(part);
    const moot = Array.from({ length: trace.length }, (_, id) => id).filter((id) => trace.kind(id) === 'moot');
    expect(moot.map((id) => scenario.faults[trace.subject(id)])).toEqual([]);
  });
});

it.each(examplesIn('link'))('the link in $place opens without a repair', async ({ text }) => {
  await loadFor(text);
  expect(sure(decodeLink(text, loaded))).toEqual({ scenario: expect.anything(), view: expect.anything() });
});

it.each(examplesIn('json'))('the JSON in $place parses', ({ text }) => {
  expect(() => JSON.parse(text)).not.toThrow();
});

it.each(examplesIn('lesson'))('the lesson in $place has answers to its questions and tasks', ({ text }) => {
  const lesson = sure(parseLesson(text, (warning) => expect.unreachable(warning.message)));
  for (const [index, { question, task }] of lesson.steps.entries()) {
    const scenario = sure(runTextAt(lesson, index, findText));
    const run = runText(scenario);
    if (question !== undefined) expect(answersTo(question, run)).toContain(truthOf(question, run));
    if (task === undefined) continue;
    const solves = (source: RunSource) =>
      isSolved(task, runText(sure(sourceText(source, scenario, findText))), run.scenario);
    if (task.solution !== undefined) expect(solves(task.solution)).toBe(true);
    if (task.nonSolution !== undefined) expect(solves(task.nonSolution)).toBe(false);
  }
});

it('every block is in a language that a test runs, or is input or configuration', () => {
  const tested = ['scenario', 'link', 'json', 'lesson', 'sh', 'js'];
  const others = ['edn', 'yaml', 'dockerfile', 'nginx', 'text'];
  expect(new Set(examples.map(({ language }) => language))).toEqual(new Set([...tested, ...others]));
});
