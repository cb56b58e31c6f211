/** When nothing new has happened for a while, the sentence says how things stand. */

import type { Words } from '#say';
import * as strings from '#strings/moments.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { tellObstacles, tellSides } from '../../core/sim/define/obstacles.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { World } from '../../core/sim/world.ts';
import { leadingRole } from '../leading-role.ts';
import { latestMarked } from '../marks/marked-moments.ts';
import { isNotable } from '../notable.ts';
import { firstThatFits } from './fit.ts';
import { latestMoment } from './moment.ts';
import { type Moment, worded } from './moment-type.ts';

/** So many routine events for each process are "a while": about three rounds of heartbeats. */
const QUIET_EVENTS_PER_LANE = 10;

/** The latest sentence up to `at`, unless it is no news. `last`: the latest of the run's moments up to then. */
export function* newsAt(run: Simulation, at: TrueTime, last: Moment | undefined): Pieces<Moment | undefined> {
  if (isQuiet(run, at, last?.at ?? 0)) return undefined;
  const latest = latestMarked(run, yield* latestMoment(run, at), at);
  // The outcome has summed up all that came before it.
  return latest && last && latest.at < last.at ? undefined : latest;
}

/** Whether the last events up to `at` are all routine, and came after `since`. */
export function isQuiet(run: Simulation, at: TrueTime, since: TrueTime): boolean {
  const { trace } = run;
  const end = trace.countAt(at);
  const first = end - QUIET_EVENTS_PER_LANE * trace.lanes.length;
  if (first < trace.countAt(since)) return false;
  for (let event = end - 1; event >= first; event -= 1) if (isNotable(run, event)) return false;
  return true;
}

/** It reads only the world at `at`, so it is true whatever came before. It has no event, and so no arrows. */
export function statusAt(run: Simulation, at: TrueTime): Moment {
  const world = passingWorld(run, at);
  const obstacles = tellObstacles(world, undefined, run.trace.lanes);
  const trouble = joined([obstacles, tellSides(world)]);
  const state = [tellLeaders(run, world), trouble || strings.allUp(run.trace.lanes.length)];
  const routine = isQuiet(run, at, 0) ? strings.nothingNew : '';
  return {
    // A picture that is paused exactly on its moment would hide the routine messages.
    at: Math.floor(at) - 1,
    event: undefined,
    process: undefined,
    title: '',
    ...worded(firstThatFits(run, [...state, routine], state)),
    weight: 'detail',
    isStatus: true,
  };
}

/** A role is only a belief, which a process that is paused or cut off may hold alone. */
function tellLeaders({ protocol }: Simulation, { processes, links }: World): Words {
  const role = leadingRole(protocol);
  if (role === undefined) return '';
  const holders = processes.filter(
    ({ status, client, snapshot }) => !client && status !== 'crashed' && protocol.describe(snapshot).role === role.id,
  );
  const [first, second] = holders;
  if (first === undefined) return '';
  const ids = holders.map(({ id }) => id);
  if (second !== undefined) return strings.eachActAs(ids, role.title);
  const isApart = first.status !== 'up' || links.some(({ cut, from, to }) => cut && [from, to].includes(first.id));
  return (isApart ? strings.thinksItIs : strings.isThe)(first.id, role.title);
}
