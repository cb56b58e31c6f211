/** Computes a scene's `SpaceNeeds` in the background, once per scenario. */

import { useMemo, useRef } from 'react';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { SceneInput } from '../../draw/scene/input/scene-input.ts';
import { cachedNeeds, measureDetail, measureWith } from '../../draw/scene/needs/measure-scene.ts';
import { grownNeeds, needsFor } from '../../draw/scene/needs/needs-for.ts';
import type { SpaceNeeds } from '../../draw/scene/needs/space-needs.ts';
import { withoutKey } from '../../draw/scene/needs/space-needs.ts';
import { measureUnedited, uneditedScenario, withUneditedLayout } from '../../draw/scene/needs/unedited-run.ts';
import type { FormOf } from '../../draw/scene/picture.ts';
import { useTask } from '../../scheduling/use-task.ts';

interface NeedsOptions {
  readonly figure?: string | undefined;
  readonly isDragged?: boolean | undefined;
  readonly hasKey?: boolean | undefined;
  /** The page waits for this scene. */
  readonly isMain?: true | undefined;
}

/** A shorter unedited run is measured in less time than a glide from provisional places would take. */
const AWAITED_EVENTS = 1500;

/**
 * Returns undefined until there are places. The run's own measurement only adds detail, so the scene does not wait
 * for it, and it does not run during a drag. Moves by hand need room for their words and buttons, and have no unedited run.
 */
export function useSpaceNeeds(
  formOf: FormOf,
  simulation: Simulation,
  input: SceneInput,
  { figure, isDragged, isMain, hasKey = true }: NeedsOptions,
): SpaceNeeds | undefined {
  const { isHeld } = input.world;
  const { protocol, title, processes, clients, names } = simulation.scenario;
  const opened = JSON.stringify([figure, protocol, title]);
  const cast = JSON.stringify([opened, processes, clients, names]);
  const settled = useRef(simulation.scenario);
  if (!isDragged) settled.current = simulation.scenario;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a measurement reads the whole run, however far it has come
  const run = useMemo(
    () => ({ simulation, opened, cast, uneditedKey: JSON.stringify(uneditedScenario(simulation, figure)) }),
    [cast, isHeld || settled.current, simulation.protocol],
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: edits keep the unedited run
  const uneditedRun = useMemo(() => run, [opened, run.uneditedKey]);
  const first = useTask(
    uneditedRun,
    (one) => measureUnedited(formOf, one.simulation, figure, isMain && AWAITED_EVENTS),
    {
      priority: isMain ? 'urgent' : 'high',
    },
  );
  const whole = useTask(
    first,
    function* (one) {
      if (one?.value?.isProvisional)
        return { ...one, value: yield* measureUnedited(formOf, one.input.simulation, figure) };
      return one;
    },
    { priority: 'low' },
  )?.value;
  // After an edit, the old places are better than provisional ones.
  const laidOut = first?.value?.isProvisional && whole?.input.opened === opened ? whole : first;
  const isLaidOut = laidOut?.input.opened === opened;
  const unedited = useMemo(() => withKey(laidOut?.value, hasKey), [laidOut, hasKey]);
  // It starts after the unedited run's measurement, which is the same one for a gallery run.
  const measured = useTask(
    isLaidOut && !unedited?.isProvisional && run,
    function* (one) {
      return (
        one && {
          opened: one.opened,
          cast: one.cast,
          needs: yield* (unedited ? measureDetail : measureWith)(formOf, one.simulation, figure),
        }
      );
    },
    { priority: unedited ? 'low' : 'high' },
  )?.value;
  const needed =
    cachedNeeds(formOf, run.simulation, figure) ?? (measured && measured.cast === cast ? measured.needs : undefined);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each measurement starts it anew
  const grown = useMemo<{ needs?: SpaceNeeds }>(() => ({}), [needed, cast]);
  const own = grownNeeds(formOf, grown.needs ?? needed ?? needsFor(formOf, input.content), input);
  grown.needs = own;
  // The first picture waits for the events that its form reads ahead, but a picture that is shown never goes blank.
  // A stopped run never gets those events, so the wait also ends when the run is measured.
  const isMeasured = measured && measured.opened === opened;
  const doneWaitingFor = useRef<string>(undefined);
  if (!isMain || hasEventsAhead(formOf, input) || isMeasured) doneWaitingFor.current = opened;
  const isReady = isLaidOut && doneWaitingFor.current === opened && (unedited ?? needed) !== undefined;
  return useMemo(() => {
    if (isHeld) return withKey({ ...own, focuses: [] }, hasKey);
    return isReady ? withKey(withUneditedLayout(own, unedited), hasKey) : undefined;
  }, [own, unedited, isHeld, isReady, hasKey]);
}

function hasEventsAhead(formOf: FormOf, { run, world, content }: SceneInput): boolean {
  const { readsAhead = 0 } = formOf(content.scene);
  return run.status !== 'running' || run.trace.length >= world.events + readsAhead;
}

function withKey(needs: SpaceNeeds | undefined, hasKey: boolean): SpaceNeeds | undefined {
  return needs && !hasKey ? withoutKey(needs) : needs;
}
