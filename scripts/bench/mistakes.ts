/** The verdict on each wrong program in its challenge: in the default run, and with `--seed 1`. */
import { readFileSync } from 'node:fs';
import { orThrow } from '../../src/api/input-error.ts';
import { present } from '../../src/base/assert.ts';
import { CHALLENGES, flagsOf } from '../../src/programs/challenges.ts';
import { buildGo } from '../../src/programs/node/build-go.ts';
import { readCommand } from '../../src/programs/read-command.ts';
import { runVirtual } from '../../src/programs/run-virtual.ts';
import { hostPrograms } from '../../src/programs/wasm/host.ts';
import { loadModule } from '../../src/programs/wasm/load-module.ts';

const FOLDER = 'tests/programs/go/mistakes';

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
