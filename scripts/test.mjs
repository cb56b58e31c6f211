// `npm test`: types, lint and the sample of `test-sample.mjs`. `--all` runs every check.
// `--ci` runs every test file too, but some on a fixed sample (docs/dev/laws.md).
// `--shard 2/4`, with either of them, runs one of four parts.
// `--no-browser` leaves out the build, the browser tests and the package test.
// `--quick [COMMIT]` also leaves out the unit tests that the change since COMMIT does not touch.
// Tests with "(needs TOOL)" in their title are skipped without that tool. `--no-skips` makes that a failure.
import { parseArgs } from 'node:util';
import { command, finish, playwright, readShard, typesAndLint, untilFailure, vitest } from './test-runner.mjs';
import { LEFT_OUT, LEFT_OUT_OF_CI, mainJourneys, sample } from './test-sample.mjs';
import { changedFiles, touchedBy } from './touched-tests.mjs';

const { values: flags, positionals } = parseArgs({
  options: {
    all: { type: 'boolean' },
    ci: { type: 'boolean' },
    shard: { type: 'string' },
    quick: { type: 'boolean' },
    'no-browser': { type: 'boolean' },
    'no-skips': { type: 'boolean' },
  },
  allowPositionals: true,
});
const browser = !flags['no-browser'] && !flags.quick;
const isEveryFile = flags.all || flags.ci;
const isSample = !isEveryFile && !flags.quick;
const shard = readShard(flags.shard);
const touched = flags.quick ? touchedBy(changedFiles(positionals[0])) : undefined;
const chosen = isSample ? sample() : touched;
if (chosen !== undefined) {
  process.env.LIGHTCONE_TEST_FILES = chosen.tests.join('\n');
  process.env.LIGHTCONE_ONLY = chosen.protocols.join();
}
if (flags.ci && !flags.all) process.env.LIGHTCONE_SAMPLE = '1';

const phases = [
  typesAndLint(),
  [
    vitest('unit tests, laws, golden runs', 'scripts/built-tests.config.ts', ...shard.args),
    // The build runs beside the unit tests, because alone it would leave one core idle.
    ...(browser
      ? [
          isSample ? command('build', 'vite', 'build', '--logLevel=warn') : command('build', 'npm', 'run', 'build'),
          command('finding a browser', 'node', 'scripts/find-browser.mjs'),
        ]
      : []),
  ],
];
if (browser && isSample)
  phases.push([playwright('the main journeys in a real browser', ...mainJourneys(), ...shard.args)]);
if (browser && isEveryFile)
  phases.push([
    playwright('journeys in a real browser, and the installed package', '--grep-invert=@alone', ...shard.args),
  ]);
// It slows its page to a fourth of this machine's speed. Beside other journeys, the page would get far less than that.
if (browser && isEveryFile && shard.isLast) phases.push([playwright('the journey on a slow laptop', '--grep=@alone')]);
if (isEveryFile && shard.isFirst) {
  process.env.ENGINE = 'Chromium';
  // Each of these alone leaves a core idle.
  phases.push([
    command('a new protocol passes unedited', 'node', 'scripts/test-scaffold.mjs'),
    ...(browser ? [vitest('the journeys of test:engines, in Chromium', 'tests/engines/vitest.config.ts')] : []),
  ]);
}

const { results, notes } = await untilFailure(phases);
if (touched !== undefined) {
  const { tests, protocols } = touched;
  notes.push(
    `Only ${tests.length} test files were chosen, any laws among them on ${protocols.join(', ')}. npm test -- --all runs all.`,
  );
}
if (isSample) notes.push(LEFT_OUT);
if (process.env.LIGHTCONE_SAMPLE !== undefined) notes.push(LEFT_OUT_OF_CI);
if (flags.shard !== undefined) notes.push(`This was only the shard ${flags.shard}.`);
finish(results, notes, { areSkipsFailures: flags['no-skips'] });
