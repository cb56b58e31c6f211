/** Computes a scene's space requirements (`Room`) in the background, once per scenario. */

import { useMemo, useRef } from 'react';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { FormOf } from '../../draw/scene/picture.ts';
import { mergeRooms, type Room } from '../../draw/scene/room.ts';
import { grownRoom, roomFor } from '../../draw/scene/room-for.ts';
import type { Still } from '../../draw/scene/still.ts';
import { surveyWith } from '../../draw/scene/survey.ts';
import { useTask } from '../../scheduling/use-task.ts';

interface RoomOptions {
  readonly figure?: string | undefined;
  readonly isDragged?: boolean | undefined;
  /** The page waits for this scene. */
  readonly isMain?: true | undefined;
}

/**
 * Returns undefined until the survey finishes. Edits only grow the room, so that a new fault moves few cards. During a
 * hold, the survey runs once and the scene does not wait for it. It does not run during a drag.
 */
export function useRoom(
  formOf: FormOf,
  simulation: Simulation,
  still: Still,
  { figure, isDragged, isMain }: RoomOptions,
): Room | undefined {
  const { isHeld } = still.world;
  const identity = identityOf({ simulation, figure });
  const kept = useRef<{ readonly identity: string; readonly room: Room }>(undefined);
  const before = kept.current?.identity === identity ? kept.current.room : undefined;
  const settled = useRef(simulation.scenario);
  if (!isDragged) settled.current = simulation.scenario;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the survey reads the whole run, however far it has come
  const run = useMemo(
    () => ({ formOf, simulation, figure }),
    [identity, isHeld || settled.current, simulation.protocol],
  );
  const surveyed = useTask(run, surveyOf, { priority: before !== undefined ? 'low' : isMain ? 'urgent' : 'high' });
  const isSurveyed = surveyed !== undefined && identityOf(surveyed.input) === identity;
  if (!isSurveyed && !isHeld) return undefined;
  const needed = isSurveyed ? surveyed.value : roomFor(formOf, still.content);
  const isSameLayout = before !== undefined && JSON.stringify(before.layout) === JSON.stringify(needed.layout);
  // Other focuses could select another arrangement of cards while a fault is dragged.
  const more = formOf(needed.scene).followsFocuses && before?.focuses.length ? { ...needed, focuses: [] } : needed;
  const room = grownRoom(formOf, isSameLayout ? mergeRooms(before, more) : needed, still);
  kept.current = { identity, room };
  return room;
}

interface Shown {
  readonly simulation: Simulation;
  readonly figure: string | undefined;
}

interface Survey extends Shown {
  readonly formOf: FormOf;
}

/** Finished surveys, so that a figure that is shown again does not replay the run. */
const surveys = new WeakMap<Simulation, readonly (Survey & { readonly room: Room })[]>();

function* surveyOf({ formOf, simulation, figure }: Survey): Pieces<Room> {
  const known = surveys.get(simulation)?.find((one) => one.figure === figure && one.formOf === formOf);
  if (known !== undefined) return known.room;
  const room = yield* surveyWith(formOf, simulation, figure);
  surveys.set(simulation, [...(surveys.get(simulation) ?? []), { formOf, simulation, figure, room }]);
  return room;
}

/** A key that stays the same when a run is edited, and changes when another run is opened. */
function identityOf({ simulation, figure }: Shown): string {
  const { protocol, title, processes, clients, names, code } = simulation.scenario;
  return JSON.stringify([figure, protocol, title, processes, clients, names, code?.text.length]);
}
