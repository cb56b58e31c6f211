/** The tape or program that is open, and the one job that reads or runs it. It lasts until the tab is closed. */
import { create } from 'zustand';
import * as strings from '#strings/tape.ts';
import { challengeNamed, flagsOf } from '../../../analysis/programs/challenges.ts';
import { MAX_TAPE_BYTES } from '../../../analysis/programs/limits.ts';
import { readCommand, type TestCommand } from '../../../analysis/programs/read-command.ts';
import { type ToldTape, tellTape } from '../../../analysis/programs/story/tell-tape.ts';
import type { Tape } from '../../../analysis/programs/tape.ts';
import { fail, type Result } from '../../../core/base/result.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { type CallWorker, connectWorker } from '../../../scheduling/worker.ts';
import { save } from '../../base/browser/download.ts';
import { currentHash, labFile } from '../../base/browser/page-address.ts';
import { startWorker } from '../../base/workers/start-worker.ts';
import { openDialog } from '../../document/session/ui.ts';
import { programFileKind } from './program-file-kind.ts';
import type { Recorded, TapeApi } from './tape-worker.ts';

export interface ShownTest extends ToldTape {
  readonly hash: string;
  /** undefined: it was read from a tape. */
  readonly command: TestCommand | undefined;
  /** The run before its faults were edited. */
  readonly original: ShownTest | undefined;
}

interface OpenTest {
  readonly name: string;
  readonly program?: File | undefined;
  /** The fields of the form, as typed. */
  readonly flags: string;
  readonly seed: string;
  readonly shown?: ShownTest | undefined;
  readonly job?: { readonly title: string; readonly percent?: number } | undefined;
  /** About the run that is under way. */
  readonly warning?: string | undefined;
  readonly error?: string | undefined;
}

export const useOpenTest = create<OpenTest>(() => ({ name: '', flags: '', seed: '' }));

/** The limits of a module count its instructions, which only approximates time. */
const MAX_RUN_MINUTES = 10;

/** Ends the worker, and the job that uses it. */
let controller = new AbortController();
let worker: CallWorker<TapeApi> | undefined;

export async function openTestFile(file: File): Promise<void> {
  const before = useOpenTest.getState();
  const signal = reset(file.name);
  openDialog(undefined);
  if (currentHash() !== '#/tape') location.assign('#/tape');
  const kind = await programFileKind(file);
  if (signal.aborted) return;
  if (kind === undefined) return useOpenTest.setState({ error: strings.neitherKind });
  if (kind === 'tape' || file.size > MAX_TAPE_BYTES) return record(strings.reading, () => read(file));
  // A browser refuses to read a file that has changed on disk, and the user may build it again at any time.
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (signal.aborted) return;
  if (bytes === undefined) return useOpenTest.setState({ error: strings.notReadable });
  const guess = challengeNamed(file.name);
  const flags = before.name === file.name ? before.flags : guess ? flagsOf(guess) : '';
  useOpenTest.setState({ program: new File([bytes], file.name), flags });
  const command = readCommand(flags, before.seed);
  if (command.ok) await runProgram(command.value);
}

/** `name` is relative to the lab's address. */
export function fetchTape(name: string): Promise<void> {
  const signal = reset(name.slice(name.lastIndexOf('/') + 1));
  return record(strings.reading, async () => {
    const url = new URL(labFile(name));
    if (url.origin !== location.origin || !url.protocol.startsWith('http')) return fail(strings.otherSite);
    const response = await fetch(url, { mode: 'same-origin', cache: 'no-store', signal }).catch(() => undefined);
    return response?.ok ? read(await response.blob()) : fail(strings.notServed);
  });
}

export async function runProgram(command: TestCommand, original?: ShownTest): Promise<void> {
  const { program } = useOpenTest.getState();
  if (program !== undefined) await record(strings.running, () => run(program, command), command, original);
}

export function cancelJob(): void {
  endWorker();
  useOpenTest.setState({ job: undefined });
}

export function saveTape(tape: Tape): Promise<void> {
  return startJob(strings.saving, async () => {
    const bytes = await connected()((api) => api.write(tape));
    save(`${tape.program.replace(/\.wasm$/i, '')}.tape`, new Blob([bytes]), 'application/octet-stream');
    return {};
  });
}

function reset(name: string): AbortSignal {
  cancelJob();
  useOpenTest.setState({ name, program: undefined, shown: undefined, error: undefined });
  return controller.signal;
}

async function read(file: Blob): Promise<Result<Recorded, string>> {
  if (file.size > MAX_TAPE_BYTES) return fail(strings.tooLarge(MAX_TAPE_BYTES / 1_000_000));
  const recorded = await connected()((api) => api.read(file));
  return recorded.ok ? recorded : fail(strings.cannotBeOpened(recorded.error));
}

function run(program: File, command: TestCommand): Promise<Result<Recorded, string>> {
  const deadline = setTimeout(() => {
    cancelJob();
    useOpenTest.setState({ error: strings.tooSlow(MAX_RUN_MINUTES) });
  }, MAX_RUN_MINUTES * 60_000);
  return connected()((api) => api.run(program, command)).finally(() => clearTimeout(deadline));
}

function record(
  title: string,
  work: () => Promise<Result<Recorded, string>>,
  command?: TestCommand,
  original?: ShownTest,
): Promise<void> {
  return startJob(title, async (signal) => {
    const recorded = await work();
    if (!recorded.ok) return { error: recorded.error };
    const { result, hash } = recorded.value;
    const told = await schedule(
      tellTape(result, (share) => showProgress(strings.replaying, share)),
      { signal },
    );
    return { shown: { ...told, hash, command, original } };
  });
}

/** Replaces the job that is running. */
async function startJob(title: string, work: (signal: AbortSignal) => Promise<Partial<OpenTest>>): Promise<void> {
  if (useOpenTest.getState().job !== undefined) endWorker();
  const { signal } = controller;
  useOpenTest.setState({ job: { title }, warning: undefined, error: undefined });
  try {
    const change = await work(signal);
    if (!signal.aborted) useOpenTest.setState({ ...change, job: undefined });
  } catch (error) {
    if (signal.aborted) return;
    cancelJob();
    useOpenTest.setState({ error: strings.cannotBeOpened(error instanceof Error ? error.message : String(error)) });
  }
}

function showProgress(title: string, share: number): void {
  const percent = Math.round(100 * share);
  if (useOpenTest.getState().job?.percent !== percent) useOpenTest.setState({ job: { title, percent } });
}

function connected(): CallWorker<TapeApi> {
  worker ??= connectWorker<TapeApi, number | string>(startWorker('tape'), {
    signal: controller.signal,
    onProgress: (news) =>
      typeof news === 'string' ? useOpenTest.setState({ warning: news }) : showProgress(strings.running, news),
  });
  return worker;
}

function endWorker(): void {
  controller.abort();
  controller = new AbortController();
  worker = undefined;
}
