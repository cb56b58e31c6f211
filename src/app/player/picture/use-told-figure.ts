/** Has a scene measured, once for each scenario, and not during a drag. */

import { useLayoutEffect, useRef, useState } from 'react';
import { sourceOf } from '../../../core/sim/staging/written.ts';
import type { MeasuredScene } from '../../../draw/scene/needs/measured-scene.ts';
import type { Priority } from '../../../scheduling/scheduler.ts';
import { scheduleStages } from '../../../scheduling/stages.ts';
import { originOf } from '../../../story/origin.ts';
import type { ToldFigure } from '../../../tell/tell-figure.ts';
import { type ToldRun, tellRun } from '../../../tell/tell-run.ts';
import type { SceneViewProps } from '../../../views/scene/scene-view.tsx';

interface Subject extends Pick<SceneViewProps, 'simulation' | 'world' | 'figure' | 'formOf' | 'isMain'> {
  readonly isDragged?: boolean;
}

interface Known {
  /** Another run or figure starts without places. */
  readonly opened: string;
  /** Other processes keep only the places. */
  readonly cast: string;
  readonly figure: ToldFigure;
}

/** undefined until there are places. After an edit, the old measurement stays until the new one is known. */
export function useToldFigure(subject: Subject): MeasuredScene | undefined {
  const { simulation, world, figure: id, formOf, isMain, isDragged } = subject;
  const { protocol, processes, clients, names } = simulation.scenario;
  const opened = JSON.stringify([id, protocol, originOf(simulation).gallery?.path ?? simulation.scenario.title]);
  const cast = JSON.stringify([opened, processes, clients, names]);
  const settled = useRef(simulation.scenario);
  if (!isDragged) settled.current = simulation.scenario;
  const [known, setKnown] = useState<Known>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a measurement reads the whole run, however far it has come
  useLayoutEffect(() => {
    const controller = new AbortController();
    const earlier = known?.opened === opened ? known.figure : undefined;
    const onStage = ({ figure }: ToldRun): Priority => {
      if (figure) setKnown((before) => merged(before, { opened, cast, figure }));
      return figure?.unedited ? 'idle' : 'high';
    };
    scheduleStages<ToldRun>(
      (deliver) => tellRun(simulation, { figure: { id, formOf, isAwaited: isMain, earlier } }, deliver),
      onStage,
      { priority: isMain ? 'urgent' : 'high', signal: controller.signal },
    ).catch((error) => controller.signal.aborted || setKnown(() => rethrow(error)));
    return () => controller.abort();
  }, [cast, world.isHeld || sourceOf(settled.current), simulation.protocol]);
  if (known?.opened !== opened) return undefined;
  return known.cast === cast ? known.figure : { ...known.figure, own: undefined };
}

function merged(before: Known | undefined, now: Known): Known {
  if (before?.cast !== now.cast) return now;
  const figure = { ...now.figure, own: now.figure.own ?? before.figure.own };
  return figure.own === before.figure.own && figure.unedited === before.figure.unedited ? before : { ...now, figure };
}

/** Thrown in an update, it reaches the nearest error boundary. */
function rethrow(error: unknown): never {
  throw error;
}
