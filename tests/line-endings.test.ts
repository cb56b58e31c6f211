/** Git for Windows checks text out with CRLF unless told otherwise, and editors there save it so. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { StrictFields } from '../src/core/base/fields.ts';
import { linesOf } from '../src/core/base/lines.ts';
import { readRuns } from '../src/core/sim/define/runs.ts';
import { parseTopic } from '../src/protocols/topic-file.ts';
import { parseCourse } from '../src/teach/course/parse-course.ts';
import { parseIdea } from '../src/teach/idea/idea.ts';
import { parseFailure } from '../src/teach/lesson/failure.ts';
import { parseLesson } from '../src/teach/lesson/parse-lesson.ts';

const ROOT = join(import.meta.dirname, '..');
const sources = readdirSync(join(ROOT, 'src'), { recursive: true, encoding: 'utf8' });

it.each<[string, RegExp, (text: string) => unknown]>([
  ['lessons', /^protocols.*\.lesson$/, (text) => parseLesson(text).value],
  ['course maps', /\.course$/, (text) => parseCourse(text).value],
  ['topics', /\.topic$/, (text) => parseTopic(text).value],
  ['big ideas', /\.idea$/, (text) => parseIdea(text).value],
  ['famous failures', /\.failure$/, (text) => parseFailure(text).value],
  ['synonyms', /synonyms\.txt$/, (text) => new StrictFields(text)],
  ['gallery runs', /\bruns\b.*\.scenario$/, (text) => readRuns({ 'run.scenario': text })],
])('our %s read the same with CRLF', (_, pattern, read) => {
  const files = sources.filter((file) => pattern.test(file));
  expect(files).not.toEqual([]);
  for (const file of files) {
    const lines = linesOf(readFileSync(join(ROOT, 'src', file), 'utf8'));
    const expected = read(lines.join('\n'));
    expect(expected, file).toBeDefined();
    expect(read(lines.join('\r\n')), file).toEqual(expected);
  }
});

it.for([
  'src/app/document/catalog/templates/echo.scenario',
  '.ci/run',
  'tests/released/files/class.csv',
  'tests/released/files/votes.lesson',
  'tests/analysis/programs/version-1.tape',
])('with core.autocrlf, git checks out and stores %s unchanged', (file, { skip }) => {
  if (!existsSync(join(ROOT, '.git'))) skip('not a git repository');
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd: ROOT, encoding: 'latin1' });
  expect(git('cat-file', '--filters', `:${file}`)).toBe(git('cat-file', 'blob', `:${file}`));
  expect(git('hash-object', file)).toBe(git('hash-object', '--no-filters', file));
});
