// `npm run test:long`: every unit test, with many more random runs, the install from git, then Firefox and WebKit.
// `--shard 2/4` runs one of four parts.
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { command, finish, phase, playwright, readShard, vitest } from './test-runner.mjs';

const shard = readShard(parseArgs({ options: { shard: { type: 'string' } } }).values.shard);
const { env } = process;
env.LIGHTCONE_THOROUGH ??= '1';
// Each run tries new cases.
env.LIGHTCONE_SEED ??= String(randomInt(1, 1_000_000));
env.ENGINE ??= 'Firefox,WebKit';
const args = shard.args.map((one) => ` -- ${one}`).join('');
const repeat = `To repeat this run: LIGHTCONE_SEED=${env.LIGHTCONE_SEED} npm run test:long${args}`;
process.stdout.write(`${repeat}\n\n`);

const parts = [
  vitest('unit tests, laws and storms', 'scripts/built-tests.config.ts', '--testTimeout=0', ...shard.args),
];
if (shard.isLast)
  parts.push(
    command('build', 'npm', 'run', 'build'),
    command('finding a browser', 'node', 'scripts/find-browser.mjs'),
    playwright('the installed package', 'package.spec.ts'),
    vitest(`journeys in ${env.ENGINE}`, 'tests/engines/vitest.config.ts'),
  );
const results = [];
for (const part of parts) results.push(...(await phase(part)));
finish(results, ['Summary:', ...results.map(({ line }) => line), repeat]);
