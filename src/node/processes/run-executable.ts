/** Runs a test in real time, with one process for each node. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { RunOptions } from '../../analysis/programs/cluster.ts';
import type { Complaint } from '../../analysis/programs/mistake.ts';
import { unansweredBy } from '../../analysis/programs/mistake-text.ts';
import type { Output, Processes } from '../../analysis/programs/program.ts';
import { RealTimeRun } from '../../analysis/programs/real-time.ts';
import { resultOf, type TestResult } from '../../analysis/programs/result.ts';
import type { TestSettings } from '../../analysis/programs/settings.ts';
import { NodeProcess, startProblem } from './node-process.ts';
import { openScratch, type Scratch } from './process-group.ts';

export interface Executable {
  readonly path: string;
  readonly args: readonly string[];
}

/** Standard error has its own pipe, so it may arrive after the line that ended the run. */
const LAST_LOG_MS = 30;
const LOG_LINES = 40;

/** `clock` gives µs from the start. The processes are gone before the history is checked. */
export async function runExecutable(
  settings: TestSettings,
  executable: Executable,
  options: RunOptions = {},
  clock: () => number = stopwatch(),
): Promise<TestResult> {
  const scratch = openScratch();
  const nodes = new Map<string, NodeProcess>();
  const diagnoses = new Map<string, Complaint | undefined>();
  let wake = (): void => {};
  const report = (node: string, output: Output): void => {
    run.output(clock(), node, output);
    wake();
  };
  const run = new RealTimeRun(settings, processesOf(executable, scratch, nodes, clock, report), options);
  try {
    for (let next = run.advance(clock()); next !== undefined; next = run.advance(clock())) {
      const delayMs = Math.max((next - clock()) / 1000, 0);
      let timer: NodeJS.Timeout | undefined;
      await new Promise<void>((resolve) => {
        wake = resolve;
        if (delayMs === 0) setImmediate(resolve);
        else timer = setTimeout(resolve, delayMs);
      });
      clearTimeout(timer);
    }
    await sleep(LAST_LOG_MS);
    await Promise.all([...nodes].map(async ([id, node]) => diagnoses.set(id, await node.diagnose())));
  } finally {
    scratch[Symbol.dispose]();
    for (const node of nodes.values()) node.disconnect();
  }
  return withDiagnosis(run.result(), diagnoses);
}

function stopwatch(): () => number {
  const start = performance.now();
  return () => (performance.now() - start) * 1000;
}

/** Keeps the live processes in `nodes`. */
function processesOf(
  { path, args }: Executable,
  scratch: Scratch,
  nodes: Map<string, NodeProcess>,
  clock: () => number,
  report: (node: string, output: Output) => void,
): Processes {
  const signal = (id: string, name: NodeJS.Signals): void => {
    const node = nodes.get(id);
    if (node !== undefined) scratch.signal(node.child, name);
  };
  return {
    start(id) {
      try {
        nodes.set(id, new NodeProcess(scratch.spawn(path, args), clock, (output) => report(id, output)));
      } catch (error) {
        // Node throws for some causes, and emits an event for others.
        if (!(error instanceof Error)) throw error;
        queueMicrotask(() => report(id, { lines: [], log: [], ended: { kind: 'exit', detail: startProblem(error) } }));
      }
    },
    write: (id, line) => nodes.get(id)?.write(line),
    kill(id) {
      signal(id, 'SIGKILL');
      nodes.get(id)?.disconnect();
      nodes.delete(id);
    },
    pause: (id) => signal(id, 'SIGSTOP'),
    resume: (id) => signal(id, 'SIGCONT'),
  };
}

/** A diagnosis becomes the run's mistake only if the node owed an answer. It never hides a violation. */
function withDiagnosis(result: TestResult, diagnoses: ReadonlyMap<string, Complaint | undefined>): TestResult {
  const { tape, mistake, judgement } = result;
  if (judgement.verdict === 'violated') return result;
  for (const [node, complaint] of diagnoses) {
    const owesAnswer =
      mistake === undefined
        ? unansweredBy(node, result).length > 0
        : mistake.node === node && ['no-init-ok', 'no-setup-ok'].includes(mistake.kind);
    if (complaint === undefined || !owesAnswer) continue;
    const log = tape.log
      .filter((line) => line.node === node)
      .slice(-LOG_LINES)
      .map(({ text }) => text);
    return resultOf({ ...tape, mistake: { ...complaint, node, at: tape.duration, log } });
  }
  return result;
}
