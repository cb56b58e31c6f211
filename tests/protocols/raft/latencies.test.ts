import { describe, expect, it } from 'vitest';
import type { Operation } from '../../../src/core/model/trace/trace-event.ts';
import { diagrams, quantile, readLatencies } from '../../../src/protocols/raft/figures/diagrams.ts';
import { noReads } from '../../../src/protocols/raft/figures/read-strings.ts';
import { runText } from '../../support/gallery-run.ts';

const read = (invoke: number, answered: number | null): Operation => ({
  client: 'C1',
  op: 'read',
  key: 'x',
  invoke,
  return: answered,
  result: null,
  status: answered === null ? 'unknown' : 'ok',
});

describe('latencies of reads', () => {
  it('counts answers and those that never came, and leaves writes out', () => {
    const write: Operation = { ...read(0, 500), op: 'write', value: '1' };
    expect(readLatencies([read(10, 40), read(50, 60), read(70, null), write])).toEqual({ spent: [10, 30], asked: 3 });
  });

  it('has quantiles by rank', () => {
    expect(quantile([], 0.5)).toBeUndefined();
    expect(quantile([1, 2, 3, 4], 0.5)).toBe(2);
    expect(quantile([1, 2, 3, 4], 0.99)).toBe(4);
  });
});

describe('the figure of reads', () => {
  /** Its words, and how often it paused while it simulated. */
  function prepared(request: string) {
    const work = diagrams.reads.prepare(runText(`raft duration=2s\n@1s C1 ${request}`));
    for (let pauses = 0; ; pauses += 1) {
      const { done, value: draw } = work.next();
      if (done) return { pauses, words: draw({ width: 700 }).map(({ words }) => words) };
    }
  }

  it('says that nobody reads without simulating anything', () => {
    expect(prepared('write x')).toEqual({ pauses: 0, words: [noReads] });
  });

  it('simulates each of the six ways to read if a client reads', () => {
    const { pauses, words } = prepared('read x');
    expect(pauses).toBeGreaterThanOrEqual(6);
    expect(words).not.toContain(noReads);
  });
});
