/** What the service is for, how a run ended, and what each process waits for. */
import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  inReach,
  type Measure,
  type OutcomeTelling,
  operationJobs,
  operationWork,
  type ProcessId,
  type RunSoFar,
  stateIn,
  type Trace,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { lackOfMajority } from '../../common/leader.ts';
import { receivedSince } from '../../common/past-events.ts';
import { damageCount, tellAnswers } from '../../common/request-words.ts';
import { countMeasure } from '../../common/upkeep.ts';
import { isServing } from '../algorithm/ensemble.ts';
import { callText, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { isHolder, isLock } from '../algorithm/session.ts';
import { hasExpired } from '../algorithm/tree.ts';
import { server } from '../claims/server.ts';
import { clientIn, clientsIn, isOrphan, newestTree, type SeenClient } from './overview.ts';

export function work(_: World, run: RunSoFar): readonly Work[] {
  const jobs = operationJobs(run);
  const locks: Work = {
    id: 'locks',
    jobs: jobs.filter(({ input }) => isLock(input)),
    tell: (tally) => tellAnswers(tally, 'lock request', { done: 'succeeded', refused: 'failed' }),
    wait: 'One client’s wait for the lock',
  };
  return [
    locks,
    ...operationWork(
      run,
      jobs.filter(({ input }) => !isLock(input)),
    ),
  ];
}

/** The clients whose sessions expired while they lived and had the lock. */
function evicted(world: World, trace: Trace): readonly ProcessId[] {
  const tree = newestTree(world);
  const expiries = new Map(
    stepsIn('expire', trace).flatMap(({ id, detail }) => detail.nodes.map((node) => [node, id])),
  );
  const late = stepsIn('release', trace).filter(({ id, detail }) => (expiries.get(detail.node) ?? id) < id);
  const told = stepsIn('disconnect', trace).filter(
    ({ detail }) => detail.wasHolder && detail.reason === 'session expired',
  );
  const unaware = clientsIn(world).filter(
    (one) => one.status !== 'crashed' && isHolder(one) && hasExpired(tree, one.id, one.session),
  );
  return [...new Set([...[...late, ...told].map(({ process }) => process), ...unaware.map(({ id }) => id)])];
}

function holders(trace: Trace): readonly ProcessId[] {
  return stepsIn('acquire', trace).flatMap(({ process, detail }) => (detail.isAgain ? [] : process));
}

/** More names would make the sentence too long. */
const MAX_NAMES = 5;

function holdersText(all: readonly ProcessId[]): string {
  if (all.length > MAX_NAMES) return `${count(new Set(all).size, 'client')}, ${all.length} times in all`;
  return all.map((id, place) => (id === all[place - 1] ? `${id} again` : id)).join(', then ');
}

/** Whether a read missed a write that was answered before it. */
function hasStaleRead(trace: Trace): boolean {
  const written = new Map<string, number>();
  const accesses = [
    ...stepsIn('written', trace).map((one) => ({ ...one, isWrite: true })),
    ...stepsIn('read', trace).map((one) => ({ ...one, isWrite: false })),
  ];
  for (const { isWrite, detail } of accesses.sort((a, b) => a.id - b.id)) {
    const latest = written.get(detail.key) ?? 0;
    if (isWrite) written.set(detail.key, Math.max(latest, detail.version));
    else if (detail.version < latest) return true;
  }
  return false;
}

/** Without unique ids, only the reply to a create tells a client which node is its own. */
function tellExpiredOrphan(who: ProcessId, trace: Trace): string | undefined {
  const known = new Set(
    receivedSince(trace, who, 'Reply', 0).flatMap(({ id }) => {
      const answer = payloadAt('Reply', trace, trace.cause(id))?.answer;
      return answer?.type === 'created' ? answer.node : [];
    }),
  );
  const orphan = stepsIn('expire', trace)
    .flatMap(({ detail }) => (detail.client === who ? detail.nodes : []))
    .find((node) => !known.has(node));
  return (
    orphan &&
    `${who} never knew of owning ${orphan}, but the session’s expiry deleted it, so it no longer blocks the queue.`
  );
}

export function outcome(world: World, { trace }: RunSoFar): OutcomeTelling {
  const losers = evicted(world, trace);
  if (losers.length > 0)
    return {
      result: 'harm',
      text: `${listOf(losers)} lost the lock in the middle of the work. A session can expire although its client is alive.`,
    };
  if (trace.operations.length === 0) return { result: 'open', text: 'No client has asked for anything.' };
  const all = holders(trace);
  const wakes = trace.steps('wake').length;
  const orphan = clientsIn(world)
    .map(({ id, flaws }) => flaws.includes('no-guid') && tellExpiredOrphan(id, trace))
    .find(Boolean);
  const text = joined([
    all.length > 0 && `The lock went to ${holdersText(all)}.`,
    orphan || (wakes > 0 && `That took ${count(wakes, 'notification')}.`),
    hasStaleRead(trace) && 'A read missed the latest write, which ZooKeeper allows.',
    trace.steps('read').length > 0 && 'No session read an older value than it had seen.',
  ]);
  return { result: 'fine', text: text || 'Every operation got an answer.' };
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  const elections = trace.steps('role').filter((id) => Object(trace.extra(id)).role === 'leader');
  return [
    damageCount('living clients that lose the lock', evicted(world, trace).length),
    { name: 'The first holder', text: holders(trace)[0] ?? 'nobody' },
    countMeasure('The number of elected leaders', elections.length),
    countMeasure('The number of notifications', trace.steps('wake').length),
    countMeasure('The number of reconnections', trace.steps('reconnect').length),
  ];
}

export function waitsFor(who: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const servers = run.scenario.processes;
  const client = clientIn(world, who);
  if (client === undefined) return waitOfServer(who, world, servers);
  const { phase, pending } = client;
  if (phase === 'connecting' || phase === 'disconnected') return waitForSession(client, world);
  if (pending !== null)
    return { text: `${who} waits for ${client.server} to answer “${callText(pending)}”.`, needs: [client.server] };
  if (phase !== 'waiting') return undefined;
  const node = newestTree(world).queue.find(({ name }) => name === client.watched);
  if (node === undefined)
    return { text: `${who} waits for the news that ${client.watched} is gone.`, needs: [client.server] };
  const [first = node] = newestTree(world).queue;
  if (isOrphan(first, clientsIn(world)))
    return { text: `${who} waits behind ${first.name}, which ${first.client} keeps alive without knowing it.` };
  return {
    text: `${who} waits until ${node.client}’s ${node.name} is released or its session expires.`,
    needs: [node.client],
  };
}

function waitOfServer(who: ProcessId, world: World, servers: readonly ProcessId[]): Wait | undefined {
  const state = stateIn(server, world, who);
  if (state === undefined || isServing(state.member)) return undefined;
  return (
    lackOfMajority({ world, servers, groupsOf: () => [servers] }, who) ?? {
      text: `${who} serves no clients until it has caught up with a leader.`,
      needs: servers,
    }
  );
}

function waitForSession({ id, servers, zxid }: SeenClient, world: World): Wait {
  const reached = inReach(world, id, servers);
  const waits = reached.map((via) => waitOfServer(via, world, servers));
  if (reached[0] && waits[0] && waits.every(Boolean)) return { ...waits[0], via: reached[0] };
  if (zxid > newestTree(world).zxid) return { text: `${id} has seen updates that no server has now.` };
  return { text: `${id} looks for a server that has a leader and is up to date.`, needs: servers };
}
