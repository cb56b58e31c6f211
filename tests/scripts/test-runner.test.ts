/** The runner of `npm test` is quiet, but hides no failure. */
import { expect, it } from 'vitest';
import { runProgram } from '../support/run-program.ts';

/** Runs a stand-in for Playwright, which prints a word, writes `stats` as its report and ends with `end`. */
function summaryOf(stats: object | undefined, end = '') {
  const report = `fs.writeFileSync(process.env.PLAYWRIGHT_JSON_OUTPUT_NAME, '${JSON.stringify({ stats })}')`;
  const argv = ['node', '-e', `console.log('details'); ${stats ? report : ''}; ${end}`];
  const script = `import { finish, phase, playwright } from './scripts/test-runner.mjs';
    finish(await phase({ ...playwright('stand-in'), argv: ${JSON.stringify(argv)} }), []);`;
  const { status, stdout } = runProgram('node', ['--input-type=module', '-e', script]);
  return [status, stdout.includes('details'), stdout.trim().split('\n').at(-1)];
}

const PASSED = { expected: 3, unexpected: 0, flaky: 0 };

it('prints the output of a part only if a test failed, if only at the first try', () => {
  expect(summaryOf(PASSED)).toEqual([0, false, '3 passed, 0 failed']);
  expect(summaryOf({ ...PASSED, unexpected: 2 }, 'process.exit(1)')).toEqual([1, true, '3 passed, 2 failed']);
  expect(summaryOf({ ...PASSED, flaky: 1 })).toEqual([0, true, '3 passed, 0 failed, 1 passed at the second try']);
});

it('fails if a part is killed, or leaves no new report', () => {
  expect(summaryOf(PASSED, 'process.kill(process.pid)')).toEqual([1, true, '3 passed, 1 failed']);
  expect(summaryOf(undefined)).toEqual([1, true, '0 passed, 1 failed']);
});
