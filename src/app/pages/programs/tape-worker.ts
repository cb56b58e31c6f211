/** Reads tapes and runs programs in a worker, so that the page stays responsive and can cancel them. */
import { expose } from 'comlink';
import type { TestCommand } from '../../../analysis/programs/read-command.ts';
import { resultOf, type TestResult } from '../../../analysis/programs/result.ts';
import { runVirtual } from '../../../analysis/programs/run-virtual.ts';
import { hashOf, readTape, writeTape } from '../../../analysis/programs/tape-file.ts';
import { hostPrograms } from '../../../analysis/programs/wasm/host.ts';
import { type GoModule, loadModule } from '../../../analysis/programs/wasm/load-module.ts';
import { ok, type Result } from '../../../core/base/result.ts';
import { createProgressTimer, reportProgress } from '../../../scheduling/worker.ts';

export interface Recorded {
  readonly result: TestResult;
  readonly hash: string;
}

/** A worker serves one program, which it compiles once. */
let loaded: Result<GoModule, string> | undefined;

const api = { read, run, write: writeTape };
export type TapeApi = typeof api;
expose(api);

async function read(file: Blob): Promise<Result<Recorded, string>> {
  const tape = readTape(new Uint8Array(await file.arrayBuffer()));
  return tape.ok ? ok({ result: resultOf(tape.value), hash: hashOf(tape.value) }) : tape;
}

/** Reports its progress as a number from 0 to 1, and a warning as a sentence. */
async function run(file: File, { settings, faults, args }: TestCommand): Promise<Result<Recorded, string>> {
  loaded ??= await loadModule(new Uint8Array(await file.arrayBuffer()));
  if (!loaded.ok) return loaded;
  const isDue = createProgressTimer();
  const result = runVirtual(settings, hostPrograms(loaded.value, args), {
    program: file.name,
    faults,
    onWarning: reportProgress,
    onProgress: ({ at, expected }) => isDue() && reportProgress(at / Math.max(expected, 1)),
  });
  return ok({ result, hash: hashOf(result.tape) });
}
