/** Work, waits and reasons for servers whose leader needs a majority. A working leader is up and in touch with one. */
import type { Words } from '#say';
import * as strings from '#strings/common-cluster.ts';
import type { Occasion, ProcessId, Reason, RunSoFar, Trace, Wait, Work, World } from '../toolkit.ts';
import { inReach, isCut, joined, operationText, whySilent, whyUnanswered, withStatus } from '../toolkit.ts';
import { type Instant, outageJobs } from './outages.ts';
import { currentOperation } from './retries.ts';

/** The groups of which a server needs a majority each. There are two in joint consensus. */
export type Groups = readonly (readonly ProcessId[])[];

export interface Cluster {
  readonly world: World;
  /** The newest term or ballot first. */
  readonly servers: readonly ProcessId[];
  groupsOf(server: ProcessId): Groups;
  /** The leader that this server believes in. */
  leaderOf?(server: ProcessId): ProcessId | null | undefined;
}

function shortGroup(groups: Groups, reached: readonly ProcessId[]): readonly ProcessId[] | undefined {
  return groups.find((group) => 2 * group.filter((id) => reached.includes(id)).length <= group.length);
}

export function roleIn({ processes }: World, process: ProcessId): unknown {
  return processes.find(({ id }) => id === process)?.snapshot.value;
}

export function workingLeader({ world, servers, groupsOf }: Cluster): ProcessId | undefined {
  return servers.find((id) => {
    const reached = inReach(world, id, servers);
    return roleIn(world, id) === 'leader' && reached.includes(id) && !shortGroup(groupsOf(id), reached);
  });
}

/** For a cluster without a working leader. A server that is paused or lacks a majority may still hold the role. */
export function tellNoLeader({ world, servers }: Cluster): Words {
  const crashed = withStatus(world, 'crashed', servers);
  const elected = servers.find((id) => roleIn(world, id) === 'leader' && !crashed.includes(id));
  return elected === undefined ? strings.noLeader : strings.electedInVain(elected);
}

/** Among equals, a leader that cannot work needs the explanation most. */
const TIE_BREAK: readonly unknown[] = ['candidate', 'leader'];

/** The working leader, or else the running voter that is in touch with the most. */
function bestPlaced(cluster: Cluster): ProcessId | undefined {
  const { world, servers, groupsOf } = cluster;
  const running = withStatus(world, 'up', servers).filter((id) => groupsOf(id).flat().includes(id));
  // A leader that is heard but hears nobody keeps the others from electing another.
  const isHeard = (id: ProcessId) => roleIn(world, id) === 'leader' && running.every((to) => !isCut(world, id, to));
  const score = (id: ProcessId) =>
    inReach(world, id, servers).length +
    (isHeard(id) ? servers.length : (TIE_BREAK.indexOf(roleIn(world, id)) + 1) / 4);
  return workingLeader(cluster) ?? running.toSorted((a, b) => score(b) - score(a))[0];
}

/** undefined if the server is in touch with a majority, or is not running. */
export function lackOfMajority({ world, servers, groupsOf }: Cluster, server: ProcessId): Wait | undefined {
  const reached = inReach(world, server, servers);
  const needs = shortGroup(groupsOf(server), reached);
  if (!needs?.includes(server) || !reached.includes(server)) return undefined;
  const others = reached.filter((id) => id !== server);
  if (withStatus(world, 'up', needs).some((id) => isCut(world, id, server) && !isCut(world, server, id)))
    return { text: strings.exchangesWithFew(server), needs };
  if (others.length === 0) return { text: strings.reachesNobody(server), needs };
  if (others.some((id) => !needs.includes(id))) return { text: strings.reachesFewVoters(server, needs), needs };
  return { text: strings.reachesOnly(server, others, others.length + 1, needs.length), needs };
}

