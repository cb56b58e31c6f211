import { readFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { replayOf } from '../../../src/analysis/programs/replay.ts';
import { runVirtual } from '../../../src/analysis/programs/run-virtual.ts';
import { LATENCY_DISTRIBUTIONS, NEMESIS_NAMES, settingsOf } from '../../../src/analysis/programs/settings.ts';
import { readTape } from '../../../src/analysis/programs/tape-file.ts';
import { advance, begin, runToEnd, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { expectReplay, flooding } from './toys.ts';

/** Never rewrite it: tapes of version 1 must open in every later release. */
const SAMPLE = readFileSync(new URL('./version-1.tape', import.meta.url));
const TEXT = gunzipSync(SAMPLE).toString();

function sample() {
  const tape = readTape(SAMPLE);
  if (!tape.ok) throw new Error(tape.error);
  return replayOf(tape.value);
}

describe('a tape', () => {
  it.each(LATENCY_DISTRIBUTIONS)(
    'replays to the same history and verdict under all faults and %s delays',
    (latencyDist) => {
      for (let seed = 0; seed < 4; seed += 1) {
        const faults = { nemesis: NEMESIS_NAMES, nemesisInterval: 0.1, latency: seed * 10, latencyDist };
        const settings = settingsOf({
          workload: 'broadcast',
          nodeCount: 2 + seed,
          concurrency: 4,
          timeLimit: 2,
          rate: 50,
          seed,
          ...faults,
        });
        const result = runVirtual(settings, flooding(true));
        expect(result.tape).toMatchObject({ mistake: undefined, stopped: undefined });
        expectReplay(result);
      }
    },
  );

  it('of version 1 shows its lost element, and has no verdict before its end', () => {
    const { scenario, protocol, result } = sample();
    const half = advance(begin(scenario, protocol, 8), 500_000);
    expect(half.verdicts.map(({ holds }) => holds)).toEqual([null, null]);
    const states = worldAt(half, 500_000).processes.map(({ snapshot }) => snapshot.context);
    const whole = advance(half, scenario.duration);
    expect(whole.verdicts.map(({ holds }) => holds)).toEqual([false, true]);
    expect(new Set(whole.verdicts[0]?.events.map((id) => whole.trace.subject(id)))).toEqual(
      new Set(result.judgement.operations),
    );
    expect(worldAt(whole, 500_000).processes.map(({ snapshot }) => snapshot.context)).toEqual(states);
  });

  it('gives no verdict on another scenario', () => {
    const { scenario, protocol } = sample();
    expect(runToEnd({ ...scenario, faults: [] }, protocol).verdicts.map(({ holds }) => holds)).toEqual([null, null]);
  });

  it.each([
    ['not a tape', ''],
    ['not a tape', 'protocol raft'],
    ['has version 2', TEXT.replace('"version":1', '"version":2')],
    ['--node-count', TEXT.replace('"nodeCount":3', '"nodeCount":1e9')],
    ['damaged in line 2', TEXT.replace('"send","n0"', '"send","constructor"')],
    ['ends after line 5', TEXT.split('\n').slice(0, 5).join('\n')],
    ['lists and objects', '['.repeat(20_000_001)],
    ['fewer lines', TEXT + TEXT],
    ['incomplete', SAMPLE.subarray(0, 500)],
    [
      'checksum',
      Buffer.concat([gzipSync(TEXT.replace('"message":0', '"message":7')).subarray(0, -8), SAMPLE.subarray(-8)]),
    ],
  ])('is refused with the cause: %s', (cause, file) => {
    expect(readTape(Buffer.from(file))).toEqual({ ok: false, error: expect.stringContaining(cause) });
  });

  it('is refused or plays to its end, whichever value is replaced', () => {
    const values = ['null', '-1', '0', '1e99', '"n1"', '"__proto__"', '[]', '{}'];
    const outcomes = [...TEXT.matchAll(/"[^"]*":?|\d+|null|true|false/g)]
      .filter(([token], place) => !token.endsWith(':') && (place < 100 || place % 5 === 0))
      .map(({ 0: token, index }, place) => {
        const tape = readTape(Buffer.from(TEXT.slice(0, index) + values[place % 8] + TEXT.slice(index + token.length)));
        if (!tape.ok) return 'refused';
        const { scenario, protocol } = replayOf(tape.value);
        return runToEnd(scenario, protocol).status;
      });
    expect(new Set(outcomes)).toEqual(new Set(['refused', 'finished']));
  });
});
