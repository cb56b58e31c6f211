/** Every node that asks should get into the critical section. */

import { say, type Words } from '#say';
import type { Job, Measure, ProcessId, RunSoFar, Trace, Wait, Work, World } from '../../toolkit.ts';
import {
  count,
  countMeasure,
  endsOf,
  eventsOfKind,
  fewest,
  harmMeasure,
  inReach,
  joined,
  listOf,
  stateIn,
  stateOf,
  statesIn,
  tellObstacles,
  withStatus,
} from '../../toolkit.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import { aheadOf } from '../algorithm/lamport.ts';
import { messageAt } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import {
  hasReplies,
  isSame,
  missingReplies,
  type Node,
  othersOf,
  ownRequest,
  type Request,
} from '../algorithm/state.ts';
import { clashesIn } from './outcome.ts';

export function work(world: World, { trace }: RunSoFar): readonly Work[] {
  const jobs = requestJobs(trace);
  const waiters = jobs.flatMap(({ process, status }) => (status === 'waiting' && process) || []);
  const outage = outageOf(world);
  return [
    {
      id: 'entries',
      jobs,
      isOngoing: statesIn(node, world).some(({ options }) => options.entries > 1),
      tell: ({ waiting }) =>
        waiting === 0
          ? 'No node is blocked.'
          : say`${waiters.length > 3 ? count(waiters.length, 'node') : listOf(waiters)} still ${waiters.length === 1 ? 'waits' : 'wait'} to enter.`,
      wait: 'The wait for one entry',
    },
    {
      id: 'service',
      isReadiness: true,
      jobs: outage ? [{ process: undefined, from: 0, status: 'abandoned', reason: '' }] : [],
      tell: () => outage,
      wait: 'The outage',
    },
  ];
}

/** A crash withdraws the node's request: nothing is owed to it. */
function requestJobs(trace: Trace): readonly Job[] {
  const asks = trace.steps('role').filter((id) => {
    const event = trace.seen(id);
    return event.kind === 'step' && event.detail.role === 'waiting';
  });
  const open = new Map<ProcessId, Job>();
  const turns = new Map<ProcessId, number>();
  const done: Job[] = [];
  for (const id of [...asks, ...trace.steps('enter'), ...eventsOfKind(trace, 'crash')].sort((a, b) => a - b)) {
    const process = trace.lanes[trace.lane(id)] ?? '';
    const turn = turns.get(process) ?? 0;
    const job: Job = open.get(process) ?? { id: `${process} ${turn}`, process, from: trace.at(id), status: 'waiting' };
    if (trace.word(id) === 'role') {
      open.set(process, job);
      continue;
    }
    if (trace.word(id) === 'enter') done.push({ ...job, status: 'done', until: trace.at(id) });
    if (open.delete(process) || trace.word(id) === 'enter') turns.set(process, turn + 1);
  }
  return [...done, ...open.values()];
}

/** What would block a new request, even if nobody asks in this run. Empty if nothing does. */
function outageOf(world: World): Words {
  const living = world.processes.filter(({ status }) => status !== 'crashed');
  if (living.length === 0) return 'All nodes are down.';
  const states = living.flatMap(({ snapshot }) => stateOf(node, snapshot) ?? []);
  const messages = [...world.flights, ...world.undelivered, ...living.flatMap(({ inbox }) => inbox)];
  const [first] = states;
  if (first === undefined) return '';
  const { algorithm } = first.options;
  if (algorithm === 'token-ring' && messages.length === 0 && !states.some(({ hasToken }) => hasToken))
    return 'The token is lost, and no node makes a new one.';
  const obstacle = tellStopped(first, world) ?? states.map((state) => tellCutOff(state, world)).find(Boolean);
  if (obstacle !== undefined) return obstacle;
  if (messages.length > 0 || algorithm === 'ricart-agrawala') return '';
  const stuck = states.find(({ queue: [head] }) => head && !states.some((one) => isSame(head, ownRequest(one))));
  return stuck === undefined ? '' : say`An old request of ${stuck.queue[0]?.process} blocks the queue of ${stuck.id}.`;
}

/** The nodes that a request needs, apart from those in `available`. */
function lacking(state: Node, available: readonly ProcessId[]): readonly ProcessId[] {
  const { algorithm } = state.options;
  const absent = state.processes.filter((id) => !available.includes(id));
  if (algorithm === 'token-ring') return absent;
  if (algorithm === 'central') return absent.filter((id) => id === coordinatorOf(state));
  const needed = fewest(othersOf(state).length, (replies, others) => hasReplies(state, { replies, others }));
  return available.length > needed ? [] : absent;
}

