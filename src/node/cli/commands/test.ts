import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Progress, RunOptions } from '../../../analysis/programs/cluster.ts';
import { explain, explainMistake } from '../../../analysis/programs/mistake-text.ts';
import type { TestResult } from '../../../analysis/programs/result.ts';
import { shrinkTest } from '../../../analysis/programs/shrink-test.ts';
import { writeTape } from '../../../analysis/programs/tape-file.ts';
import { commandFor, shellWord } from '../../../analysis/programs/test-flags.ts';
import { whatWasTried } from '../../../analysis/programs/tried.ts';
import { WORKLOAD_NAMES } from '../../../analysis/programs/workloads/workload.ts';
import { count } from '../../../core/base/words.ts';
import { readCount } from '../../api/options.ts';
import { type Command, EXIT } from '../command.ts';
import { grouped, showProgress } from '../stderr.ts';
import { FLAGS } from '../test/flags.ts';
import { loadProgram, type Runner } from '../test/load-program.ts';
import { type Plan, readPlan } from '../test/plan.ts';
import { explanationLines, jsonOf, summaryOf, verdictLine } from '../test/report.ts';
import { checkOut, openTape } from '../test/tape-output.ts';
import { note, printLines } from '../test/terminal.ts';
import { writeOut } from '../write-out.ts';

const EXIT_CODES = { holds: EXIT.ok, violated: EXIT.violated, undecided: EXIT.undecided } as const;
const PHASES: Readonly<Record<Progress['phase'], string>> = {
  setup: 'starting the nodes',
  load: 'running',
  recovery: 'letting the nodes catch up',
  final: 'final reads',
};

export const command: Command = {
  usage: ['-w WORKLOAD --bin PROGRAM [options] [-- ARGUMENTS]'],
  notes: [
    `Workloads: ${WORKLOAD_NAMES.join(', ')}.`,
    'An executable runs in real time. Go source or a .wasm runs on a virtual clock, and can be repeated exactly.',
    'Example: lightcone test -w echo --bin ./echo.py --node-count 1 --time-limit 10',
    'Exit code: 0 holds, 2 bad input or a program that breaks the protocol or ends, 3 violated, 4 undecided.',
  ],
  options: FLAGS,
  async run(args, page) {
    const plan = await readPlan(args, note);
    const { out, open } = plan.values;
    const port = readCount(plan.values.port, 'port', 0, 65_535);
    if (typeof out === 'string') checkOut(out, plan.bin);
    const runner = await loadProgram(plan);
    if (!runner.ok) {
      printLines(runner.error.split('\n'), process.stderr);
      return EXIT.badInput;
    }
    const result = await runSeeds(plan, runner.value);
    if (out !== undefined || open === true) {
      const tape = writeTape(result.tape);
      if (out !== undefined) writeOut(tape, out, 'out');
      if (out !== undefined && !isJson(plan))
        printLines([`The tape is in ${out}. Drop it on the lab to watch the run.`]);
      if (open === true) await openTape(tape, page, port);
    } else if (!isJson(plan) && isFailure(result)) printLines(['Add --open to watch a run in the lab.']);
    return result.mistake === undefined ? EXIT_CODES[result.judgement.verdict] : EXIT.badInput;
  },
};

/** Returns the run that decides the exit code: the failure, else the first undecided run, else the last. */
async function runSeeds(plan: Plan, run: Runner): Promise<TestResult> {
  const { settings, faults, seeds = 1 } = plan;
  let undecided: TestResult | undefined;
  let passed = 0;
  let isPipeClosed = false;
  process.stdout.once('error', () => {
    isPipeClosed = true;
  });
  for (let tried = 1; ; tried++) {
    const seed = settings.seed + tried - 1;
    const result = await run({ settings: { ...settings, seed }, faults }, observers(plan, seed));
    if (seeds === 1 || isFailure(result)) return conclude(result, plan, run);
    printLines([isJson(plan) ? jsonLine(result, plan) : `Seed ${seed}: ${verdictLine(result.judgement)}`]);
    if (result.judgement.verdict === 'holds') passed += 1;
    else undecided ??= result;
    // A run on the virtual clock never yields, so the error of a closed pipe can only arrive here.
    await nextTurn();
    if (tried < seeds && !isPipeClosed) continue;
    if (!isJson(plan))
      printLines([
        '',
        `${passed} of ${count(tried, 'seed')} passed. In the last run:`,
        ...whatWasTried(result),
        ...realTimeNotice(result),
      ]);
    printExplanation(undecided ?? result);
    return undecided ?? result;
  }
}

