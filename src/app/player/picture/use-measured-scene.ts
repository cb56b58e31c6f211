/**
 * Computes a scene's room synchronously, and schedules the measurement of the space that this particular run needs.
 * Neither is repeated during a drag.
 */

import { useEffect, useMemo, useRef, useState } from 'react';
import { memoize } from '../../../core/base/memoize.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { sourceOf } from '../../../core/sim/staging/written.ts';
import type { MeasuredScene } from '../../../draw/scene/needs/measured-scene.ts';
import type { SpaceNeeds } from '../../../draw/scene/needs/space-needs.ts';
import { schedule } from '../../../scheduling/scheduler.ts';
import { galleryRunOf } from '../../../story/origin.ts';
import { measureDetail, measureWith } from '../../../tell/measure-scene.ts';
import { roomOf } from '../../../tell/room.ts';
import type { SceneViewProps } from '../../../views/scene/scene-view.tsx';

interface Subject extends Pick<SceneViewProps, 'simulation' | 'world' | 'figure' | 'formOf'> {
  readonly isDragged?: boolean;
}

/** After an edit that keeps the processes, the old measurement stays until the new one is known. */
export function useMeasuredScene({ simulation, world, figure, formOf, isDragged }: Subject): MeasuredScene {
  const { protocol } = simulation;
  const { processes, clients, names, title } = simulation.scenario;
  const cast = JSON.stringify([
    figure,
    protocol.id,
    galleryRunOf(simulation)?.path ?? title,
    processes,
    clients,
    names,
  ]);
  const settled = useRef(simulation.scenario);
  if (!isDragged) settled.current = simulation.scenario;
  const source = world.isHeld || sourceOf(settled.current);
  const settings = settingsText(settled.current);
  // biome-ignore lint/correctness/useExhaustiveDependencies: neither a growing run nor a press changes the room
  const room = useMemo(() => roomOf(formOf, simulation, figure), [cast, settings, protocol]);
  const [known, setKnown] = useState<{ readonly cast: string; readonly own: SpaceNeeds }>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a measurement reads the whole run, however far it has come
  useEffect(() => {
    const controller = new AbortController();
    const work = (room ? measureDetail : measureWith)(formOf, simulation, figure);
    schedule(work, { priority: room ? 'idle' : 'urgent', signal: controller.signal }).then(
      (own) => setKnown({ cast, own }),
      (error) => controller.signal.aborted || setKnown(() => rethrow(error)),
    );
    return () => controller.abort();
  }, [cast, source, protocol]);
  const own = known?.cast === cast ? known.own : undefined;
  return useMemo(() => ({ room, own }), [room, own]);
}

/** The scenario as a cache key, without the parts that a press can change: faults, single requests and the duration. */
const settingsText = memoize((scenario: Scenario): string => {
  const workload = scenario.workload.filter(({ when }) => !('at' in when));
  return JSON.stringify({ ...scenario, workload, faults: [], duration: 0 });
});

/** An error that is thrown inside a state update reaches the nearest error boundary. */
function rethrow(error: unknown): never {
  throw error;
}
