/** Whether the lookups found their owners, and whether the ring is whole. */

import { count } from '../../../core/base/words.ts';
import {
  type EndedRun,
  eventsOfKind,
  type Job,
  type Measure,
  type OutcomeTelling,
  operationJobs,
  type RunSoFar,
  type Tally,
  tellObstacles,
  type Work,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { partitionedLinks } from '../../../draw/scene/partitions.ts';
import { damageCount } from '../../common/request-words.ts';
import { type Outage, serviceWork } from '../../common/store-work.ts';
import { ownerOf } from '../algorithm/identifiers.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import type { ChordNode } from '../algorithm/state.ts';
import { liveSuccessor, type Members, membersAmong, ringDefect, ringsOf, withWrongSuccessor } from '../claims/ring.ts';
import { hopsOf } from './tell.ts';

const BROKEN = 'The ring is broken';
const MAX_NAMED = 6;

export function outcome(world: World, { trace, matches, scenario }: EndedRun): OutcomeTelling {
  const members = membersAmong(world.processes);
  const defect = tellDefect(members);
  const skipped = stepsIn('suspect', trace).some(({ at, process, detail: { node } }) => {
    const cut = partitionedLinks(scenario, at);
    return cut.has(`${process}-${node}`) || cut.has(`${node}-${process}`);
  });
  const cause = skipped ? 'In a partition, nodes took the other side for dead. ' : '';
  if (defect !== undefined) return { result: 'harm', text: cause + defect, phrases: { fault: BROKEN }, isKey: true };
  if (matches.some(({ situation }) => situation === 'wrong-owner')) {
    const fault = 'a node that did not own the key';
    return { result: 'harm', text: `A lookup named ${fault}.`, phrases: { fault } };
  }
  const calls = trace.calls(0, trace.length);
  const running = runningMembers(world);
  const wrong = withWrongSuccessor(running);
  if (wrong !== undefined)
    return { result: 'open', text: `The run ends before ${wrong.id} has found its right successor.` };
  const last = stepsIn('found', trace).findLast(({ detail }) => detail.purpose === 'client')?.detail;
  const nodes = count(running.size, running.size < members.size ? 'running node' : 'node');
  if (last === undefined) {
    const settled = 'The ring is whole';
    return {
      result: 'fine',
      text: `${settled}. It has ${nodes}, and each knows its right successor.`,
      phrases: { settled },
    };
  }
  const settled = `${last.owner}, ${ownerOf(last.key, [...members.keys()]) === last.owner ? '' : 'then '}the owner of key ${last.key}`;
  const now = count(last.hops, 'hop');
  return {
    result: 'fine',
    text: `The ${calls.length > 2 ? 'last ' : ''}lookup found ${settled}, in ${now}. The ring has ${nodes}.`,
    phrases: { settled, now },
    focus: hopsOf(last),
  };
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  return [
    { id: 'lookup', jobs: operationJobs(run), tell: tellLookups, wait: 'The wait for one lookup' },
    { id: 'join', jobs: joinJobs(world, run), tell: tellJoins, wait: 'The time for one node to join' },
    serviceWork(world, outageOf(world)),
  ];
}

export function measures(world: World, { trace, matches }: EndedRun): readonly Measure[] {
  const members = membersAmong(world.processes);
  const last = stepsIn('found', trace).findLast(({ detail }) => detail.purpose === 'client')?.detail;
  const stranded = [...members.keys()].filter((id) => liveSuccessor(members, id) === undefined);
  return [
    damageCount('wrong answers', matches.filter(({ situation }) => situation === 'wrong-owner').length),
    damageCount('nodes without a live successor', stranded.length),
    ...(last ? [{ name: `The last route to key ${last.key}`, text: [...last.path, last.owner].join(' → ') }] : []),
    { name: 'The number of running members', text: String(runningMembers(world).size) },
  ];
}

function tellLookups({ planned, done }: Tally): string {
  if (planned === 1) return done === 1 ? 'The lookup was answered.' : 'The lookup got no answer.';
  return done === planned ? 'Every lookup was answered.' : `${planned - done} of ${planned} lookups got no answer.`;
}

function tellJoins({ planned, done }: Tally): string {
  if (planned === 1) return `The join is ${done === 1 ? '' : 'not '}complete.`;
  return `${done} of ${planned} joins ${done === 1 ? 'is' : 'are'} complete.`;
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

function tellDefect(members: Members): string | undefined {
  const [one = [], other, third] = ringsOf(members);
  if (other && !third && one.length + other.length <= MAX_NAMED)
    return `${BROKEN} in two: ${one.join(' → ')}, and ${other.join(' → ')}.`;
  const defect = members.size === 0 ? 'no node is left on it' : ringDefect(members);
  return defect && `${BROKEN}: ${defect}.`;
}

function outageOf(world: World): Outage | undefined {
  if (tellDefect(membersAmong(world.processes)) !== undefined)
    return { text: 'Stabilization has not repaired the ring.' };
  const running = runningMembers(world);
  if (running.size === 0) return { text: 'No member is running.' };
  const obstacleOf = ({ id, successors }: ChordNode) => tellObstacles(world, id, successors.slice(0, 1));
  const wrong = withWrongSuccessor(running);
  if (wrong !== undefined)
    return { text: `${wrong.id} has not found its right successor.`, reason: obstacleOf(wrong) || undefined };
  const reason = [...running.values()].map(obstacleOf).find(Boolean);
  return reason === undefined ? undefined : { text: 'The ring is cut.', reason };
}

function runningMembers({ processes }: World): Members {
  return membersAmong(processes.filter(({ status }) => status === 'up'));
}
