/** The runner of `npm test` is quiet, but hides no failure. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readShard } from '../../scripts/test-runner.mjs';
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

it('names a failing unit test while the others still run', { timeout: 60_000 }, async () => {
  const root = mkdtempSync(join(tmpdir(), 'lightcone-runner-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [config, named] = [join(root, 'vitest.config.mjs'), join(root, 'named')];
  writeFileSync(config, `export default ${JSON.stringify({ root, test: { globals: true, testTimeout: 50_000 } })}`);
  writeFileSync(
    join(root, 'two.test.mjs'),
    `import { existsSync } from 'node:fs';
    it('breaks', () => { throw new Error('a reason'); });
    // Vitest can hold a result back until it has something else to report, such as a retry.
    it('waits', { retry: 80 }, () => vi.waitUntil(() => existsSync(${JSON.stringify(named)}), 500));`,
  );
  const script = `import { finish, phase, vitest } from './scripts/test-runner.mjs';
    finish(await phase(vitest('stand-in', ${JSON.stringify(config)})), []);`;
  const env = { ...process.env, PATH: resolve('node_modules/.bin') + delimiter + process.env.PATH };
  const runner = spawn('node', ['--input-type=module', '-e', script], { env });
  let output = '';
  runner.stdout.on('data', (text) => {
    output += text;
    if (output.includes('failing two.test.mjs > breaks: a reason')) writeFileSync(named, '');
  });
  await once(runner, 'close');
  expect(output.trim().split('\n').at(-1)).toBe('1 passed, 1 failed');
});

it('gives each undivided part to one shard, and refuses a shard that does not exist', () => {
  expect([undefined, '1/3', '2/3', '3/3'].map((text) => readShard(text))).toEqual([
    { args: [], isFirst: true, isLast: true },
    { args: ['--shard=1/3'], isFirst: true, isLast: false },
    { args: ['--shard=2/3'], isFirst: false, isLast: false },
    { args: ['--shard=3/3'], isFirst: false, isLast: true },
  ]);
  for (const text of ['4/3', '2'])
    expect(runProgram('node', ['scripts/test.mjs', '--ci', `--shard=${text}`])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining(`such as 2/4, and not "${text}"`),
    });
});
