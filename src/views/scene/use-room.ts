/** Computes a scene's space requirements (`Room`) in the background, once per scenario. */

import { useMemo, useRef } from 'react';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { baseScenario, onBase, surveyBase } from '../../draw/scene/base-run.ts';
import type { FormOf } from '../../draw/scene/picture.ts';
import type { Room } from '../../draw/scene/room.ts';
import { withoutKey } from '../../draw/scene/room.ts';
import { grownRoom, roomFor } from '../../draw/scene/room-for.ts';
import type { Still } from '../../draw/scene/still.ts';
import { knownSurvey, surveyDetail, surveyWith } from '../../draw/scene/survey.ts';
import { useTask } from '../../scheduling/use-task.ts';

interface RoomOptions {
  readonly figure?: string | undefined;
  readonly isDragged?: boolean | undefined;
  readonly hasKey?: boolean | undefined;
  /** The page waits for this scene. */
  readonly isMain?: true | undefined;
}

/** A shorter base run is surveyed in less time than a glide from provisional places would take. */
const AWAITED_EVENTS = 1500;

/**
 * Returns undefined until there are places. The run's own survey only adds detail, so the scene does not wait
 * for it, and it does not run during a drag. Moves by hand need room for their words and buttons, and have no base.
 */
export function useRoom(
  formOf: FormOf,
  simulation: Simulation,
  still: Still,
  { figure, isDragged, isMain, hasKey = true }: RoomOptions,
): Room | undefined {
  const { isHeld } = still.world;
  const { protocol, title, processes, clients, names } = simulation.scenario;
  const opened = JSON.stringify([figure, protocol, title]);
  const cast = JSON.stringify([opened, processes, clients, names]);
  const settled = useRef(simulation.scenario);
  if (!isDragged) settled.current = simulation.scenario;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a survey reads the whole run, however far it has come
  const run = useMemo(
    () => ({ simulation, opened, cast, baseKey: JSON.stringify(baseScenario(simulation, figure)) }),
    [cast, isHeld || settled.current, simulation.protocol],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: edits keep the base run
  const baseRun = useMemo(() => run, [opened, run.baseKey]);
  const first = useTask(baseRun, (one) => surveyBase(formOf, one.simulation, figure, isMain && AWAITED_EVENTS), {
    priority: isMain ? 'urgent' : 'high',
  });
  const whole = useTask(
    first,
    function* (one) {
      if (one?.value?.isProvisional) return { ...one, value: yield* surveyBase(formOf, one.input.simulation, figure) };
      return one;
    },
    { priority: 'low' },
  )?.value;
  // After an edit, the old places are better than provisional ones.
  const laidOut = first?.value?.isProvisional && whole?.input.opened === opened ? whole : first;
  const isLaidOut = laidOut?.input.opened === opened;
  const base = useMemo(() => withKey(laidOut?.value, hasKey), [laidOut, hasKey]);
  // It starts after the base's survey, which is the same one for a gallery run.
  const surveyed = useTask(
    isLaidOut && !base?.isProvisional && run,
    function* (one) {
      return one && { cast: one.cast, room: yield* (base ? surveyDetail : surveyWith)(formOf, one.simulation, figure) };
    },
    { priority: base ? 'low' : 'high' },
  )?.value;
  const needed =
    knownSurvey(formOf, run.simulation, figure) ?? (surveyed && surveyed.cast === cast ? surveyed.room : undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each survey starts it anew
  const grown = useMemo<{ room?: Room }>(() => ({}), [needed, cast]);
  const own = grownRoom(formOf, grown.room ?? needed ?? roomFor(formOf, still.content), still);
  grown.room = own;
  const isReady = isLaidOut && (base ?? needed) !== undefined;
  return useMemo(() => {
    if (isHeld) return withKey({ ...own, focuses: [] }, hasKey);
    return isReady ? withKey(onBase(own, base), hasKey) : undefined;
  }, [own, base, isHeld, isReady, hasKey]);
}

function withKey(room: Room | undefined, hasKey: boolean): Room | undefined {
  return room && !hasKey ? withoutKey(room) : room;
}
