/** What the service is for, and what each process waits for. */
import { say } from '#say';
import { lackOfMajority } from '../../common/leader.ts';
import { tellAnswers } from '../../common/request-words.ts';
import type { Measure, ProcessId, RunSoFar, Trace, Wait, Work, World } from '../../toolkit.ts';
import { countMeasure, harmMeasure, inReach, operationJobs, operationWork, stateIn } from '../../toolkit.ts';
import { isServing } from '../algorithm/ensemble.ts';
import { callText, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { isUpToDate, server } from '../algorithm/server.ts';
import { isLock } from '../algorithm/session.ts';
import { evicted } from './outcome.ts';
import { clientIn, clientsIn, isOrphan, newestTree, type SeenClient } from './overview.ts';

export function work(_: World, run: RunSoFar): readonly Work[] {
  const jobs = operationJobs(run);
  const locks: Work = {
    id: 'locks',
    jobs: jobs.filter(({ input }) => isLock(input)),
    tell: (tally) => tellAnswers(tally, 'lock request', { done: 'succeeded', refused: 'failed' }),
    wait: 'One client’s wait for the lock',
  };
  const others = jobs.filter(({ input }) => !isLock(input));
  return [locks, ...operationWork(run, others)];
}

export function measures(world: World, { trace }: RunSoFar): readonly Measure[] {
  return [
    harmMeasure('lost-locks', 'The number of living clients that lose the lock', evicted(world, trace).length),
    countMeasure('notifications', 'The number of notifications', trace.steps('wake').length),
    countMeasure('reconnections', 'The number of reconnections', trace.steps('reconnect').length),
    harmMeasure(
      'backward-reads',
      'The number of reads from an older state than the session has seen',
      readsBackInTime(trace),
    ),
  ];
}

/** Over all keys, whereas the claim compares the values of one. */
function readsBackInTime(trace: Trace): number {
  const seen = new Map<string, number>();
  let reads = 0;
  for (const { id, process, detail } of [...stepsIn('read', trace), ...stepsIn('written', trace)].sort(
    (a, b) => a.id - b.id,
  )) {
    const session = `${process} ${detail.session}`;
    const zxid = payloadAt('Reply', trace, trace.cause(id))?.zxid ?? 0;
    if (zxid >= (seen.get(session) ?? 0)) seen.set(session, zxid);
    else if (trace.word(id) === 'read') reads += 1;
  }
  return reads;
}

export function waitsFor(who: ProcessId, world: World, run: RunSoFar): Wait | undefined {
  const servers = run.scenario.processes;
  const client = clientIn(world, who);
  if (client === undefined) return waitOfServer(who, world, servers);
  const { phase, pending } = client;
  if (phase === 'connecting' || phase === 'disconnected') return waitForSession(client, world);
  if (pending !== null)
    return { text: say`${who} waits for ${client.server} to answer “${callText(pending)}”.`, needs: [client.server] };
  if (phase !== 'waiting') return undefined;
  const node = newestTree(world).queue.find(({ name }) => name === client.watched);
  if (node === undefined)
    return { text: say`${who} waits for the news that ${client.watched} is gone.`, needs: [client.server] };
  const [first = node] = newestTree(world).queue;
  if (isOrphan(first, clientsIn(world)))
    return { text: say`${who} waits behind ${first.name}, which ${first.client} keeps alive without knowing it.` };
  return {
    text: say`${who} waits until ${node.client}’s ${node.name} is released or its session expires.`,
    needs: [node.client],
  };
}

function waitOfServer(who: ProcessId, world: World, servers: readonly ProcessId[]): Wait | undefined {
  const state = stateIn(server, world, who);
  if (state === undefined || isServing(state.member)) return undefined;
  return (
    lackOfMajority({ world, servers, groupsOf: () => [servers] }, who) ?? {
      text: say`${who} serves no clients until it has caught up with a leader.`,
      needs: servers,
    }
  );
}

function waitForSession({ id, servers, zxid }: SeenClient, world: World): Wait {
  const reached = inReach(world, id, servers);
  const waits = reached.map((via) => waitOfServer(via, world, servers));
  if (reached[0] && waits[0] && waits.every(Boolean)) return { ...waits[0], via: reached[0] };
  if (zxid > newestTree(world).zxid) return { text: say`${id} has seen updates that no server has now.` };
  return {
    text: say`${id} looks for a server that has a leader and is up to date.`,
    assumes: [isUpToDate],
    plain: say`${id} looks for a server that accepts the session.`,
    needs: servers,
  };
}