/** For a client that cannot reach the working leader: the old leader that it can reach, which has no majority. */
export function oldLeaderOf(cluster: Cluster, client: ProcessId): (Wait & { readonly via: ProcessId }) | undefined {
  const { world, servers } = cluster;
  const leader = workingLeader(cluster);
  const reached = inReach(world, client, servers);
  if (!currentOperation(world, client) || leader === undefined || reached.includes(leader)) return undefined;
  const via = reached.find((id) => roleIn(world, id) === 'leader');
  const lack = via && lackOfMajority(cluster, via);
  return via && lack ? { ...lack, text: joined([strings.oldLeaderIsStuck(via), lack.text]), via } : undefined;
}

/** Why an election timer has run out: the candidate's own requests got no answer, or the last leader is not heard. */
export function whyNoLeader(at: Occasion, leader: ProcessId | undefined): Reason | undefined {
  const { who, past, event } = at;
  const setter = past.cause(Math.max(0, past.cause(event.id)));
  const isRepeat = setter >= 0 && past.kind(setter) === 'timer';
  return (isRepeat ? whyUnanswered(at) : undefined) ?? whySilent(at, leader && leader !== who ? [leader] : []);
}

/** `groupsAt` and the `steps` that it reads are needed where the voters change. */
export function leaderWork(
  cluster: Cluster,
  run: RunSoFar,
  groupsAt: (server: ProcessId, instant: Instant) => Groups = cluster.groupsOf,
  steps: readonly string[] = [],
): Work {
  return {
    id: 'leader',
    isOngoing: true,
    jobs: outageJobs(run, ['role', ...steps], bestPlaced(cluster), (now) =>
      now.running.some(
        (id) => now.latest(id, 'role').role === 'leader' && !shortGroup(groupsAt(id, now), now.reach(id)),
      ),
    ),
    tell: ({ waiting }) => (waiting > 0 ? tellNoLeader(cluster) : strings.hadLeader),
    wait: strings.leaderWait,
  };
}

/** A follower that still hears its leader starts no election, even if that leader cannot work. */
function followerWait(cluster: Cluster, follower: ProcessId): Wait | undefined {
  const { world } = cluster;
  const [leader] = withStatus(world, 'up', [cluster.leaderOf?.(follower) ?? '']);
  if (leader === undefined || roleIn(world, leader) !== 'leader' || isCut(world, leader, follower)) return undefined;
  const lack = lackOfMajority(cluster, leader);
  const text = joined([strings.follows(follower, leader), lack?.text]);
  return lack ? { ...lack, text, via: leader } : { text, needs: [leader] };
}

/** `ofServer` tells a candidate's or leader's wait. A client shares that of the leader it asked, or of the best placed. */
export function clusterWait(
  cluster: Cluster,
  process: ProcessId,
  trace: Trace,
  ofServer: (server: ProcessId) => Wait | undefined,
): Wait | undefined {
  const { world, servers, groupsOf } = cluster;
  const leader = workingLeader(cluster);
  const forLeader = leader === undefined ? undefined : { text: strings.leaderIs(process, leader), needs: [leader] };
  const isLed = inReach(world, process, forLeader?.needs ?? []).length > 0;
  if (servers.includes(process)) {
    if (roleIn(world, process) !== 'follower') return lackOfMajority(cluster, process) ?? ofServer(process);
    if (isLed || !groupsOf(process).flat().includes(process)) return undefined;
    return (
      followerWait(cluster, process) ??
      lackOfMajority(cluster, process) ?? { text: strings.waitsForLeader(process), needs: servers }
    );
  }
  const operation = currentOperation(world, process);
  if (operation === undefined) return undefined;
  if (forLeader && !isLed) return forLeader;
  let send = trace.length - 1;
  while (send > 0 && (trace.kind(send) !== 'send' || trace.lanes[trace.lane(send)] !== process)) send -= 1;
  const asked = (id: ProcessId) => id === trace.lanes[trace.to(send)] && roleIn(world, id) === 'leader';
  const via = inReach(world, process, servers).find(asked) ?? bestPlaced(cluster);
  const wait = via && clusterWait(cluster, via, trace, ofServer);
  return wait
    ? { via, ...wait }
    : { text: strings.waitsForAnswer(process, operationText(operation)), needs: forLeader?.needs ?? servers };
}
