/** A `SceneInput` holds all the data from a run that is needed to draw its scene at one time. */

import { memoize } from '../../../core/base/memoize.ts';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { passingWorld, type Simulation } from '../../../core/sim/engine/simulation.ts';
import type { Flight, World } from '../../../core/sim/world.ts';
import { visibilityIn, visibleProcesses } from '../../../story/marks/visibility.ts';
import { type About, aboutOf } from '../../../story/moments/about.ts';
import type { Moment } from '../../../story/moments/moment.ts';
import { originOf } from '../../../story/origin.ts';
import { type Content, contentOf } from './content.ts';
import { type FocusArrow, focusArrows } from './focus-arrows.ts';
import { beforeLastChange } from './messages.ts';
import { cutsLinks, isInForce } from './partitions.ts';
import { withoutOutdated } from './past-arrows.ts';

export interface SceneInput {
  /** Its trace also contains the events after `world.events`. */
  readonly run: Simulation;
  readonly world: World;
  readonly content: Content;
  /** undefined: the main scene. */
  readonly figure?: string | undefined;
  /** The content before the last notable event. Rows that differ from it are highlighted. */
  readonly before: Content | undefined;
  /** The moment whose sentence is shown. */
  readonly moment: Moment | undefined;
  readonly about: About;
  /** The arrows of the moment's messages, without outdated ones. `withTravelling` adds the other messages in flight. */
  readonly focus: readonly FocusArrow[];
  /** Messages that will be sent before the next redraw. */
  readonly upcoming?: readonly Flight[] | undefined;
  /** Draws only these processes and zooms in on them. Defaults to all. */
  readonly only?: readonly string[] | undefined;
  readonly hidesNotes?: boolean | undefined;
  /** Nothing may hint at what comes next, such as the heading of a phase. */
  readonly hidesFuture?: boolean | undefined;
  /** The id of the rule that the reader has open. */
  readonly openRule?: string | undefined;
  /** The picture is not part of a series, so its layout need not match that of other moments. */
  readonly standsAlone?: boolean | undefined;
  /** A frame of a film between two moments. */
  readonly isFilmed?: boolean;
  /** The picture is on the page, not in a file. Idle processes are then drawn too, so that they can be clicked. */
  readonly isInteractive?: boolean;
}

/** Cached, because going back in time needs a replay, and consecutive inputs often share their `before`. */
const contentAt = memoize(
  (run: Simulation, at: TrueTime, figure: string | undefined) => contentOf(run, passingWorld(run, at), figure),
  ({ scenario }, at, figure) => [scenario, at, figure],
);

/** `figure` selects one of the protocol's additional scenes. `moment` is the one whose sentence is shown. */
export function sceneInputOf(
  simulation: Simulation,
  world: World,
  figure: string | undefined,
  moment: Moment | undefined,
): SceneInput {
  const isOutcome = moment !== undefined && moment.event === undefined;
  const at = isOutcome ? undefined : beforeLastChange(simulation, world);

  const content = contentOf(simulation, world, figure);
  const focus = focusArrows(simulation, content.named, moment, world);
  // In the phases form, as on the timeline, each arrow is drawn at its own time, so it never becomes outdated.
  const dropsOutdated =
    moment !== undefined && !content.scene.phases && !isPreparedSlide({ run: simulation, moment, world });
  return {
    run: simulation,
    world,
    content,
    before: at === undefined ? undefined : contentAt(simulation, at, figure),
    moment,
    about: aboutOf(simulation, moment),
    figure,
    only: visibleProcesses(simulation.trace, visibilityIn(moment)),
    focus: dropsOutdated ? withoutOutdated(focus, simulation, moment, world) : focus,
  };
}

export function areEndsShown(
  { only }: SceneInput,
  { from, to }: { readonly from: ProcessId; readonly to: ProcessId },
): boolean {
  return only === undefined || (only.includes(from) && only.includes(to));
}

export function hasLinkFaults({ run, world }: SceneInput): boolean {
  return run.scenario.faults.some((one) => (cutsLinks(one) || one.kind === 'degrade') && isInForce(one, world.at));
}

export function isPartitionTold({ about }: SceneInput): boolean {
  return about.faults.some(({ fault, phase }) => fault.kind === 'partition' && phase === 'begins');
}

/** The run is paused exactly on a moment. */
export function isPausedOnMoment({
  upcoming,
  moment,
  world,
}: Pick<SceneInput, 'upcoming' | 'moment' | 'world'>): boolean {
  return upcoming === undefined && moment?.at === world.at;
}

/**
 * Whether the view is paused on a moment of a gallery run, before any edit. The run's author chose the arrows there.
 */
export function isPreparedSlide(input: Pick<SceneInput, 'run' | 'upcoming' | 'moment' | 'world'>): boolean {
  return isPausedOnMoment(input) && !input.world.isHeld && input.world.at < originOf(input.run).firstEditAt;
}