function tellStopped(state: Node, world: World): Words | undefined {
  const needed = lacking(state, withStatus(world, 'up', state.processes));
  const inside = world.processes.filter(({ snapshot }) => snapshot.value === 'inside').map(({ id }) => id);
  const [down] = withStatus(world, 'crashed', needed);
  const [paused] = withStatus(world, 'paused', [...needed, ...inside]);
  const outage =
    state.options.algorithm === 'token-ring' ? say`The token cannot go round` : say`No new request can be granted`;
  return down ? say`${outage} while ${down} is down.` : paused && say`${outage} while ${paused} is paused.`;
}

/** A ring needs only some links, and a cut there loses the token. */
function tellCutOff(state: Node, world: World): Words | undefined {
  const { id, options } = state;
  if (options.algorithm === 'token-ring' || withStatus(world, 'up', [id]).length === 0) return undefined;
  const [other] = withStatus(world, 'up', lacking(state, [id, ...inReach(world, id, othersOf(state))]));
  return other && say`No new request of ${id} can be granted while it is cut off from ${other}.`;
}

export function measures(_: World, { trace }: RunSoFar): readonly Measure[] {
  return [
    harmMeasure('overlaps', 'The number of entries while another node is inside', clashesIn(trace).length),
    countMeasure('entries', 'The number of entries', trace.steps('enter').length),
  ];
}

export function waitsFor(who: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const snapshot = world.processes.find(({ id }) => id === who)?.snapshot;
  const state = snapshot?.value === 'waiting' ? stateOf(node, snapshot) : undefined;
  if (state === undefined) return undefined;
  const { algorithm } = state.options;
  if (algorithm === 'token-ring')
    return { text: joined([say`${who} waits for the token.`, tellObstacles(world, undefined, othersOf(state))]) };
  if (algorithm === 'central') return waitForGrant(state, world, trace);
  const needs = missingReplies(state);
  const ahead = algorithm === 'lamport' && needs.length === 0 ? aheadOf(state) : undefined;
  if (ahead) return behind(who, ahead, who, world);
  const deferring = needs.find((id) => algorithm === 'ricart-agrawala' && placeIn(world, id, state) >= 0);
  return {
    needs,
    assumes: [hasReplies],
    plain: say`${who} has replies from ${state.replies.length} of ${count(othersOf(state).length, 'other node')}, and still waits.`,
    text: joined([
      say`${who} needs a reply from ${needs.length > 3 ? count(needs.length, 'more node') : listOf(needs)}.`,
      // That a node is down says more than the loss that follows from it.
      tellLoss(
        state,
        needs.filter((id) => withStatus(world, 'crashed', [id]).length === 0),
        trace,
      ),
      deferring && say`${deferring} has deferred its reply.`,
    ]),
  };
}

/** The place of the node's request in the queue of `keeper`, or -1. */
function placeIn(world: World, keeper: ProcessId, state: Node): number {
  return stateIn(node, world, keeper)?.queue.findIndex((one) => isSame(one, ownRequest(state))) ?? -1;
}

function waitForGrant(state: Node, world: World, trace: Trace): Wait {
  const coordinator = coordinatorOf(state);
  const first = stateIn(node, world, coordinator)?.queue[0];
  if (first && placeIn(world, coordinator, state) > 0) return behind(state.id, first, coordinator, world);
  const needs = [coordinator];
  return {
    text: joined([say`${state.id} waits for a grant from ${coordinator}.`, tellLoss(state, needs, trace)]),
    needs,
  };
}

/** The loss of the node's current request to one of `peers`, or of the answer to it. */
function tellLoss({ id, timestamp }: Node, peers: readonly ProcessId[], trace: Trace): Words | undefined {
  for (const loss of trace.streams ? [] : eventsOfKind(trace, 'lost')) {
    const message = messageAt(trace, trace.cause(loss));
    if (message === undefined || message.type === 'Token' || message.payload.timestamp !== timestamp) continue;
    const { from, to } = endsOf(trace, trace.cause(loss));
    if (from === id && peers.includes(to) && ['Request', 'Acquire'].includes(message.type))
      return say`Its request to ${to} was lost, and is not sent again.`;
    if (to === id && peers.includes(from) && ['Reply', 'Grant'].includes(message.type))
      return say`The answer of ${from} was lost, and is not sent again.`;
  }
  return undefined;
}

/** `keeper` has the queue. */
function behind(who: ProcessId, first: Request, keeper: ProcessId, world: World): Wait {
  const rival = stateIn(node, world, first.process);
  const isOld = rival !== undefined && !isSame(first, ownRequest(rival));
  return {
    text: say`${who} is queued behind ${isOld ? 'an old' : 'the'} request of ${first.process}, and waits for its release.`,
    needs: [first.process, keeper],
    via: keeper,
  };
}
