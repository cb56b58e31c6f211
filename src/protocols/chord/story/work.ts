/** The work of the ring: to answer lookups, to let nodes join, and to stay whole. */

import { say, type Words } from '#say';
import { storeClients, tellUnreachable } from '../../common/store-clients.ts';
import { type Outage, serviceWork } from '../../common/store-work.ts';
import type { EndedRun, Job, ProcessId, RunResult, RunSoFar, Tally, Wait, Work, World } from '../../toolkit.ts';
import {
  countMeasure,
  eventsOfKind,
  harmMeasure,
  meanOf,
  operationJobs,
  stateIn,
  tellObstacles,
  withStatus,
} from '../../toolkit.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import type { ChordNode } from '../algorithm/state.ts';
import { liveSuccessor, type Members, membersAmong, ringDefect, withWrongSuccessor } from '../claims/ring.ts';

export const { tellClient, clientWait } = storeClients({
  name: ({ args }) => say`the lookup of key ${args?.key}`,
  hindrance(call, world) {
    const isLost = stateIn(node, world, call.server)?.successors.length === 0;
    return tellUnreachable(call, world) || (isLost ? say`${call.server} has no successor, so it drops lookups.` : '');
  },
});

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [
    { id: 'lookup', jobs: operationJobs(run), tell: tellLookups, wait: 'The wait for one lookup' },
    { id: 'join', jobs: joinJobs(world, run), tell: tellJoins, wait: 'The time for one node to join' },
    serviceWork(world, outageOf(world)),
  ];
}

export function measures(world: World, { trace, matches }: EndedRun): readonly RunResult[] {
  const members = membersAmong(world.processes);
  const lookups = stepsIn('found', trace).filter(({ detail }) => detail.purpose === 'client');
  const last = lookups.at(-1)?.detail;
  const hops = meanOf(lookups.map(({ detail }) => detail.hops));
  const stranded = [...members.keys()].filter((id) => liveSuccessor(members, id) === undefined);
  return [
    {
      ...harmMeasure(
        'wrong-answers',
        'The number of wrong answers',
        matches.filter(({ situation }) => situation === 'wrong-owner').length,
      ),
      needsClaims: true,
    },
    harmMeasure('stranded-nodes', 'The number of nodes without a live successor', stranded.length),
    ...(last ? [{ name: `The last route to key ${last.key}`, text: [...last.path, last.owner].join(' → ') }] : []),
    ...(hops === undefined ? [] : [countMeasure('hops', 'The mean number of hops', hops)]),
  ];
}

function tellLookups({ planned, done }: Tally): Words {
  if (planned === 1) return done === 1 ? 'The lookup was answered.' : 'The lookup got no answer.';
  return done === planned ? 'Every lookup was answered.' : say`${planned - done} of ${planned} lookups got no answer.`;
}

function tellJoins({ planned, done }: Tally): Words {
  if (planned === 1) return say`The join is ${done === 1 ? '' : 'not '}complete.`;
  return say`${done} of ${planned} joins ${done === 1 ? 'is' : 'are'} complete.`;
}

/** From a node's first request until it has joined. Nothing is owed to a node that has crashed. */
function joinJobs(world: World, { trace }: RunSoFar): readonly Job[] {
  const joins = stepsIn('join', trace);
  const jobs = new Map<number | string, Job>();
  for (const id of eventsOfKind(trace, 'send')) {
    const lookup = payloadAt('Lookup', trace, id);
    if (lookup?.purpose !== 'join' || lookup.path.length > 0) continue;
    const process = lookup.origin;
    const join = joins.find((one) => one.process === process && one.id > id);
    const key = join?.id ?? process;
    if (jobs.has(key) || (join === undefined && withStatus(world, 'crashed', [process]).length > 0)) continue;
    jobs.set(key, { process, from: trace.at(id), until: join?.at, status: join ? 'done' : 'waiting' });
  }
  return [...jobs.values()];
}

function outageOf(world: World): Outage | undefined {
  const members = membersAmong(world.processes);
  if (members.size === 0 || ringDefect(members) !== undefined)
    return { text: 'Stabilization has not repaired the ring.' };
  const running = runningMembers(world);
  if (running.size === 0) return { text: 'No member is running.' };
  const obstacleOf = ({ id, successors }: ChordNode) => tellObstacles(world, id, successors.slice(0, 1));
  const wrong = withWrongSuccessor(running);
  if (wrong !== undefined)
    return { text: say`${wrong.id} has not found its right successor.`, reason: obstacleOf(wrong) || undefined };
  const reason = [...running.values()].map(obstacleOf).find(Boolean);
  return reason === undefined ? undefined : { text: 'The ring is cut.', reason };
}

export function runningMembers({ processes }: World): Members {
  return membersAmong(processes.filter(({ status }) => status === 'up'));
}

export function waitsFor(process: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const state = stateIn(node, world, process);
  if (state === undefined) return clientWait(process, world, trace);
  const { status, contacts, asked, challenger, predecessor } = state;
  if (status === 'joining') return { text: say`${process} waits to be told its successor.`, needs: contacts };
  if (asked !== null) return { text: say`${process} waits for ${asked} to name its neighbours.`, needs: [asked] };
  if (challenger === null) return undefined;
  return { text: say`${process} waits for a sign of life from its predecessor ${predecessor}.`, needs: [predecessor] };
}
