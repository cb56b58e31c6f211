/** The run and the playhead for React: at once after a user's action, and throttled while the run plays or grows. */
import { flushSync } from 'react-dom';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { isPointerAhead } from '../../../scheduling/follower.ts';
import { throttleToFrames } from '../../../scheduling/frame-loop.ts';
import { isCatchingUp } from '../../../store/session/state.ts';
import {
  canWait,
  coversView,
  SNAPSHOT_INTERVAL_MS,
  type Snapshot,
  type SnapshotSource,
} from '../../../store/snapshot.ts';

/** On a slow machine the interval is this many render times or frames, so that most of the time is free for input. */
const BACK_OFF = { renders: 12, frames: 4, maxMs: 320 } as const;
/** Growth outside the view is shown this rarely, because a new simulation invalidates every memo. Real ms. */
const GROWTH_INTERVAL_MS = 1000;

export function createSnapshots<State>(
  store: { readonly getState: () => State; readonly subscribe: (listener: () => void) => unknown },
  select: (state: State) => SnapshotSource,
): StoreApi<Snapshot> {
  let last = select(store.getState());
  let grownAt = 0;
  let renderMs = 0;
  let dragged: Simulation['scenario'] | undefined;
  const snapshots = createStore<Snapshot>(() => ({ cursor: last.cursor, simulation: last.simulation }));
  const publish = (next: SnapshotSource) => {
    if (next.simulation !== last.simulation) grownAt = performance.now();
    last = next;
    snapshots.setState({ cursor: next.cursor, simulation: next.simulation });
  };
  const publishSoon: () => void = throttleToFrames(
    () => {
      const start = performance.now();
      const now = select(store.getState());
      // On a slow machine the timeline alone follows a dragged fault, and the rest waits until the pointer rests.
      const isBesideDrag = now.isDragging && now.hasTimeline;
      const isMoving = isBesideDrag && (isPointerAhead() || !isSameScenario(now.simulation.scenario, dragged));
      dragged = now.simulation.scenario;
      if (isBesideDrag && isCatchingUp(now)) return;
      if (isMoving && renderMs * BACK_OFF.renders > BACK_OFF.maxMs) return publishSoon();
      const hasGrown =
        now.simulation !== last.simulation && isSameScenario(now.simulation.scenario, last.simulation.scenario);
      const growthCanWait = hasGrown && start - grownAt < GROWTH_INTERVAL_MS && coversView(last.simulation, now);
      flushSync(() => publish(growthCanWait ? { ...now, simulation: last.simulation } : now));
      renderMs = performance.now() - start;
      if (growthCanWait) publishSoon();
    },
    (frameMs) =>
      Math.min(Math.max(SNAPSHOT_INTERVAL_MS, renderMs * BACK_OFF.renders, frameMs * BACK_OFF.frames), BACK_OFF.maxMs),
  );
  // A step of the playhead in the task of an action, such as to a new fault, joins that render.
  let isRenderDue = false;
  store.subscribe(() => {
    const now = select(store.getState());
    if (now.cursor === last.cursor && now.simulation === last.simulation) return;
    const joins = isRenderDue && now.simulation === last.simulation;
    if (!joins && canWait(last, now)) return publishSoon();
    isRenderDue = true;
    queueMicrotask(() => {
      isRenderDue = false;
    });
    publish(now);
  });
  return snapshots;
}
