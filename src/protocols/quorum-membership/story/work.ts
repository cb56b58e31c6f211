/** The group should keep working. It is made to go on without a minority. */

import { say } from '#say';
import type { Measure, ProcessId, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import {
  countMeasure,
  harmMeasure,
  listOf,
  recurringJobs,
  stateIn,
  statesIn,
  timeText,
  withStatus,
} from '../../toolkit.ts';
import { member } from '../algorithm/machine.ts';
import { includes, stepsIn } from '../algorithm/messages.ts';
import { supporters, supportNeeded } from '../algorithm/state.ts';
import { statusesOf } from './opinions.ts';
import { actsOfTheDead } from './outcome.ts';

export function work(world: World, { scenario, trace }: RunSoFar): readonly Work[] {
  const times = stepsIn('act', trace).map(({ at }) => at);
  const last = times.at(-1);
  const outage = last === undefined ? 'No node does any work.' : say`No node works after ${timeText(last)}.`;
  return [
    {
      id: 'work',
      jobs: recurringJobs(times, withStatus(world, 'up', scenario.processes)[0]),
      isOngoing: true,
      tell: ({ waiting }) => (waiting > 0 ? outage : 'The work goes on.'),
      wait: 'The longest time in which nobody works',
    },
  ];
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const dead = new Set(stepsIn('declare', trace).map(({ detail }) => detail.dead));
  const working = statusesOf(world).filter(({ belief }) => belief === 'acts');
  const idle = world.processes.filter(({ id, status, snapshot, clock }) => {
    const state = status === 'up' && snapshot.value !== 'member' ? stateIn(member, world, id) : undefined;
    return state && 2 * supporters(state, clock.monotonic).length > state.peers.length + 1;
  });
  const outcasts = statesIn(member, world).filter(({ id, epoch, dead }) => includes(dead, id, epoch));
  return [
    harmMeasure(
      'zombie-steps',
      'The number of work steps by nodes that are declared dead',
      actsOfTheDead(trace).length,
    ),
    harmMeasure(
      'excluded-nodes',
      'The number of nodes that know they are declared dead and have not joined again',
      outcasts.length,
    ),
    harmMeasure('idle-nodes', 'The number of nodes that a majority hears but that do not work', idle.length),
    countMeasure('working-nodes', 'The number of working nodes at the end', working.length),
    countMeasure('declared-dead', 'The number of nodes ever declared dead', dead.size),
    countMeasure('work-steps', 'The number of work steps', trace.steps('act').length),
  ];
}

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const process = world.processes.find(({ id }) => id === who);
  const state = stateIn(member, world, who);
  if (process === undefined || state === undefined) return undefined;
  const heard = supporters(state, process.clock.monotonic);
  const needed = supportNeeded(state);
  if (heard.length >= needed) return undefined;
  const against = state.peers.filter((id) => includes(stateIn(member, world, id)?.votes ?? [], who, state.epoch));
  return {
    text: say`To work, ${who} needs the support of ${needed} nodes, and has ${heard.length === 1 ? 'only its own' : say`that of ${heard.length}`}.${against.length > 0 ? say` ${listOf(against)} voted it dead.` : ''}`,
    needs: state.peers.filter((id) => !heard.includes(id)),
  };
}
