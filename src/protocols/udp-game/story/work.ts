/** What the game is for: each player keeps seeing a fresh picture. */

import { say } from '#say';
import { servedJobs } from '../../common/served-jobs.ts';
import type { EndedRun, Measure, ProcessId, Tally, Wait, Work, World } from '../../toolkit.ts';
import { count, kebabCase, stateIn, timeMeasure, withStatus } from '../../toolkit.ts';
import { isPlayer, stepsIn } from '../algorithm/messages.ts';
import { player } from '../algorithm/player.ts';
import { OLD, oldestPictures, stallTime } from './pictures.ts';

export function work(world: World, { scenario, trace }: EndedRun): readonly Work[] {
  const players = scenario.processes.filter(isPlayer);
  const jobs = servedJobs(world, players, stepsIn('show', trace));
  const tell = ({ waiting }: Tally) => {
    if (waiting === 0) return 'Each running player gets new pictures.';
    if (waiting === players.length) return 'No player gets a new picture.';
    return say`${count(waiting, 'player')} ${waiting === 1 ? 'gets' : 'get'} no new picture.`;
  };
  return [{ id: 'pictures', isOngoing: true, jobs, tell, wait: 'The longest wait for a new picture' }];
}

export function measures(world: World, run: EndedRun): readonly Measure[] {
  const stall = stallTime(world);
  return oldestPictures(world, run).map(({ id, age }) => ({
    ...timeMeasure(kebabCase(`picture-age ${id}`), `The greatest age of a picture of ${id}`, age),
    // A player that has crashed early has not had a better game.
    ...(withStatus(world, 'crashed', [id]).length === 0 && {
      cost: { tolerance: stall / OLD, kind: age > stall ? 'harm' : 'slower' },
    }),
  }));
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(player, world, process);
  if (state === undefined) return undefined;
  const next = state.shown === 0 ? say`a first snapshot` : say`a newer snapshot`;
  return { text: say`${process} waits for ${next}.`, needs: [state.server] };
}
