// `npm run test:long`: every unit test, with many more random runs, the install from git, then Firefox and WebKit.
import { randomInt } from 'node:crypto';
import { command, finish, phase, playwright, vitest } from './test-runner.mjs';

const { env } = process;
env.LIGHTCONE_THOROUGH ??= '1';
// Each run tries new cases.
env.LIGHTCONE_SEED ??= String(randomInt(1, 1_000_000));
env.ENGINE ??= 'Firefox,WebKit';
const repeat = `To repeat this run: LIGHTCONE_SEED=${env.LIGHTCONE_SEED} npm run test:long`;
process.stdout.write(`${repeat}\n\n`);

const parts = [
  vitest('unit tests, laws and storms', 'scripts/built-tests.config.ts', '--testTimeout=0'),
  command('build', 'npm', 'run', 'build'),
  command('finding a browser', 'node', 'scripts/find-browser.mjs'),
  playwright('the installed package', 'package.spec.ts'),
  vitest(`journeys in ${env.ENGINE}`, 'tests/engines/vitest.config.ts'),
];
const results = [];
for (const part of parts) results.push(...(await phase(part)));
finish(results, ['Summary:', ...results.map(({ line }) => line), repeat]);
