/** The verdict on each wrong program in its challenge: in the default run, and with `--seed 1`. */
import { readFileSync } from 'node:fs';
import { CHALLENGES, flagsOf } from '../../src/analysis/programs/challenges.ts';
import { readCommand } from '../../src/analysis/programs/read-command.ts';
import { runVirtual } from '../../src/analysis/programs/run-virtual.ts';
import { hostPrograms } from '../../src/analysis/programs/wasm/host.ts';
import { loadModule } from '../../src/analysis/programs/wasm/load-module.ts';
import { present } from '../../src/core/base/assert.ts';
import { orThrow } from '../../src/node/api/input-error.ts';
import { buildGo } from '../../src/node/processes/build-go.ts';

const FOLDER = 'tests/analysis/programs/go/mistakes';

const module = orThrow(await loadModule(orThrow(await buildGo(FOLDER)).bytes));
for (const line of readFileSync(`${FOLDER}/list.tsv`, 'utf8').trim().split('\n')) {
  const [name = '', id] = line.split('\t');
  const flags = flagsOf(
    present(
      CHALLENGES.find((one) => one.id === id),
      `challenge ${id}`,
    ),
  );
  const [hard, seeded] = ['', '1'].map(
    (seed) => runVirtual(orThrow(readCommand(flags, seed)).settings, hostPrograms(module, [name])).judgement.verdict,
  );
  process.stdout.write(`${name}: ${hard}; with --seed 1: ${seeded}\n`);
}
