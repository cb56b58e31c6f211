/** A scene's `SpaceNeeds` at the playhead: as they were measured, and grown for whatever the measurement missed. */

import { useMemo, useRef } from 'react';
import type { SceneInput } from '../../draw/scene/input/scene-input.ts';
import {
  expectedNeeds,
  inRoom,
  type MeasuredScene,
  needsForManualPlay,
} from '../../draw/scene/needs/measured-scene.ts';
import { grownNeeds, needsFor } from '../../draw/scene/needs/needs-for.ts';
import type { SpaceNeeds } from '../../draw/scene/needs/space-needs.ts';
import { withoutKey } from '../../draw/scene/needs/space-needs.ts';
import type { FormOf } from '../../draw/scene/picture.ts';

/** undefined until there are places. */
export function useSpaceNeeds(
  input: SceneInput,
  { formOf, measured, isMain, hasKey = true }: NeedsOptions,
): SpaceNeeds | undefined {
  const { isHeld } = input.world;
  const { processes, clients, names } = input.run.scenario;
  const cast = JSON.stringify([input.figure, processes, clients, names, measured === undefined]);
  const room = useMemo(() => withKey(measured?.room, hasKey), [measured?.room, hasKey]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each measurement starts it anew
  const grown = useMemo<{ needs?: SpaceNeeds }>(() => ({}), [measured?.own ?? room, cast]);
  const known = grown.needs ?? measured?.own ?? expectedNeeds(needsFor(formOf, input.content), room);
  const own = grownNeeds(formOf, known, input);
  grown.needs = own;
  // The first picture waits for the events that its form reads ahead, but a picture that is shown never goes blank.
  // A stopped run never gets those events, so the wait also ends when the run is measured.
  const isReady = useRef(false);
  const hasPlaces = (room ?? measured?.own) !== undefined;
  isReady.current =
    hasPlaces && (isReady.current || !isMain || hasEventsAhead(formOf, input) || measured?.own !== undefined);
  const isShown = isReady.current;
  return useMemo(() => {
    if (isHeld) return withKey(needsForManualPlay(own, room), hasKey);
    return isShown ? withKey(inRoom(own, room), hasKey) : undefined;
  }, [own, room, isHeld, isShown, hasKey]);
}

interface NeedsOptions {
  readonly formOf: FormOf;
  readonly measured: MeasuredScene | undefined;
  readonly hasKey?: boolean | undefined;
  /** The page waits for this scene. */
  readonly isMain?: true | undefined;
}

function hasEventsAhead(formOf: FormOf, { run, world, content }: SceneInput): boolean {
  const { readsAhead = 0 } = formOf(content.scene);
  return run.status !== 'running' || run.trace.length >= world.events + readsAhead;
}

function withKey(needs: SpaceNeeds | undefined, hasKey: boolean): SpaceNeeds | undefined {
  return needs && !hasKey ? withoutKey(needs) : needs;
}
