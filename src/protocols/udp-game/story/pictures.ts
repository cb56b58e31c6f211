/** How old the players' pictures get. */
import type { EventId, Micros, ProcessId, RunSoFar, Trace, TrueTime, World } from '../../toolkit.ts';
import { eventsOfKind, present, statesIn } from '../../toolkit.ts';
import { isPlayer, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';

/** In ticks: a picture of this age is old, and at twice that the game has stalled. */
export const OLD = 4;

export function stallTime(world: World): Micros {
  return 2 * OLD * (statesIn(server, world)[0]?.tick ?? 0);
}

/** The player that the plot and the sentences follow: the first that a fault names, else the first. */
export function followed({ processes, faults }: RunSoFar['scenario']): ProcessId {
  const players = processes.filter(isPlayer);
  const named = JSON.stringify(faults).split(/\W/);
  return players.find((id) => named.includes(id)) ?? present(players[0], 'player');
}

export interface Picture {
  readonly id: EventId;
  /** When it came on the screen. */
  readonly at: TrueTime;
  readonly number: number;
  /** When the server sent it. */
  readonly taken: TrueTime;
}

/** In order, beginning with the one that was on the screen at `since`. */
export function picturesOf(trace: Trace, process: ProcessId, since = 0): readonly Picture[] {
  return stepsIn('show', trace, { process, since }).map(({ id, at, detail: { number } }) => {
    return { id, at, number, taken: trace.at(trace.cause(trace.cause(id))) };
  });
}

/** The age of the picture as points (µs, µs): it grows with time, and falls with each newer snapshot. */
export function ageLine(pictures: readonly Picture[], until: TrueTime): readonly (readonly [TrueTime, Micros])[] {
  return pictures.flatMap(({ at, taken }, index) =>
    [at, pictures[index + 1]?.at ?? until].map((time) => [time, time - taken] as const),
  );
}

/** For each player, the greatest age that a picture reached before the next one, a crash or the end. */
export function oldestPictures(world: World, { scenario, trace }: RunSoFar): readonly { id: ProcessId; age: Micros }[] {
  return scenario.processes.filter(isPlayer).map((id) => {
    const crashes = eventsOfKind(trace, 'crash').filter((one) => trace.lanes[trace.lane(one)] === id);
    const ages = picturesOf(trace, id).map((picture, index, all) => {
      const crash = crashes.find((one) => one > picture.id);
      const until = Math.min(all[index + 1]?.at ?? world.at, crash === undefined ? Infinity : trace.at(crash));
      return until - picture.taken;
    });
    return { id, age: ages.reduce((a, b) => Math.max(a, b), 0) };
  });
}
