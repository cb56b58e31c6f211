/** Longest time for which the page's thread is held: over every run of the gallery, and over runs made to be hard. */
import type { Result } from '../src/base/result.ts';
import { protocols } from '../src/protocols/catalog.ts';
import { readingScenario } from '../src/scenario/text-or-json.ts';
import type { Scenario } from '../src/sim/scenario.ts';
import { worldAt } from '../src/sim/simulation.ts';
import { createSession, isHeading, type SessionStore } from '../src/store/session.ts';
import { HARD } from './hard-runs.ts';
import { LIMIT_MS, timed } from './timed.ts';

/** As playback does it. */
const FRAME_MS = 5;
const HEADING_MS = 12;
const LOOKS = 20;
/** Frames that a hard run is followed for: a whole one can take minutes. */
const MOST_FRAMES = 500;

interface Block {
  readonly ms: number;
  readonly run: string;
}
const longest = new Map<string, Block>();
const blocks: number[] = [];

function time<Value>(what: string, run: string, work: () => Value): Value {
  const value = timed(blocks, work);
  const ms = blocks.at(-1) ?? 0;
  if (ms > (longest.get(what)?.ms ?? 0)) longest.set(what, { ms, run });
  return value;
}

function follow(session: SessionStore, run: string, most: number): void {
  for (let frame = 0; frame < most && session.getState().simulation.status === 'running'; frame += 1) {
    const state = session.getState();
    const ms = isHeading(state) ? HEADING_MS : FRAME_MS;
    time('frame of playback', run, () => session.compute(state.simulation.scenario.duration, ms));
  }
}

function look(session: SessionStore, run: string): void {
  const { simulation } = session.getState();
  for (let index = 1; index <= LOOKS; index += 1) {
    const at = Math.floor(((index * 0.618034) % 1) * Math.max(simulation.reached, 0));
    time('world at a moment', run, () => worldAt(simulation, at));
  }
}

/** In steps, between which the page draws. */
function read(text: string, run: string): Result<Scenario> {
  const reading = readingScenario(text, (one) => protocols.find(({ id }) => id === one));
  for (;;) {
    const step = time('reading the text', run, () => reading.next());
    if (step.done === true) return step.value;
  }
}

function visit(text: string, run: string, opensAt = 0, most = MOST_FRAMES): void {
  const id = /^\s*([\w-]+)/.exec(text)?.[1];
  const protocol = protocols.find((one) => one.id === id);
  const scenario = read(text, run);
  if (!scenario.ok || protocol === undefined) throw new Error(`${run}: ${JSON.stringify(scenario)}`);
  const session = time('open', run, () => createSession(scenario.value, protocol));
  time('seek', run, () => session.seek(opensAt));
  follow(session, run, most);
  look(session, run);
  const { reached } = session.getState().simulation;
  const at = Math.max(0, Math.floor(reached / 2));
  const process = scenario.value.processes[0] ?? '';
  const skew = (now: Scenario): Scenario => ({
    ...now,
    faults: [...now.faults, { kind: 'skew', process, at, by: 1000 }],
  });
  time('edit in the middle', run, () => session.edit(skew, 'skew'));
  time('edit of the seed', run, () => session.edit((now) => ({ ...now, seed: now.seed + 1 }), 'seed'));
  follow(session, run, 50);
  time('undo', run, () => session.undo());
  look(session, run);
}

const only = process.argv[2];
for (const { id, gallery } of protocols)
  for (const run of gallery)
    if (only === undefined || `${id}/${run.path}`.includes(only)) visit(run.text, `${id}/${run.path}`, run.opensAt);
for (const [name, text] of Object.entries(HARD)) {
  if (only !== undefined && !name.includes(only)) continue;
  const [start, before] = [performance.now(), blocks.length];
  visit(text, name);
  const most = Math.max(...blocks.slice(before));
  say(`${name}, longest block, ms`, most, `${((performance.now() - start) / 1000).toFixed(0)} s`);
}
for (const [what, { ms, run }] of longest) say(`longest ${what}, ms`, ms, `≤ ${LIMIT_MS}; ${run}`);
say('blocks longer than 50 ms', blocks.filter((ms) => ms > LIMIT_MS).length, `of ${blocks.length}`);

function say(figure: string, value: number, aim: string): void {
  process.stdout.write(`${figure.padEnd(72)}${value.toFixed(1).padStart(9)}   (${aim})\n`);
}
