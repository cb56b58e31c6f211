/** Every node that asks should get into the critical section. */

import { count, joined, listOf, timeText } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type Job,
  type Measure,
  type ProcessId,
  type RunSoFar,
  stateIn,
  stateOf,
  statesIn,
  type Trace,
  tellObstacles,
  type Wait,
  type Work,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { damageCount } from '../../common/request-words.ts';

import { coordinatorOf } from '../algorithm/central.ts';
import { aheadOf } from '../algorithm/lamport.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import { isSame, missingReplies, type Node, othersOf, ownRequest, type Request } from '../algorithm/state.ts';
import { clashesIn } from './outcome.ts';

/** The order of entry is compared over so many turns. */
const FIRST_TURNS = 6;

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
          : `${waiters.length > 3 ? count(waiters.length, 'node') : listOf(waiters)} still ${waiters.length === 1 ? 'waits' : 'wait'} to enter.`,
      wait: 'The wait for one entry',
    },
    {
      id: 'service',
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
function outageOf(world: World): string {
  const living = world.processes.filter(({ status }) => status !== 'crashed');
  if (living.length === 0) return 'All nodes are down.';
  const states = living.flatMap(({ snapshot }) => stateOf(node, snapshot) ?? []);
  const messages = [...world.flights, ...world.undelivered, ...living.flatMap(({ inbox }) => inbox)];
  const [first] = states;
  if (first === undefined) return '';
  const { algorithm } = first.options;
  if (algorithm === 'token-ring')
    return messages.length === 0 && !states.some(({ hasToken }) => hasToken) ? 'The token is lost.' : '';
  const needed = algorithm === 'central' ? [coordinatorOf(first)] : first.processes;
  const [down] = withStatus(world, 'crashed', needed);
  if (down !== undefined) return `No new request can be granted while ${down} is down.`;
  if (messages.length > 0 || algorithm === 'ricart-agrawala') return '';
  const stuck = states.find(({ queue: [head] }) => head && !states.some((one) => isSame(head, ownRequest(one))));
  return stuck === undefined ? '' : `An old request of ${stuck.queue[0]?.process} blocks the queue of ${stuck.id}.`;
}

export function measures(_: World, { trace }: RunSoFar): readonly Measure[] {
  const entries = stepsIn('enter', trace);
  return [
    damageCount('entries while another node is inside', clashesIn(trace).length),
    { name: 'The number of entries', text: String(entries.length) },
    ...(entries.length === 0
      ? []
      : [
          {
            name: 'The order of the first entries',
            text: entries
              .slice(0, FIRST_TURNS)
              .map(({ process }) => process)
              .join(' → '),
          },
          { name: 'The time of the last entry', text: timeText(entries.at(-1)?.at ?? 0) },
        ]),
  ];
}

export function waitsFor(who: ProcessId, world: World, { trace }: RunSoFar): Wait | undefined {
  const snapshot = world.processes.find(({ id }) => id === who)?.snapshot;
  const state = snapshot?.value === 'waiting' ? stateOf(node, snapshot) : undefined;
  if (state === undefined) return undefined;
  const { algorithm } = state.options;
  if (algorithm === 'token-ring')
    return { text: joined([`${who} waits for the token.`, tellObstacles(world, undefined, othersOf(state))]) };
  if (algorithm === 'central') return waitForGrant(state, world, trace);
  const needs = missingReplies(state);
  const ahead = algorithm === 'lamport' && needs.length === 0 ? aheadOf(state) : undefined;
  if (ahead) return behind(who, ahead, who, world);
  const deferring =
    algorithm === 'lamport'
      ? []
      : needs.filter((id) => stateIn(node, world, id)?.queue.some((one) => isSame(one, ownRequest(state))));
  const early = state.early.find(({ from }) => needs.includes(from));
  return {
    needs,
    text: joined([
      `${who} needs a reply from ${needs.length > 3 ? count(needs.length, 'more node') : listOf(needs)}.`,
      tellLoss(state, needs, trace),
      deferring[0] && `${deferring[0]} has deferred its reply.`,
      early && `It holds back a message from ${early.from}, because an earlier one is missing.`,
    ]),
  };
}

function waitForGrant(state: Node, world: World, trace: Trace): Wait {
  const coordinator = coordinatorOf(state);
  const queue = stateIn(node, world, coordinator)?.queue ?? [];
  const place = queue.findIndex((one) => isSame(one, ownRequest(state)));
  if (queue[0] && place > 0) return behind(state.id, queue[0], coordinator, world);
  const detail = place < 0 ? 'its request is not in the queue' : 'it was sent, but has not arrived';
  const loss = tellLoss(state, [coordinator], trace);
  return {
    text: `${state.id} waits for a grant from ${coordinator}${loss ? `. ${loss}` : `: ${detail}.`}`,
    needs: [coordinator],
  };
}

/** The loss of the node's current request to one of `peers`, or of the answer to it. */
function tellLoss({ id, timestamp }: Node, peers: readonly ProcessId[], trace: Trace): string | undefined {
  if (trace.streams) return undefined;
  const asked = trace.steps('role').findLast((one) => trace.lanes[trace.lane(one)] === id) ?? 0;
  for (const loss of eventsOfKind(trace, 'lost')) {
    const send = trace.seen(trace.cause(loss));
    if (send.kind !== 'send' || send.at < trace.at(asked) || Object(send.payload).timestamp !== timestamp) continue;
    const { type, process: from = '', to } = send;
    if (from === id && peers.includes(to) && ['Request', 'Acquire'].includes(type))
      return `Its request to ${to} was lost, and is not sent again.`;
    if (to === id && peers.includes(from) && ['Reply', 'Grant'].includes(type))
      return `The answer of ${from} was lost, and is not sent again.`;
  }
  return undefined;
}

/** `keeper` has the queue. */
function behind(who: ProcessId, first: Request, keeper: ProcessId, world: World): Wait {
  const rival = stateIn(node, world, first.process);
  const isOld = rival !== undefined && !isSame(first, ownRequest(rival));
  return {
    text: `${who} is queued behind ${isOld ? 'an old' : 'the'} request of ${first.process}, and waits for its release.`,
    needs: [first.process, keeper],
    via: keeper,
  };
}
