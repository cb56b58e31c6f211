// `npm test`: types, lint and the sample of `test-sample.mjs`. `--all` runs every check.
// `--no-browser` leaves out the build, the browser tests and the package test.
// `--quick [COMMIT]` also leaves out the unit tests that the change since COMMIT does not touch.
// Tests with "(needs TOOL)" in their title are skipped without that tool. `--no-skips` makes that a failure.
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { LEFT_OUT, MAIN_JOURNEYS, sample } from './test-sample.mjs';
import { changedFiles, touchedBy } from './touched-tests.mjs';

const { values: flags, positionals } = parseArgs({
  options: {
    all: { type: 'boolean' },
    quick: { type: 'boolean' },
    'no-browser': { type: 'boolean' },
    'no-skips': { type: 'boolean' },
  },
  allowPositionals: true,
});
const browser = !flags['no-browser'] && !flags.quick;
const touched = flags.quick ? touchedBy(changedFiles(positionals[0])) : undefined;
const isSample = !flags.all && !flags.quick;
const chosen = isSample ? sample() : touched;
if (chosen !== undefined) {
  process.env.LIGHTCONE_TEST_FILES = chosen.tests.join('\n');
  process.env.LIGHTCONE_ONLY = chosen.protocols.join();
}
if (isSample) process.env.LIGHTCONE_PROGRAMS ??= '1-10';
const reports = 'node_modules/.cache/lightcone';
mkdirSync(reports, { recursive: true });
const counts = { passed: 0, failed: 0, flaky: 0 };

// tsc is a Go program. With one checker instead of four, and fewer garbage collections, it does half the work.
process.env.GOGC ??= '400';
const tsc = ['tsc', '--noEmit', '--checkers', '1'];

await phase(
  ['types of src and scripts', ...tsc, '-p', 'tsconfig.json'],
  ['types of the core, without DOM or Node', ...tsc, '-p', 'tsconfig.core.json'],
  ['lint, tests included', 'biome', 'check', '.'],
);
await phase(
  [
    'unit tests, laws, golden runs',
    ...vitest('scripts/built-tests.config.ts', 'vitest'),
    // A law may have nothing to check in the chosen protocols.
    ...(chosen ? ['--passWithNoTests'] : []),
  ],
  // The build runs beside the unit tests, because alone it would leave one core idle.
  ...(browser
    ? [
        isSample ? ['build', 'vite', 'build', '--logLevel=warn'] : ['build', 'npm', 'run', 'build'],
        ['browser', 'node', 'scripts/find-browser.mjs'],
      ]
    : []),
);
const unit = countVitest('vitest');
if (browser) {
  process.env.PLAYWRIGHT_JSON_OUTPUT_NAME = `${reports}/playwright.json`;
  await phase(
    isSample
      ? ['the main journeys in a real browser', 'playwright', 'test', '--grep', MAIN_JOURNEYS]
      : ['journeys in a real browser, and the installed package', 'playwright', 'test'],
  );
  const journeys = report(`${reports}/playwright.json`)?.stats;
  counts.passed += journeys?.expected ?? 0;
  counts.failed += journeys?.unexpected ?? 0;
  counts.flaky += journeys?.flaky ?? 0;
}
if (browser && flags.all) {
  process.env.ENGINE = 'Chromium';
  await phase(['the journeys of test:engines, in Chromium', ...vitest('tests/engines/vitest.config.ts', 'engines')]);
  countVitest('engines');
}
const skipped = reportMissingTools(unit);
if (flags['no-skips']) counts.failed += skipped;
if (touched !== undefined) {
  const { tests, protocols } = touched;
  process.stdout.write(
    `\nOnly ${tests.length} test files ran, any laws among them on ${protocols.join(', ')}. npm test -- --all runs all.\n`,
  );
}
if (isSample) process.stdout.write(`\n${LEFT_OUT}\n`);
const flaky = counts.flaky === 0 ? '' : `, ${counts.flaky} passed at the second try`;
process.stdout.write(`\n${counts.passed} passed, ${counts.failed} failed${flaky}\n`);
process.exit(counts.failed > 0 || counts.passed === 0 ? 1 : 0);

/** The command that runs Vitest and writes the report `name`. */
function vitest(config, name) {
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${reports}/${name}.json`];
  return ['vitest', 'run', '--config', config, ...reporters];
}

/** Adds that report to the counts, and returns it. */
function countVitest(name) {
  const results = report(`${reports}/${name}.json`);
  counts.passed += results?.numPassedTests ?? 0;
  counts.failed += results?.numFailedTests ?? 0;
  return results;
}

/** Prints the groups of tests that were skipped for lack of a tool, and returns the number of tests. */
function reportMissingTools(results) {
  const groups = (results?.testResults ?? [])
    .flatMap((file) => file.assertionResults)
    .filter(({ status }) => status !== 'passed' && status !== 'failed')
    .flatMap(({ fullName }) => /^.*\(needs [^)]+\)/.exec(fullName) ?? []);
  if (groups.length > 0) process.stdout.write(`\n${groups.length} skipped, because a tool is missing or too old:\n`);
  for (const group of new Set(groups)) process.stdout.write(`  ${group}\n`);
  return groups.length;
}

/** Runs independent commands in parallel. The first prints as it runs; the output of the others follows. */
async function phase(...commands) {
  const start = performance.now();
  const results = await Promise.all(commands.map((command, index) => run(command, index > 0)));
  for (const [index, { status, output }] of results.entries()) {
    const [title] = commands[index];
    if (index > 0) process.stdout.write(`\n── ${title}\n${output}`);
    if (status !== 0) process.stdout.write(`\n${title}: failed\n`);
  }
  process.stdout.write(`${((performance.now() - start) / 1000).toFixed(0)} s\n`);
  if (results.some(({ status }) => status !== 0)) process.exit(1);
}

function run([title, command, ...args], quiet) {
  if (!quiet) process.stdout.write(`\n── ${title}\n`);
  return new Promise((done) => {
    const child = spawn(command, args, { stdio: ['inherit', ...(quiet ? ['pipe', 'pipe'] : ['inherit', 'inherit'])] });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream?.on('data', (part) => (output += part));
    child.on('error', (error) => done({ status: 1, output: `${error.message}\n` }));
    child.on('close', (status) => done({ status, output }));
  });
}

function report(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}
