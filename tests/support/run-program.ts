import { type SpawnSyncOptions, spawnSync } from 'node:child_process';

/** The first command of a test run may have to build the sources, on a busy machine. */
const DEADLINE_MS = 180_000;

/** Runs a program and waits. Vitest's own timeout cannot interrupt that wait, so it has a deadline. */
export function runProgram(program: string, args: readonly string[], options: SpawnSyncOptions = {}) {
  const { status, stdout, stderr, error } = spawnSync(program, args, {
    timeout: DEADLINE_MS,
    killSignal: 'SIGKILL',
    maxBuffer: 2 ** 26,
    ...options,
    encoding: 'utf8',
  });
  if (error?.code === 'ETIMEDOUT') throw new Error(`This did not end: ${program} ${args.join(' ')}\n${stderr}`);
  return { status, stdout, stderr };
}
