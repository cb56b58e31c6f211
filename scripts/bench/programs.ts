/** One challenge of Gossip Glomers on the virtual clock, from the module's bytes to the verdict and the hash. */

import { runVirtual } from '../../src/analysis/programs/run-virtual.ts';
import { settingsOf, type TestSettings } from '../../src/analysis/programs/settings.ts';
import { hashOf } from '../../src/analysis/programs/tape-file.ts';
import { hostPrograms } from '../../src/analysis/programs/wasm/host.ts';
import { loadModule } from '../../src/analysis/programs/wasm/load-module.ts';
import { buildGo } from '../../src/node/processes/build-go.ts';

const CHALLENGES = new Map<string, { readonly solution: string; readonly flags: Partial<TestSettings> }>([
  ['3c', { solution: 'broadcast', flags: { nodeCount: 5, rate: 10, nemesis: ['partition'] } }],
  ['3e', { solution: 'broadcast-batched', flags: { nodeCount: 25, rate: 100, latency: 100 } }],
]);

const name = process.argv[2] ?? '';
const challenge = CHALLENGES.get(name);
if (challenge === undefined) throw new Error(`The challenges are ${[...CHALLENGES.keys()].join(' and ')}.`);
const built = await buildGo('tests/analysis/programs/go/solutions');
if (!built.ok) throw new Error(built.error);

const start = performance.now();
const module = await loadModule(built.value.bytes);
if (!module.ok) throw new Error(module.error);
const loadMs = performance.now() - start;
const settings = settingsOf({ workload: 'broadcast', timeLimit: 20, ...challenge.flags });
const { tape, judgement } = runVirtual(settings, hostPrograms(module.value, [challenge.solution]));
hashOf(tape);
const totalMs = performance.now() - start;
if (judgement.verdict !== 'holds') throw new Error(`Challenge ${name} is ${judgement.verdict}.`);

const figures = {
  [`challenge ${name}: times faster than real time`]: tape.duration / 1000 / totalMs,
  [`challenge ${name}: in all, ms`]: totalMs,
  [`challenge ${name}: loading the module, ms`]: loadMs,
};
process.stdout.write(`${JSON.stringify(figures)}\n`);
