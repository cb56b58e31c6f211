import { describe, expect, it } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { begin, runToEnd } from '../../../../src/core/sim/engine/simulation.ts';
import type { SnapshotSource } from '../../../../src/store/snapshot.ts';
import { scenarioOf } from '../../../laws/run.ts';
import { fakeFrames } from '../../../support/fake-frames.ts';

const frames = fakeFrames();
const { scenario, protocol } = scenarioOf('raft seed=42 duration=1s');
const [begun, whole] = [begin(scenario, protocol), runToEnd(scenario, protocol)];
const upTo = (reached: number) => ({ ...begun, reached });

/** Each render takes `renderMs`. */
async function watch(first: Partial<SnapshotSource>, renderMs = 0) {
  const { createSnapshots } = await import('../../../../src/app/base/browser/snapshots.ts');
  const window = { from: 0, to: 1000 };
  const store = createStore<SnapshotSource>(() => ({
    cursor: 10,
    playing: false,
    window,
    simulation: whole,
    ...first,
  }));
  const snapshots = createSnapshots(store, (state) => state);
  snapshots.subscribe(() => frames.work(renderMs));
  const change = (next: Partial<SnapshotSource>) => {
    store.setState(next);
    return snapshots.getState();
  };
  return { change, shown: snapshots.getState };
}

describe('what React draws of a run', () => {
  it.each([
    [0, 12],
    [20, 5],
  ])('goes on in steps while it plays, in fewer where a render takes %d ms', async (renderMs, steps) => {
    const { change, shown } = await watch({ playing: true }, renderMs);
    const cursors = new Set<number>();
    for (let frame = 1; frame <= 60; frame += 1) {
      change({ cursor: 10 + frame });
      frames.next();
      cursors.add(shown().cursor);
    }
    expect(cursors.size).toBe(steps);
  });

  it.each<[string, Partial<SnapshotSource>]>([
    ['a pause', { playing: false, cursor: 26 }],
    ['a seek backwards, for a run may have become shorter', { cursor: 5 }],
    ['a view that moves', { cursor: 1010, window: { from: 1000, to: 2000 } }],
    ['another run', { cursor: 26, simulation: begin({ ...scenario, seed: 7 }, protocol) }],
  ])('follows at once: %s', async (_, next) => {
    const { change } = await watch({ playing: true });
    expect(change(next).cursor).toBe(next.cursor);
  });

  it('shows an edit and the step to its fault together', async () => {
    const { change } = await watch({ playing: true });
    change({ simulation: { ...whole, scenario: { ...scenario, seed: 7 } } });
    expect(change({ cursor: 11 }).cursor).toBe(11);
    await Promise.resolve();
    expect(change({ cursor: 12 }).cursor).toBe(11);
  });

  it('follows a dragged fault in steps, and its release at once', async () => {
    const { change } = await watch({ selection: { kind: 'fault', fault: 0 } });
    const edited = (seed: number) => begin({ ...scenario, seed }, protocol);
    const [first, second, third] = [edited(1), edited(2), edited(3)];
    expect(change({ isDragging: true, simulation: first }).simulation).toBe(first);
    expect(change({ simulation: second }).simulation).toBe(first);
    expect(change({ isDragging: false, simulation: third }).simulation).toBe(third);
  });

  it('follows each move at once where no timeline does, as soon as the run has reached the playhead', async () => {
    const { change } = await watch({ selection: { kind: 'fault', fault: 0 }, hasTimeline: false });
    const [first, second] = [1, 2].map((seed) => ({ ...upTo(500), scenario: { ...scenario, seed } }));
    change({ isDragging: true, simulation: first });
    expect(change({ simulation: { ...second, reached: 5 } }).simulation).toBe(first);
    expect(change({ simulation: second }).simulation).toBe(second);
  });

  it('waits beside a timeline until a move has reached the playhead', async () => {
    const { change, shown } = await watch({
      selection: { kind: 'fault', fault: 0 },
      hasTimeline: true,
      isDragging: true,
    });
    const moved = { ...upTo(500), scenario: { ...scenario, seed: 1 } };
    change({ simulation: { ...moved, reached: 5 } });
    frames.next(30);
    expect(shown().simulation).toBe(whole);
    change({ simulation: moved });
    frames.next(30);
    expect(shown().simulation).toBe(moved);
  });

  it('grows in steps, and at once when it reaches the playhead or its end', async () => {
    const { change } = await watch({ cursor: 500, simulation: upTo(1) });
    expect(change({ simulation: upTo(2) }).simulation.reached).toBe(1);
    expect(change({ simulation: upTo(500) }).simulation.reached).toBe(500);
    expect(change({ simulation: whole }).simulation).toBe(whole);
  });

  it('shows growth outside the view after a second, even if nothing else changes', async () => {
    const { change, shown } = await watch({ simulation: upTo(5000) });
    change({ simulation: upTo(6000) });
    frames.next(50);
    expect(shown().simulation.reached).toBe(5000);
    frames.next(20);
    expect(shown().simulation.reached).toBe(6000);
  });
});
