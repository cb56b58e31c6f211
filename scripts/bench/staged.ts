/** Prints what five conditions cost beside the resolved form of their run, as JSON. */
import { strictEqual } from 'node:assert';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { present } from '../../src/core/base/assert.ts';
import type { Scenario } from '../../src/core/model/scenario.ts';
import { plainScenario } from '../../src/core/scenario/plain-scenario.ts';
import { parseText } from '../../src/core/scenario/text/text.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../src/core/sim/trace-json.ts';
import { raft } from '../../src/protocols/raft/index.ts';

/** Simulated seconds of each form in a round. */
const ROUND = 200;
const ROUNDS = 5;

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

const figures: Record<string, number> = {};
for (const seconds of [10, 100]) {
  const written = scenarioOf(seconds);
  const run = runToEnd(written, raft);
  const forms = [written, plainScenario(run)];
  strictEqual(traceHash(runToEnd(plainScenario(run), raft).trace), traceHash(run.trace));
  // The first round warms up.
  const [, ...rounds] = Array.from({ length: ROUNDS + 1 }, () => forms.map((one) => costOf(one, ROUND / seconds)));
  for (const measure of ['time', 'memory'] as const) {
    const total = (form: number) => rounds.reduce((sum, round) => sum + present(round[form], 'form')[measure], 0);
    figures[`five conditions, ${seconds} s: ${measure} against the resolved run`] = total(0) / total(1);
  }
}
process.stdout.write(`${JSON.stringify(figures)}\n`);

/** The conditions come true one after another, from a fifth to nine tenths of the run. */
function scenarioOf(seconds: number): Scenario {
  const parsed = parseText(
    `raft clients=2 duration=${seconds}s
    @100ms..${seconds}s every=100ms C1 write x
    when "step commit on leader index>=${2 * seconds}" crash it for=500ms
    when "send AppendEntries entries.length>0 leaderCommit>=${4 * seconds}" drop AppendEntries to follower for=100ms
    when "some(commitIndex >= ${6 * seconds})" partition leader/rest for=500ms
    when "respond write value>=${8 * seconds}" C2 read x
    when "operation write value>=${9 * seconds} then receive AppendEntries" pause it for=100ms`,
    () => raft,
  );
  return present(parsed.ok ? parsed.value : undefined, 'scenario');
}

/** The processor time of so many runs, and the memory that they keep. */
function costOf(scenario: Scenario, count: number): Record<'time' | 'memory', number> {
  const before = memoryInUse();
  const start = process.cpuUsage();
  const runs = Array.from({ length: count }, () => runToEnd(scenario, raft));
  const { user, system } = process.cpuUsage(start);
  return { time: user + system, memory: (memoryInUse() - before) / runs.length };
}

function memoryInUse(): number {
  // The second collection finishes freeing array buffers.
  collectGarbage();
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
