import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Output, Program, StartProgram } from '../../../src/analysis/programs/program.ts';
import { hostPrograms } from '../../../src/analysis/programs/wasm/host.ts';
import { MIB } from '../../../src/analysis/programs/wasm/limits.ts';
import type { GoModule } from '../../../src/analysis/programs/wasm/load-module.ts';
import { BUILD_TIMEOUT_MS, goFolder, goModule, hasGo } from './go.ts';

const SECOND = 1_000_000;
const request = (echo = 'hello') => JSON.stringify({ src: 'c1', dest: 'n0', body: { type: 'echo', msg_id: 1, echo } });
const echoes = ({ lines }: Output) => lines.map((line) => JSON.parse(line).body.echo);

/** One step, and those that the program asks for in the following second. */
function settle(program: Program, now: number, line?: string): Output {
  let all = program.step(now, line);
  while (all.wakeAt !== undefined && all.wakeAt < now + SECOND) {
    const next = program.step(all.wakeAt);
    all = { ...next, lines: [...all.lines, ...next.lines], log: [...all.log, ...next.log] };
  }
  return all;
}

function started(start: StartProgram, node = 'n0', seed = 1): Program {
  const program = start(node, seed);
  program.step(0);
  return program;
}

/** Sends requests until the program ends, at most `count`. */
function answered(program: Program, count: number) {
  for (let answers = 0; answers < count; answers += 1) {
    const { ended } = settle(program, (answers + 1) * SECOND, request());
    if (ended !== undefined) return { answers, ended };
  }
  return { answers: count };
}

describe.skipIf(!hasGo)('a Go program on the virtual clock (needs Go)', () => {
  let module: GoModule;
  beforeAll(async () => {
    module = await goModule('quirks');
  }, BUILD_TIMEOUT_MS);
  const host = (...args: string[]) => hostPrograms(module, args);
  const ask = (...args: string[]) => settle(started(host(...args)), SECOND, request());

  it('answers a line that is longer than its buffers, with characters of several bytes', () => {
    const text = 'é光🙂'.repeat(30_000);
    expect(echoes(started(host('none')).step(SECOND, request(text)))).toEqual([text]);
  });

  it('sleeps until its timer, whatever arrives meanwhile', () => {
    const program = started(host('sleep'));
    expect(program.step(SECOND, request('first')).lines).toEqual([]);
    program.step(2 * SECOND, request('second'));
    const { lines, wakeAt = 0 } = program.step(3 * SECOND);
    expect(lines).toEqual([]);
    expect(wakeAt / SECOND).toBeCloseTo(4, 3);
    expect(echoes(program.step(wakeAt))).toEqual(['first']);
  });

  it('takes math/rand, crypto/rand and the order of maps from the seed', () => {
    const draws = (seed: number) => started(host('random'), 'n0', seed).step(SECOND, request()).log;
    expect(draws(1)).toEqual(draws(1));
    expect(new Set([...draws(1), ...draws(2)]).size).toBe(6);
  });

  it('reads a later time than the node that ran before it in the same instant', () => {
    const start = host('time');
    const programs = [started(start, 'n0'), started(start, 'n1')];
    const [first, second] = programs.map((program) => BigInt(program.step(SECOND, request()).log[0]));
    expect(second).toBeGreaterThan(first);
  });

  it('gets its arguments', () => {
    expect(ask('arguments', '--name', 'a b', '', 'é').log).toEqual(['["--name" "a b" "" "é"]']);
  });

  it('sees neither the files nor the environment of the machine', () => {
    expect(ask('look-around', join(goFolder('quirks'), 'main.go')).log).toEqual(['true [HOME=/]']);
  });

  it.each(['log-file', 'signal', 'watch-clock'])('keeps answering with %s', (quirk) => {
    const program = started(host(quirk));
    for (const at of [SECOND, 2 * SECOND]) expect(echoes(settle(program, at, request()))).toEqual(['hello']);
  });

  it.each([
    ['panic', 'exit', 'exit code 2 (panic: assignment to entry in nil map)'],
    ['deadlock', 'exit', 'all goroutines are asleep'],
    ['recursion', 'exit', 'overflowed its stack'],
    ['read-back', 'exit', 'read a file back'],
    ['copy-loop', 'loop', 'endless loop'],
    ['flood', 'flood', '16 MiB to standard output'],
    ['log-flood', 'flood', '16 MiB to standard error'],
  ])('ends on %s, and says why', (quirk, kind, detail) => {
    expect(ask(quirk).ended).toEqual({ kind, detail: expect.stringContaining(detail) });
  });

  it('keeps its last words when it exits or loops', () => {
    expect(ask('exit')).toMatchObject({ log: ['no newline'], ended: { detail: 'ended with exit code 7' } });
    expect(ask('loop')).toMatchObject({ log: ['waiting for done'], ended: { kind: 'loop' } });
  });

  it('gets 256 MiB of memory', () => {
    const { answers, ended } = answered(started(host('leak')), 16);
    expect(answers).toBeGreaterThan(10);
    expect(ended).toEqual({ kind: 'memory', detail: 'needed more than 256 MiB of memory' });
  });

  it('shares a memory budget with the other nodes, and frees its part when it restarts', () => {
    const start = hostPrograms(module, ['leak'], { bytes: 96 * MIB, fuel: Infinity });
    // How much the runtime itself takes depends on the version of Go.
    const { answers, ended } = answered(started(start, 'n0'), 6);
    expect(answers).toBeGreaterThan(1);
    expect(ended?.detail).toContain('all nodes together above 96 MiB');
    expect(answered(started(start, 'n0'), answers)).toEqual({ answers });
    expect(answered(started(start, 'n1'), 1)).toEqual({ answers: 0, ended });
  });

  it('cannot compute for ever in small steps', () => {
    const start = hostPrograms(module, ['watch-clock'], { bytes: Infinity, fuel: 5_000_000 });
    const { answers, ended } = answered(started(start), 100);
    expect(answers).toBeGreaterThan(1);
    expect(ended?.detail).toContain('computing time');
  });
});
