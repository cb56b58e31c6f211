// `npm test`: types, lint and the sample of `test-sample.mjs`. `--all` runs every check.
// `--no-browser` leaves out the build, the browser tests and the package test.
// `--quick [COMMIT]` also leaves out the unit tests that the change since COMMIT does not touch.
// Tests with "(needs TOOL)" in their title are skipped without that tool. `--no-skips` makes that a failure.
import { parseArgs } from 'node:util';
import { command, finish, playwright, typesAndLint, untilFailure, vitest } from './test-runner.mjs';
import { LEFT_OUT, mainJourneys, sample } from './test-sample.mjs';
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

const phases = [
  typesAndLint(),
  [
    vitest('unit tests, laws, golden runs', 'scripts/built-tests.config.ts'),
    // The build runs beside the unit tests, because alone it would leave one core idle.
    ...(browser
      ? [
          isSample ? command('build', 'vite', 'build', '--logLevel=warn') : command('build', 'npm', 'run', 'build'),
          command('finding a browser', 'node', 'scripts/find-browser.mjs'),
        ]
      : []),
  ],
];
if (browser && isSample) phases.push([playwright('the main journeys in a real browser', ...mainJourneys())]);
if (browser && flags.all) {
  process.env.ENGINE = 'Chromium';
  phases.push(
    [playwright('journeys in a real browser, and the installed package')],
    [vitest('the journeys of test:engines, in Chromium', 'tests/engines/vitest.config.ts')],
  );
}
if (flags.all) phases.push([command('a new protocol passes unedited', 'node', 'scripts/test-scaffold.mjs')]);

const { results, notes } = await untilFailure(phases);
if (touched !== undefined) {
  const { tests, protocols } = touched;
  notes.push(
    `Only ${tests.length} test files were chosen, any laws among them on ${protocols.join(', ')}. npm test -- --all runs all.`,
  );
}
if (isSample) notes.push(LEFT_OUT);
finish(results, notes, { areSkipsFailures: flags['no-skips'] });
