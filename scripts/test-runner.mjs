// Runs the parts of `npm test` and `npm run test:long`. A part prints one line, and its whole output if a test fails.
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { FAILING } from './failure-reporter.mjs';

const REPORTS = resolve('node_modules/.cache/lightcone/reports');
const FAILURE_REPORTER = resolve(import.meta.dirname, 'failure-reporter.mjs');
const PROGRESS_MS = 60_000;
const NOTHING = { passed: 0, failed: 0, flaky: 0, skipped: [] };

/** A part that only succeeds or fails. */
export function command(title, ...argv) {
  return { title, argv };
}

export function typesAndLint(linted = ['.']) {
  // tsc is a Go program. With one checker instead of four, and fewer garbage collections, it does half the work.
  process.env.GOGC ??= '400';
  const tsc = ['tsc', '--noEmit', '--checkers', '1'];
  return [
    command('types of src and scripts', ...tsc, '-p', 'tsconfig.json'),
    command('types of the core, without DOM or Node', ...tsc, '-p', 'tsconfig.core.json'),
    command('lint, tests included', 'biome', 'check', ...linted),
  ];
}

export function vitest(title, config, ...args) {
  const reporters = ['dot', 'json', FAILURE_REPORTER].map((name) => `--reporter=${name}`);
  const report = `--outputFile.json=${reportOf(title)}`;
  return {
    title,
    argv: ['vitest', 'run', '--config', config, '--silent=passed-only', ...reporters, report, ...args],
    count: ({ numPassedTests, numFailedTests, testResults }) => ({
      passed: numPassedTests,
      failed: numFailedTests,
      skipped: testResults
        .flatMap((file) => file.assertionResults)
        .filter(({ status }) => status !== 'passed' && status !== 'failed')
        .flatMap(({ fullName }) => /^.*\(needs [^)]+\)/.exec(fullName) ?? []),
    }),
  };
}

export function playwright(title, ...args) {
  return {
    title,
    argv: ['playwright', 'test', '--reporter=dot,json', ...args],
    env: { PLAYWRIGHT_JSON_OUTPUT_NAME: reportOf(title) },
    count: ({ stats }) => ({ passed: stats.expected, failed: stats.unexpected, flaky: stats.flaky }),
  };
}

/** `2/4`: the second of four machines. Vitest and Playwright divide their tests by `args`. Other parts go to one end. */
export function readShard(text = '1/1') {
  const [index, count] = /^(\d+)\/(\d+)$/.exec(text)?.slice(1).map(Number) ?? [];
  if (!(1 <= index && index <= count)) {
    process.stderr.write(`--shard takes a part and the number of parts, such as 2/4, and not "${text}"\n`);
    process.exit(2);
  }
  return { args: count > 1 ? [`--shard=${text}`] : [], isFirst: index === 1, isLast: index === count };
}

/** Runs independent parts in parallel. Each result has the part's counts, and the `line` that it printed. */
export function phase(...parts) {
  mkdirSync(REPORTS, { recursive: true });
  return Promise.all(parts.map(run));
}

/** Runs lists of parts in turn. After a failure, the `notes` name the parts that are left. */
export async function untilFailure(phases) {
  const results = [];
  const notes = [];
  for (const parts of phases) {
    if (results.every(({ failed }) => failed === 0)) results.push(...(await phase(...parts)));
    else notes.push(...parts.map(({ title }) => `Not run after the failure: ${title}`));
  }
  return { results, notes };
}

/** Prints the skipped tests, the notes and the totals, and sets the exit code. */
export function finish(results, notes, { areSkipsFailures = false } = {}) {
  const sum = (key) => results.reduce((total, result) => total + result[key], 0);
  const skipped = results.flatMap((result) => result.skipped);
  if (skipped.length > 0) print(`\n${skipped.length} skipped, because a tool is missing or too old:`);
  for (const group of new Set(skipped)) print(`  ${group}`);
  if (notes.length > 0) print(`\n${notes.join('\n')}`);
  const failed = sum('failed') + (areSkipsFailures ? skipped.length : 0);
  const flaky = sum('flaky') === 0 ? '' : `, ${sum('flaky')} passed at the second try`;
  print(`\n${sum('passed')} passed, ${failed} failed${flaky}`);
  process.exitCode = failed > 0 || sum('passed') === 0 ? 1 : 0;
}

async function run({ title, argv: [program, ...args], env, count }) {
  rmSync(reportOf(title), { force: true });
  const start = performance.now();
  const lineOf = (state, tests) =>
    `${state.padEnd(7)}${((performance.now() - start) / 1000).toFixed(0).padStart(5)} s  ${title}${count ? `: ${tests}` : ''}`;
  let output = '';
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, ...env } });
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (output += text));
  createInterface(child.stdout).on('line', (line) => line.startsWith(`${FAILING} `) && print(line));
  child.on('error', (error) => (output += error.message));
  // Both dot reporters print one · for each test that passes.
  const progress = setInterval(() => print(lineOf('running', `${output.split('·').length - 1} so far`)), PROGRESS_MS);
  const status = await new Promise((done) => child.on('close', (code, signal) => done(code ?? signal)));
  clearInterval(progress);

  const counts = { ...NOTHING, ...(count && countReport(title, count)) };
  // A part can fail without a failed test: by a type error, a file that does not load, or a crash.
  const failed = Math.max(counts.failed, status === 0 ? 0 : 1);
  const withoutDots = stripVTControlCharacters(output).replace(/[·-]{4,}/g, '');
  if (failed + counts.flaky > 0) print(`\n── ${title} (exit ${status})\n${withoutDots.trim()}\n`);
  const line = lineOf(failed > 0 ? 'FAILED' : 'ok', `${counts.passed + counts.flaky + counts.failed} tests`);
  print(line);
  return { ...counts, failed, line };
}

function countReport(title, count) {
  try {
    return count(JSON.parse(readFileSync(reportOf(title), 'utf8')));
  } catch (error) {
    print(`${title} left no report: ${error.message}`);
    return { failed: 1 };
  }
}

function reportOf(title) {
  return `${REPORTS}/${title.replace(/\W+/g, '-')}.json`;
}

function print(text) {
  process.stdout.write(`${text}\n`);
}
