/** Prepares the program of `--bin` once, for any number of runs. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, isAbsolute, resolve } from 'node:path';
import type { RunOptions } from '../../../analysis/programs/cluster.ts';
import type { TestResult } from '../../../analysis/programs/result.ts';
import { runVirtual } from '../../../analysis/programs/run-virtual.ts';
import type { Trial } from '../../../analysis/programs/shrink-test.ts';
import { hostPrograms } from '../../../analysis/programs/wasm/host.ts';
import { MAX_MODULE_BYTES, MIB } from '../../../analysis/programs/wasm/limits.ts';
import { loadModule } from '../../../analysis/programs/wasm/load-module.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { buildGo } from '../../processes/build-go.ts';
import { findProgram } from '../../processes/executable.ts';
import { runExecutable } from '../../processes/run-executable.ts';
import { showProgress } from '../stderr.ts';
import type { Plan } from './plan.ts';
import { note } from './terminal.ts';

export type Runner = (trial: Trial, options: RunOptions) => Promise<TestResult>;

const PROGRESS_INTERVAL_MS = 250;

/** An error may have several lines, as a compiler's has. */
export async function loadProgram({ bin, args }: Plan): Promise<Result<Runner, string>> {
  const found = findProgram(bin, args);
  if (!found.ok) return found;
  const { kind, path } = found.value;
  const program = basename(path);
  if (kind === 'go-executable')
    note(`${program} is written in Go. Give its source folder to --bin, and the run becomes repeatable.`);
  if (kind === 'executable' || kind === 'go-executable') {
    const file = args.find((word) => word.includes('.') && !isAbsolute(word) && existsSync(word));
    if (file !== undefined)
      note(`Nodes run in a temporary folder. If "${file}" means the file, write ${resolve(file)}`);
    return ok(({ settings, faults }, options) =>
      runExecutable(settings, { path, args }, { ...options, program, faults }),
    );
  }
  const bytes = kind === 'wasm' ? readModule(path) : await build(path);
  const module = bytes.ok ? await loadModule(bytes.value) : bytes;
  if (!module.ok) return module;
  return ok(async ({ settings, faults }, options) =>
    runVirtual(settings, hostPrograms(module.value, args), { ...options, program, faults }),
  );
}

function readModule(path: string): Result<Uint8Array, string> {
  if (statSync(path).size <= MAX_MODULE_BYTES) return ok(readFileSync(path));
  return fail(`${path} is larger than ${MAX_MODULE_BYTES / MIB} MiB. Build an executable, which runs in real time.`);
}

async function build(path: string): Promise<Result<Uint8Array, string>> {
  const timer = setInterval(() => showProgress('Building the Go program'), PROGRESS_INTERVAL_MS);
  const built = await buildGo(path).finally(() => clearInterval(timer));
  if (!built.ok) return built;
  for (const text of built.value.notes) note(text);
  return ok(built.value.bytes);
}
