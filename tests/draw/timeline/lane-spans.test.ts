import { describe, expect, it } from 'vitest';
import { advance, amend, begin } from '../../../src/core/sim/engine/simulation.ts';
import {
  epochOf,
  grownSpans,
  type KnownSpans,
  laneSpansOf,
  spansIn,
} from '../../../src/draw/timeline/lanes/lane-spans.ts';
import { scenarioOf } from '../../laws/run.ts';
import { HandTrace } from '../../support/hand-trace.ts';

describe('the span of a lane', () => {
  it('ends a role with a crash and begins anew after it', () => {
    const run = new HandTrace(['S1']);
    run.step(0, 'S1', 'role', { role: 'leader', term: 1 });
    run.mark(5, 'S1', 'crash');
    run.mark(9, 'S1', 'restart');
    run.step(9, 'S1', 'role', { role: 'follower', term: 1 });
    const span = laneSpansOf(run.done()).lanes[0];
    expect(span?.roles.map((span) => [span.from, span.to, span.role])).toEqual([
      [0, 5_000, 'leader'],
      [9_000, Infinity, 'follower'],
    ]);
    expect(span?.outages).toEqual([{ kind: 'down', from: 5_000, to: 9_000, ended: true }]);
  });
  it('knows which faults found nothing to act on', () => {
    const run = new HandTrace(['S1']);
    run.moot(3, 2);
    expect([...laneSpansOf(run.done()).moot]).toEqual([2]);
  });
  it('of a process that never says what it is keeps the role it had first, also after a restart', () => {
    const run = new HandTrace(['S1', 'S2'], ['C1']);
    run.step(2, 'S2', 'role', { role: 'leader', term: 1 });
    run.mark(5, 'S1', 'crash');
    run.mark(9, 'S1', 'restart');
    const { lanes } = laneSpansOf(run.done(), ['sending', 'follower', undefined]);
    expect(lanes.map(({ roles }) => roles.map((span) => [span.from, span.to, span.role]))).toEqual([
      [
        [0, 5_000, 'sending'],
        [9_000, Infinity, 'sending'],
      ],
      [
        [0, 2_000, undefined],
        [2_000, Infinity, 'leader'],
      ],
      [[0, Infinity, undefined]],
    ]);
  });
});

it('writes the number of a role with its name, and a ballot with whose it is', () => {
  expect(epochOf({ role: 'holder', token: 34 })).toEqual({ value: 34, name: 'token', text: 'token 34' });
  expect(epochOf({ role: 'proposer', ballot: { round: 2, process: 'P1' } })).toEqual({
    value: 2,
    name: 'ballot',
    text: 'ballot 2.P1',
  });
  expect(epochOf({ role: 'idle' })).toBeUndefined();
});

describe('spans of a least length', () => {
  it('are all found, however many short ones lie between them', () => {
    let to = 0;
    const spans = Array.from({ length: 300 }, (_, index) => {
      const from = to;
      to += 1 + ((index * index) % 13);
      return { from, to };
    });
    for (const least of [0, 1, 5, 10, 13, 14])
      expect(spansIn(spans, 100, 1500, least)).toEqual(
        spans.filter((span) => span.to > 100 && span.from <= 1500 && span.to - span.from >= least),
      );
  });
});

it('an edited run is read on from what it shares with the one before', () => {
  const text = 'raft duration=20s\n@2s..3s crash S1\n@6s..9s pause S2\n@12s..14s crash S3\n@15s..16s crash S4';
  const { scenario, protocol } = scenarioOf(text);
  let run = begin(scenario, protocol);
  let known: KnownSpans | undefined;
  for (let second = 1; second <= 20; second += 1) {
    run = advance(run, second * 1_000_000);
    known = grownSpans(run.trace, undefined, known);
  }
  const edited = scenarioOf(text.replace('@12s..14s crash S3', '@11s..17s crash S5')).scenario;
  const { trace } = advance(amend(run, edited), edited.duration);
  const { spans, stop } = grownSpans(trace, undefined, known);
  expect(spans).toEqual(laneSpansOf(trace));
  expect(stop.earlier?.end).toBeGreaterThan(trace.countAt(3_000_000));
});
