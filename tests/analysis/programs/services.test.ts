import { describe, expect, it } from 'vitest';
import { parseExact, stringifyExact } from '../../../src/analysis/programs/exact-json.ts';
import { initialService, type ServiceName, serve } from '../../../src/analysis/programs/services/services.ts';
import type { Body } from '../../../src/analysis/programs/workloads/workload.ts';
import { draw } from '../../../src/core/sim/randomness.ts';

function open(name: ServiceName, seed = 1) {
  let state = initialService(name);
  let draws = 0;
  return (request: Body, sender = 'n0'): Body => {
    const [next, answer] = serve(state, sender, request, () => draw(seed, `${draws++}`));
    state = next;
    return answer;
  };
}
const times = <Item>(length: number, make: (index: number) => Item) => Array.from({ length }, (_, at) => make(at));
const READ = { type: 'read', key: 1 };

describe('the services', () => {
  it.each(['lin-kv', 'seq-kv'] as const)('%s is a plain store for a single sender', (name) => {
    const ask = open(name);
    const cas = { type: 'cas', key: 1, from: { a: 1, b: 2 }, to: { b: 2, a: 1 } };
    expect([ask(READ).code, ask(cas).code]).toEqual([20, 20]);
    expect(ask({ ...cas, create_if_not_exists: true }).type).toBe('cas_ok');
    expect(ask({ ...cas, to: null }).type).toBe('cas_ok');
    expect(ask({ ...cas, create_if_not_exists: true }).code).toBe(22);
    expect(ask(READ)).toEqual({ type: 'read_ok', value: null });
    expect([ask({ ...READ, key: '1' }).code, ask({ type: 'delete' }).code]).toEqual([20, 10]);
  });

  it('seq-kv gives stale reads that never go back, and a fresh one after a write', () => {
    const ask = open('seq-kv');
    times(100, (value) => ask({ type: 'write', key: 1, value }));
    const values = times(30, () => Number(ask(READ, 'n1').value));
    expect(values[0]).toBeLessThan(99);
    expect(values).toEqual(values.toSorted((a, b) => a - b));
    expect(values.at(-1)).toBe(99);
    ask({ type: 'write', key: 2, value: 0 }, 'n2');
    expect(ask(READ, 'n2').value).toBe(99);
  });

  it('lww-kv disagrees for a while, and then converges', () => {
    const runs = times(20, (seed) => {
      const ask = open('lww-kv', seed);
      times(4, (value) => ask({ type: 'write', key: 1, value }));
      return times(60, () => ask(READ).value);
    });
    expect(runs.some((values) => new Set(values).size > 1)).toBe(true);
    for (const values of runs) expect(new Set(values.slice(40)).size).toBe(1);
  });

  it('lin-tso counts from 0', () => {
    const ask = open('lin-tso');
    expect(times(3, () => ask({ type: 'ts' }).ts)).toEqual([0, 1, 2]);
  });

  it('keep 64-bit integers', () => {
    const ask = open('lin-kv');
    const text = '[9007199254740993,-9007199254740993,"\\"9007199254740993",0.1234567890123456]';
    ask({ type: 'write', key: 1, value: parseExact(text) });
    expect(stringifyExact(ask(READ).value ?? null)).toBe(text);
  });
});
