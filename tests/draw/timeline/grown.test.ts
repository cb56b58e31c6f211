import { describe, expect, it } from 'vitest';
import { advance, begin, runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { grownSpans, type KnownSpans, laneSpansOf } from '../../../src/draw/timeline/lanes/lane-spans.ts';
import { callsOf, intervalsIn, type KnownCalls } from '../../../src/draw/timeline/lanes/operations.ts';

import { scenarioOf } from '../../laws/run.ts';

/** With crashes and losses: some roles end late, some calls are answered late or never. */
const { scenario, protocol } = scenarioOf(`raft clients=2 duration=4s
network loss=10% delay=1..200ms
@100ms..4s every=50ms C1 write x
@120ms..4s every=90ms C2 read x
@1s..1500ms crash S1
@2s..2500ms pause S2`);

describe('a timeline of a run that grows', () => {
  it('shows what one made anew would show, and keeps what did not change', () => {
    let run = begin(scenario, protocol);
    let spans: KnownSpans | undefined;

    let calls: KnownCalls | undefined;
    let kept = 0;

    while (run.status === 'running') {
      run = advance(run, scenario.duration, 100);
      const { trace } = run;
      const next = grownSpans(trace, undefined, spans);
      expect(next.spans).toEqual(laneSpansOf(trace));
      if (next.spans === spans?.spans) kept += 1;
      spans = next;
      calls = callsOf(trace, calls);
      const shown = ({ byLane }: KnownCalls) => byLane.flatMap((own) => intervalsIn(own, 0, Infinity, 1000));
      expect(shown(calls)).toEqual(shown(callsOf(trace)));
      expect(
        shown(calls)
          .sort((a, b) => a.index - b.index)
          .map(({ operation }) => operation),
      ).toEqual(trace.operations);
    }
    expect(kept).toBeGreaterThan(3);
  });

  it('has the operations of a long run in pieces as at once', () => {
    const long = () => runToEnd({ ...scenario, duration: 40_000_000 }, protocol).trace;
    const trace = long();
    expect([...trace.readOperations()].length).toBeGreaterThan(1);
    expect(trace.operations).toEqual(long().operations);
  });
});
