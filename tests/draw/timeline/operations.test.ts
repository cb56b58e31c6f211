import { describe, expect, it } from 'vitest';
import { mergeAdjacentBoxes } from '../../../src/draw/timeline/lanes/draw-operations.ts';
import { callsOf, intervalsIn, outcomeText } from '../../../src/draw/timeline/lanes/operations.ts';
import { consensus } from '../../../src/protocols/consensus/index.ts';
import { HandTrace } from '../../support/hand-trace.ts';

describe('operations of clients', () => {
  const run = new HandTrace(['S1'], ['C1']);
  run.operation(10, 30, 'C1', { op: 'write', key: 'x', value: '3' }, 'ok');
  run.operation(20, 40, 'C1', { op: 'read', key: 'x' }, '5');
  run.operation(50, undefined, 'C1', { op: 'write', key: 'x', value: '9' });
  run.operation(80, 90, 'C1', { op: 'read', key: 'y' });
  const trace = run.done();
  const calls = callsOf(trace).byLane[1];
  it('lie beside each other where they overlap', () => {
    expect(calls && intervalsIn(calls, 0, Infinity, 100).map((interval) => interval.row)).toEqual([0, 1, 0, 0]);
  });
  it('are found by the window, those that began before it included', () => {
    const found = intervalsIn(calls as NonNullable<typeof calls>, 35_000, 60_000, 100);
    expect(found.map((interval) => interval.index)).toEqual([1, 2]);
  });
  it('are those of the trace', () => {
    expect(calls && intervalsIn(calls, 0, Infinity, 100).map(({ operation }) => operation)).toEqual(trace.operations);
  });
  it('are thinned where they would cover each other, but one without an answer never behind one that has one', () => {
    expect(calls && intervalsIn(calls, 0, Infinity, 100, 1e6).map(({ index }) => index)).toEqual([0, 1, 2]);
  });
  it('are one bar where they touch in a row, and a pause between them stays a gap', () => {
    const bar = (x: number, width: number, y = 0) => ({ x, y, width, height: 5 });
    const boxes = [bar(0, 10), bar(1, 2, 6), bar(2, 2), bar(10.5, 2), bar(14, 2)];
    expect(mergeAdjacentBoxes(boxes)).toEqual([bar(0, 12.5), bar(1, 2, 6), bar(14, 2)]);
  });
  it('say what was asked and what came of it', () => {
    expect(trace.operations.map((operation) => outcomeText(operation))).toEqual([
      'x=3 ok',
      'read x = 5',
      'x=9 …no reply',
      'read y = ∅',
    ]);
  });
  it('say who won where the protocol has words for it', () => {
    const [write] = trace.operations;
    expect(write && outcomeText(write, consensus.outcomeOf?.({ ...write, result: 'red' }))).toBe('x=3: red won');
  });
});
