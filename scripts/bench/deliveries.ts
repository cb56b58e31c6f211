/** `deliveries.ts SCENARIO-TEXT`: prints the kernel's speed divided by that of `plain-loop.ts`, as JSON. */
import { deepStrictEqual } from 'node:assert';
import { present } from '../../src/core/base/assert.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { runToEnd, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { loadFor } from '../../src/protocols/load-for.ts';
import { loaded, protocolOf } from '../../src/protocols/loading.ts';
import { PlainLoop } from './plain-loop.ts';

const WARM_UP_ROUNDS = 8;
const ROUNDS = 5;
/** Each contender runs this long without a break, so that it collects mostly its own garbage, µs. */
const ROUND_TIME = 300_000;

const text = present(process.argv[2], 'scenario');
await loadFor(text);
const parsed = parseText(text, loaded);
const scenario = present(parsed.ok ? parsed.value : undefined, 'scenario');
const protocol = present(protocolOf(scenario), 'protocol');

const kernel = () => runToEnd(scenario, protocol);
const bare = () => new PlainLoop(scenario, protocol, false).run();
const logging = () => new PlainLoop(scenario, protocol, true).run();

checkSameRun();
measure(WARM_UP_ROUNDS);
const spent = measure(ROUNDS);
process.stdout.write(`${JSON.stringify({ bare: spent.bare / spent.kernel, logging: spent.logging / spent.kernel })}\n`);

function checkSameRun(): void {
  const simulation = kernel();
  const { trace } = simulation;
  let deliveries = 0;
  for (let id = 0; id < trace.length; id += 1) if (trace.kind(id) === 'receive') deliveries += 1;
  for (const loop of [bare(), logging()]) {
    deepStrictEqual(loop.deliveries, deliveries);
    for (const { id, snapshot } of worldAt(simulation, scenario.duration).processes)
      deepStrictEqual(loop.processes.get(id)?.snapshot.context, snapshot.context);
  }
}

/** The contenders take turns, so that other load affects them alike. */
function measure(rounds: number): Record<'kernel' | 'bare' | 'logging', number> {
  const total = { kernel: 0, bare: 0, logging: 0 };
  for (let round = 0; round < rounds; round += 1) {
    total.kernel += processorTime(kernel);
    total.bare += processorTime(bare);
    total.logging += processorTime(logging);
  }
  return total;
}

/** The mean of one round's runs, µs. It includes the threads of the garbage collector. */
function processorTime(run: () => unknown): number {
  const start = process.cpuUsage();
  for (let runs = 1; ; runs += 1) {
    run();
    const { user, system } = process.cpuUsage(start);
    if (user + system >= ROUND_TIME) return (user + system) / runs;
  }
}
