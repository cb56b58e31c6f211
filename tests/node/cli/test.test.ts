/** `lightcone test` as a process. No test here waits for a fixed time. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readTape } from '../../../src/analysis/programs/tape-file.ts';
import { ANSWER_ALL, script, survivors, temporaryFolder } from '../../analysis/programs/scripts.ts';
import { COMMAND, lightcone } from './lightcone.ts';

const ECHO = ['test', '-w', 'echo', '--node-count=1', '--rate=100', '--time-limit=0.1'];
const linesOf = (text: string) =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));

function start(args: readonly string[]) {
  const child = spawn(process.execPath, [COMMAND, ...ECHO, ...args]);
  onTestFinished(() => void child.kill());
  return child;
}

describe('lightcone test', { timeout: 120_000 }, () => {
  it('prints one line of JSON for each seed', () => {
    const { status, stdout, stderr } = lightcone([
      ...ECHO,
      '--bin=tests/analysis/programs/js/echo.mjs',
      '--seed=7',
      '--seeds=2',
    ]);
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
    expect(linesOf(stdout)).toMatchObject(
      [7, 8].map((seed) => ({ seed, verdict: 'holds', repeatable: false, messagesPerOperation: 0 })),
    );
    expect(stdout).not.toContain('"hash"');
  });

  it('stops at the first violation, and gives its operations', () => {
    const { status, stdout } = lightcone([...ECHO, '--bin', script(ANSWER_ALL), '--seeds=5']);
    expect(status).toBe(3);
    expect(linesOf(stdout)).toMatchObject([{ verdict: 'violated', witness: [{ node: 'n0', result: 'same' }] }]);
  });

  it('explains a mistake without passing on escape codes, and still writes the tape', () => {
    const out = join(temporaryFolder(), 'run.tape');
    const bin = script(String.raw`printf '\033[31mred\033[0m \033]0;title\007 \302\233 %s' "$*" >&2; exit 7`);
    const { status, stdout, stderr } = lightcone([
      ...ECHO,
      '--bin',
      bin,
      '--out',
      out,
      '--log-stderr',
      '--',
      '--n',
      '-1',
    ]);
    expect(status).toBe(2);
    expect(stderr).toContain('n0 ended with exit code 7.\n');
    expect(stderr).toContain(String.raw`  red \u001b]0;title\u0007 \u009b --n -1`);
    expect(stdout + stderr).not.toMatch(/(?!\n)\p{Cc}/u);
    expect(JSON.parse(stdout)).toMatchObject({ verdict: 'undecided', mistake: { kind: 'exit', node: 'n0' } });
    expect(readTape(readFileSync(out))).toMatchObject({ value: { mistake: { kind: 'exit' } } });
  });

  it.each(['SIGINT', 'SIGTERM', 'SIGKILL'] as const)('leaves no process and no folder after %s', async (signal) => {
    const bin = script(`trap '' INT TERM HUP; sleep 100 & read -r init; echo "ready|$PWD|$$|$!" >&2; wait`);
    const child = start(['--bin', bin, '--log-stderr']);
    const [line] = await once(createInterface(child.stderr), 'line');
    const [, folder, ...pids] = line.split('|');
    expect([survivors(pids).length, existsSync(folder)]).toEqual([2, true]);
    child.kill(signal);
    expect(await once(child, 'exit')).toEqual([null, signal]);
    await expect.poll(() => [survivors(pids), existsSync(folder)], { timeout: 30_000 }).toEqual([[], false]);
  });

  it('stops trying seeds when its pipes are closed', async () => {
    const child = start(['--bin=tests/analysis/programs/js/echo.mjs', '--seeds=100000', '--log-net-send']);
    child.stdout.destroy();
    child.stderr.destroy();
    expect(await once(child, 'exit')).toEqual([0, null]);
  });
});
