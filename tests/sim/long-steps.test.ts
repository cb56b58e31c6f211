/** A step that does as much as the run is long is done over many slices, and nothing shows it. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/base/at-once.ts';
import type { Pieces } from '../../src/base/pieces.ts';
import { limitMet } from '../../src/scenario/limit-met.ts';
import { attempt, inPieces } from '../../src/sim/in-pieces.ts';
import { advance, amend, begin, runToEnd, type Simulation, worldAt } from '../../src/sim/simulation.ts';
import { traceHash } from '../../src/sim/trace-json.ts';
import { scenarioOf } from '../laws/run.ts';

const crowd = (...asks: readonly string[]) =>
  Array.from({ length: 8 }, (_, row) => `@${row}ms..9s every=40ms C${row + 1} ${asks[row % asks.length]}`).join('\n');
const LONGEST = 'v'.repeat(256);

/** Each with the hash that its trace had when every step was done at once. */
const RUNS = [
  [
    'Raft applies its log again',
    `raft processes=3 clients=8 duration=10s\n${crowd('write x')}\n@8s..9s crash S2`,
    '5e81090e0fac15be',
  ],
  [
    'a replica replays its log',
    `smr clients=8 duration=10s\n${crowd('append x')}\n@8s..9s crash S2`,
    '38806f6e8d5315de',
  ],
  [
    'a server of a chain starts again',
    `chain clients=8 duration=10s\n${crowd('write x')}\n@8s..9s crash S2`,
    'b42a06987761a352',
  ],
] as const;

/** Slices of little work up to the first that stands inside a step, at 9 s or later. */
function untilInsideAStep(text: string): Simulation {
  const { scenario, protocol } = scenarioOf(text);
  let run = advance(begin(scenario, protocol), 8_999_999);
  while (run.reached < 9_900_000) {
    const further = advance(run, 9_900_000, 1);
    if (further.trace === run.trace && further.reached === run.reached) return further;
    run = further;
  }
  throw new Error('no step was long');
}

/** Quicker than its hash: what is found, and some events with their clocks. */
function gistOf({ trace, verdicts, matches }: Simulation) {
  const events = Array.from({ length: 200 }, (_, place) => trace.event(trace.length - 1 - 50 * place));
  return { length: trace.length, verdicts, matches, events };
}

describe.each(RUNS)('where %s', (_, text, hash) => {
  const { scenario, protocol } = scenarioOf(text);

  it('no slice writes the whole log, and the trace is the one that it always was', () => {
    let run = begin(scenario, protocol);
    const writer = run.trace.extend();
    let most = 0;
    while (run.status === 'running') {
      const before = writer.length;
      run = advance(run, scenario.duration, 50);
      most = Math.max(most, writer.length - before);
    }
    expect(most).toBeLessThan(700);
    expect(traceHash(run.trace)).toBe(hash);
    expect(gistOf(run)).toEqual(gistOf(runToEnd(scenario, protocol)));
  });

  it('the run can be looked at, edited and taken further twice from inside the step', () => {
    const inside = untilInsideAStep(text);
    expect(worldAt(inside, scenario.duration).at).toBe(inside.reached);
    const renamed = amend(inside, { ...scenario });
    const shorter = { ...scenario, duration: 9_500_000 };
    const edited = amend(inside, shorter);
    // Others go on first, each a little, and write where the step was about to.
    const beside = advance(renamed, scenario.duration, 1);
    const whole = gistOf(runToEnd(scenario, protocol));
    for (const run of [inside, beside, inside]) expect(gistOf(advance(run, scenario.duration))).toEqual(whole);
    expect(gistOf(advance(edited, shorter.duration))).toEqual(gistOf(runToEnd(shorter, protocol)));
  });
});

describe('work in pieces inside a handler', () => {
  function* counting(log: string[], name: string, pieces: number): Pieces<number> {
    for (let piece = 1; piece <= pieces; piece += 1) {
      if (piece > 1) yield;
      log.push(`${name}${piece}`);
    }
    return pieces;
  }

  it('is done once and in order, though the handler is called again', () => {
    const log: string[] = [];
    const handle = () => ['a', 'b', 'c'].map((name, place) => inPieces(counting(log, name, [2, 1, 3][place] ?? 0)));
    const rest = attempt(handle, (value) => void log.push(value.join('+')));
    expect(log).toEqual(['a1']);
    if (rest !== undefined) atOnce(rest);
    expect(log).toEqual(['a1', 'a2', 'b1', 'c1', 'c2', 'c3', '2+1+3']);
  });

  it('is done at once where nobody can wait, also after a handler has failed', () => {
    const failing = () => {
      throw new Error('its own');
    };
    expect(() => attempt(failing, () => undefined)).toThrow('its own');
    expect(inPieces(counting([], 'a', 3))).toBe(3);
  });
});

describe('a run whose values grow and grow', () => {
  it.each(['raft', 'chain'])('stops and says why, at the same event however it is sliced: %s', (id) => {
    const { scenario, protocol } = scenarioOf(
      `${id} clients=1 duration=600s\n@0s..600s every=50ms C1 append x=${LONGEST}`,
    );
    const run = runToEnd(scenario, protocol);
    expect(limitMet(run)).toMatch(/^The run stops at [\d.]+ s: all versions of its values reach 500 MB/);
    let sliced = begin(scenario, protocol);
    while (sliced.status === 'running') sliced = advance(sliced, scenario.duration, 997);
    expect([sliced.trace.length, sliced.reached]).toEqual([run.trace.length, run.reached]);
  });
});
