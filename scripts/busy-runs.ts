/**
 * The longest slice of computing where the past has piled up: every protocol under each of its operations and flaws, as
 * busy as a scenario may be, and then faults.
 * Arguments: a pattern for the names of runs, and for how many real seconds each piles up.
 */
import { loadSearch } from '../src/check/monitor.ts';
import { protocols } from '../src/protocols/catalog.ts';
import { limitMet } from '../src/scenario/limit-met.ts';
import { parseText } from '../src/scenario/text.ts';
import { loadTables } from '../src/sim/actor.ts';
import { loadShelves } from '../src/sim/keyframe.ts';
import { MAX_EVENTS } from '../src/sim/limits.ts';
import type { ProtocolDefinition } from '../src/sim/protocol.ts';
import type { Scenario, TrueTime } from '../src/sim/scenario.ts';
import { begin, rewind, type Simulation, worldAt } from '../src/sim/simulation.ts';
import { advanceFor } from '../src/store/slices.ts';
import { flawsOf, loadsOf } from './busy-loads.ts';
import { LIMIT_MS, timed } from './timed.ts';

const [pattern = '', seconds = '3'] = process.argv.slice(2);
/** As playback does it, real ms. */
const FRAME_MS = 5;
/** Leaves room for the faults: in time, µs, and in events. */
const LATEST = 580_000_000;
const MOST_EVENTS = 0.7 * MAX_EVENTS;
const FAULTS_LAST = 15_000_000;

/** From `start` on, ms: each of five processes crashes, then all of them; one is cut off, one is paused. */
function lateFaults({ processes }: Scenario, start: number): string[] {
  const during = (second: number) => `@${start + second * 1000}ms..${start + second * 1000 + 700}ms`;
  return [
    ...processes.slice(0, 5).map((id, index) => `${during(index * 1.5)} crash ${id}`),
    ...processes.map((id) => `${during(8)} crash ${id}`),
    `${during(11)} isolate ${processes[0]}`,
    `${during(13)} pause ${processes.at(-1)}`,
  ];
}

function follow(from: Simulation, until: TrueTime, most: number, blocks: number[]): Simulation {
  const end = performance.now() + Number(seconds) * 1000;
  let run = from;
  while (run.status === 'running' && run.reached < until && run.trace.length < most && performance.now() < end)
    run = timed(blocks, () => advanceFor(run, until, FRAME_MS));
  return run;
}

function visit(protocol: ProtocolDefinition, name: string, texts: readonly string[]): number {
  const read = (text: string) => parseText(text, () => protocol);
  const text = texts.find((one) => read(one).ok);
  const busy = read(text ?? '');
  if (!busy.ok) return say(`${name}: the protocol does not take it`, 0);
  const blocks: number[] = [];
  const piled = follow(begin(busy.value, protocol), LATEST, MOST_EVENTS, blocks);
  const faults = lateFaults(busy.value, Math.floor(piled.reached / 1000) + 1);
  const faulty = read([text, ...faults.filter((fault) => read(`${text?.split('\n')[0]}\n${fault}`).ok)].join('\n'));
  if (!faulty.ok) throw new Error(`${name}: ${JSON.stringify(faulty.error)}`);
  const [amended] = timed(blocks, () => rewind(piled, faulty.value));
  const after = follow(amended, piled.reached + FAULTS_LAST, MAX_EVENTS, blocks);
  // Some claims are decided only at the end.
  const [ending] = timed(blocks, () => rewind(after, { ...after.scenario, duration: after.reached + 1 }));
  const run = follow(ending, after.reached + 1, MAX_EVENTS, blocks);
  for (let part = 20; part >= 0; part -= 1)
    timed(blocks, () => worldAt(run, piled.reached + Math.floor(((run.reached - piled.reached) * part) / 20)));
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  const size = `${run.trace.length} events, ${((heapUsed + arrayBuffers) / 1e6).toFixed(0)} MB`;
  const span = `${(piled.reached / 1e6).toFixed(0)} to ${(run.reached / 1e6).toFixed(0)} s`;
  const longest = blocks.reduce((most, ms) => Math.max(most, ms));
  return say(`${name} (faults from ${span}, ${size}${limitMet(run) === undefined ? '' : ', at a limit'})`, longest);
}

function say(run: string, ms: number): number {
  process.stdout.write(`${run.padEnd(100)}${ms.toFixed(0).padStart(6)} ms\n`);
  return ms;
}

await Promise.all([loadTables(), loadShelves(), loadSearch()]);
const longest = protocols.flatMap((protocol) =>
  [...loadsOf(protocol), ...flawsOf(protocol)]
    .filter(([name]) => new RegExp(pattern).test(name))
    .map(([name, texts]) => visit(protocol, name, texts)),
);
const over = longest.filter((ms) => ms > LIMIT_MS).length;
process.stdout.write(`busy runs with a block longer than ${LIMIT_MS} ms: ${over} of ${longest.length}\n`);