/** Reports the last run in full. Returns its shrunk form, if there is one. */
async function conclude(result: TestResult, plan: Plan, run: Runner): Promise<TestResult> {
  const canRepeat = result.tape.repeatable && isFailure(result);
  if (!isJson(plan)) printLines(summaryOf(result));
  printExplanation(result);
  if (!isJson(plan)) printLines(canRepeat ? repeatLines(commandOf(result, plan)) : realTimeNotice(result));
  const smallest = canRepeat && plan.seeds !== undefined ? await shrink(result, run) : result;
  if (isJson(plan)) printLines([jsonLine(result, plan, smallest)]);
  else if (smallest !== result)
    printLines([
      '',
      'A smaller test fails too:',
      '',
      ...summaryOf(smallest),
      ...(smallest.mistake === undefined ? [] : [explainMistake(smallest.mistake).sentence]),
      ...repeatLines(commandFor(smallest.tape, plan)),
    ]);
  else if (canRepeat && result.mistake === undefined)
    printLines([
      plan.seeds === undefined ? 'Add --seeds 1 to shrink this failure.' : 'No smaller failing test was found.',
    ]);
  return smallest;
}

function shrink(failed: TestResult, run: Runner): Promise<TestResult> {
  let attempts = 0;
  return shrinkTest(failed, (trial) => {
    const text = `Shrinking: attempt ${++attempts}, ${count(trial.settings.nodeCount, 'node')} for ${trial.settings.timeLimit} s`;
    return run(trial, { onProgress: () => showProgress(text) });
  });
}

function observers({ values }: Plan, seed: number): RunOptions {
  const isLogged = { send: values['log-net-send'], receive: values['log-net-recv'] };
  return {
    onProgress: ({ at, expected, phase, operations }) =>
      showProgress(
        `Seed ${seed}, ${PHASES[phase]}: ${Math.floor((100 * at) / (expected || 1))}%, ${grouped(operations)} operations`,
      ),
    onWarning: (text) => printLines([`warning: ${text}`], process.stderr),
    onLog(node, text) {
      if (values['log-stderr']) printLines([`${node}: ${text}`], process.stderr);
    },
    onMessage(event, line) {
      if (isLogged[event]) printLines([`${event} ${line}`], process.stderr);
    },
  };
}

function printExplanation(result: TestResult): void {
  const explanation = explain(result);
  if (explanation !== undefined) printLines(explanationLines(explanation), process.stderr);
}

function jsonLine(result: TestResult, plan: Plan, smallest: TestResult = result): string {
  const shrunk = smallest === result ? undefined : jsonOf(smallest, `lightcone ${commandFor(smallest.tape, plan)}`);
  return JSON.stringify({ ...jsonOf(result, `lightcone ${commandOf(result, plan)}`), shrunk });
}

function commandOf({ tape }: TestResult, plan: Plan): string {
  return commandFor({ settings: tape.settings, faults: plan.faults }, plan);
}

function repeatLines(words: string): readonly string[] {
  // In a clone there may be no `lightcone` on the PATH.
  const script = process.argv[1] ?? '';
  const launcher = /scripts.lightcone\.mjs$/.test(script) ? `node ${shellWord(script)}` : 'lightcone';
  return ['', 'To repeat this run exactly:', `  ${launcher} ${words}`];
}

function realTimeNotice({ tape }: TestResult): readonly string[] {
  return tape.repeatable ? [] : ['', 'The program ran in real time, so this run cannot be repeated exactly.'];
}

function isFailure({ mistake, judgement }: TestResult): boolean {
  return mistake !== undefined || judgement.verdict === 'violated';
}

function isJson({ values }: Plan): boolean {
  return values.json === true || !process.stdout.isTTY;
}
