/** What the game is for: each player keeps seeing a fresh picture. */

import { count, inMs, joined, roundedLength } from '../../../core/base/words.ts';
import {
  type EndedRun,
  eventsOfKind,
  type Measure,
  type Micros,
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  type Tally,
  type Trace,
  tellObstacles,
  type Wait,
  type Work,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { servedJobs } from '../../common/served-jobs.ts';
import { isPlayer, stepsIn } from '../algorithm/messages.ts';
import { player } from '../algorithm/player.ts';
import { server } from '../algorithm/server.ts';

/** In ticks: a picture of this age is old, and at twice that the game has stalled. */
export const OLD = 4;

export function stallTime(world: World): Micros {
  return 2 * OLD * (statesIn(server, world)[0]?.tick ?? 0);
}

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const players = scenario.processes.filter(isPlayer);
  const jobs = servedJobs(world, players, stepsIn('show', trace));
  const tell = ({ waiting }: Tally) => {
    if (waiting === 0) return 'Each running player gets new pictures.';
    if (waiting === players.length) return 'No player gets a new picture.';
    return `${count(waiting, 'player')} ${waiting === 1 ? 'gets' : 'get'} no new picture.`;
  };
  return [{ id: 'pictures', isOngoing: true, jobs, tell, wait: 'The longest wait for a new picture' }];
}

export function outcome(world: World, run: EndedRun): OutcomeTelling | undefined {
  if (run.verdicts.some(({ holds, type }) => holds === false && type === 'safety')) return undefined;
  const [worst] = oldestPictures(world, run).toSorted((a, b) => b.age - a.age);
  if (!worst?.age) return { result: 'open', text: 'No player has seen a snapshot yet.' };
  const age = inMs(worst.age, 0);
  if (worst.age > stallTime(world))
    return {
      result: 'harm',
      title: 'The game stalled',
      text: `The game stalled for ${worst.id}: its picture was up to ${age} old.`,
    };
  const isInOrder =
    !run.trace.streams && run.scenario.faults.length === 0 && stepsIn('late', run.trace, { latest: 1 }).length === 0;
  const fresh = `With ${count(lossesIn(run.trace), 'snapshot')} lost on the way, no picture was ever more than ${age} old.`;
  return {
    result: 'fine',
    title: 'The game went on',
    text: joined([
      fresh,
      isInOrder && 'No snapshot overtook another.',
      tellObstacles(world, undefined, run.scenario.processes),
    ]),
  };
}

export function measures(world: World, run: EndedRun): readonly Measure[] {
  const stall = stallTime(world);
  return [
    ...oldestPictures(world, run).map(
      ({ id, age }): Measure => ({
        name: `The greatest age of a picture of ${id}`,
        text: roundedLength(age),
        // A player that has crashed early has not had a better game.
        ...(withStatus(world, 'crashed', [id]).length === 0 && {
          cost: { value: age, tolerance: stall / OLD, kind: age > stall ? 'harm' : 'slower' },
        }),
      }),
    ),
    { name: 'The number of snapshots shown', text: String(stepsIn('show', run.trace).length) },
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(player, world, process);
  if (state === undefined) return undefined;
  const { shown, flaws } = state;
  const next = flaws.includes('wait-for-each')
    ? `snapshot ${shown + 1}, and drops all later ones`
    : `a snapshot after number ${shown}`;
  return { text: `${process} waits for ${shown === 0 ? 'a first snapshot' : next}.`, needs: [state.server] };
}

/** For each player, the greatest age that a picture reached before the next one, a crash or the end. */
function oldestPictures(
  world: World,
  { scenario, trace }: RunSoFar,
): readonly { readonly id: ProcessId; readonly age: Micros }[] {
  return scenario.processes.filter(isPlayer).map((id) => {
    const crashes = eventsOfKind(trace, 'crash').filter((one) => trace.lanes[trace.lane(one)] === id);
    const ages = stepsIn('show', trace, { process: id }).map((shown, index, all) => {
      const crash = crashes.find((one) => one > shown.id);
      const until = Math.min(all[index + 1]?.at ?? world.at, crash === undefined ? Infinity : trace.at(crash));
      return until - trace.at(trace.cause(trace.cause(shown.id)));
    });
    return { id, age: ages.reduce((a, b) => Math.max(a, b), 0) };
  });
}

/** The snapshots of which a transmission was lost on the way. */
function lossesIn(trace: Trace): number {
  const sends = eventsOfKind(trace, 'lost')
    .filter((id) => trace.word(id) !== 'crashed')
    .map((id) => trace.cause(id));
  return new Set(sends.filter((send) => trace.word(send) === 'Snapshot')).size;
}
