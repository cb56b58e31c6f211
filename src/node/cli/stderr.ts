/** Errors, warnings and progress go to standard error, so that standard output holds only the result. */
import type { Pieces } from '../../core/base/pieces.ts';
import type { Problem } from '../../core/base/result.ts';
import { oneLine } from '../../core/base/words.ts';
import { formatProblem } from '../../core/scenario/problems.ts';

/** A command that ends sooner shows no progress at all, ms. */
const FIRST_PROGRESS = 1000;
const PROGRESS_INTERVAL = 200;

let nextProgress = FIRST_PROGRESS;
let isProgressShown = false;

export function printError(message: string): void {
  clearProgress();
  process.stderr.write(`${oneLine(message)}\n`);
}

/** `source` names the input, for commands that read several. */
export function warn(warning: Problem, source?: string): void {
  printError(`warning: ${source === undefined ? '' : `${source}: `}${formatProblem(warning)}`);
}

/** Rewrites one line of the terminal. Does nothing if standard error is a file or a pipe. */
export function showProgress(text: string): void {
  const now = performance.now();
  if (!isTerminal() || now < nextProgress) return;
  nextProgress = now + PROGRESS_INTERVAL;
  // A line that wraps could not be erased.
  const line = `${text} (${Math.round(now / 1000)} s)`.slice(0, (process.stderr.columns || 80) - 1);
  process.stderr.write(`\r${line}\x1b[K`);
  isProgressShown = true;
}

/** For work that takes minutes: a log gets a line for each tenth. Call it for every value of `done`. */
export function showCount(what: string, done: number, total: number): void {
  const text = `${what}: ${grouped(done)} of ${grouped(total)}`;
  if (isTerminal()) showProgress(text);
  else if (done % Math.ceil(total / 10) === 0 || done === total) printError(text);
}

function isTerminal(): boolean {
  return process.stderr.isTTY && process.env.TERM !== 'dumb';
}

/** Runs the work to its end, and shows `text` meanwhile. */
export function withProgress<Value>(work: Pieces<Value>, text: () => string): Value {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
    showProgress(text());
  }
}

export function clearProgress(): void {
  if (isProgressShown) process.stderr.write('\r\x1b[K');
  isProgressShown = false;
}

/** `1,234,567` */
export function grouped(count: number): string {
  return count.toLocaleString('en-US');
}
