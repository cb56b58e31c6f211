/** Claims about elections: one leader a term, one vote a term, and a leader at all. */

import { bilingual } from '#language';
import type {
  Attempt,
  Claim,
  EventId,
  Finding,
  LiveWorld,
  Micros,
  Monitor,
  ProcessId,
  Step,
  TraceEvent,
  TrueTime,
} from '../../toolkit.ts';
import { broken, PersistentMap, timeText, undecided, unlessUnlucky, upheld, whileTimely } from '../../toolkit.ts';
import { hasRandomTimeout } from '../algorithm/election.ts';
import { detailOf, type steps } from '../algorithm/messages.ts';
import { configurationOf, isQuorum, mayStand } from '../algorithm/quorum.ts';
import type { RaftContext } from '../algorithm/state.ts';
import * as strings from '../strings.ts';
import { contextOf, electionIn, evidence, leads } from './finding.ts';

/** Who was elected or voted for, and by which event. A vote in the initial state has none. */
interface Choice {
  readonly of: ProcessId;
  readonly event?: EventId;
}

/** Memory: by term, who was elected in it. */
export const electionSafety: Monitor<PersistentMap<Choice>> = {
  id: 'election-safety',
  claim: 'At most one leader is elected in a term.',
  type: 'safety',
  source: 'Raft §5.2, figure 3',
  on: ['role'],
  start: PersistentMap.empty(),
  observe(leaders, _, event) {
    const elected = electionIn(event);
    if (elected === undefined) return [leaders, undefined];
    const { process, term } = elected;
    const earlier = leaders.get(String(term));
    if (earlier === undefined) return [leaders.set(String(term), { of: process, event: event.id }), undefined];
    if (earlier.of === process) return [leaders, undefined];
    const message = bilingual(strings.bothElected, earlier.of, process, term);
    return [leaders, broken(evidence(earlier, event.id), message)];
  },
};

/** Memory: by process and term, whom it voted for. It is the world's, not the process's: a crash does not touch it. */
export const oneVoteATerm: Monitor<PersistentMap<Choice>, Step<typeof steps, 'vote'>> = {
  id: 'one-vote-a-term',
  claim: 'A process votes for at most one candidate in a term, crashes included.',
  type: 'safety',
  source: 'Raft §5.2, figure 2',
  on: ['vote'],
  start: PersistentMap.empty(),
  judgeInitial(world) {
    let votes = oneVoteATerm.start;
    for (const process of world.processes) {
      const { term, votedFor } = contextOf(world, process);
      if (votedFor !== null) votes = votes.set(`${process}/${term}`, { of: votedFor });
    }
    return [votes, undefined];
  },
  observe(votes, _, step) {
    const { term, candidate } = step.detail;
    const key = `${step.process}/${term}`;
    const earlier = votes.get(key);
    // A candidate at time 0 has voted before `judgeInitial`, so its event comes second.
    if (earlier === undefined || (earlier.of === candidate && earlier.event === undefined))
      return [votes.set(key, { of: candidate, event: step.id }), undefined];
    if (earlier.of === candidate) return [votes, undefined];
    const message = bilingual(strings.votedTwice, step.process, earlier.of, candidate, term);
    return [votes, broken(evidence(earlier, step.id), message)];
  },
};

/**
 * A leader may be missing for so many of the longest election timeouts before it counts as "never".
 * With widely spread timeouts five split votes in a row are rare already (Raft §9.3, figure 16).
 */
const MAX_TIMEOUTS = 20;

type Progress = 'leads' | 'awaited' | 'impossible' | 'overdue';

interface Waiting {
  /** Since when a leader could have been elected and none was; null: there is one, or there can be none. */
  readonly since: { readonly at: TrueTime; readonly event: EventId } | null;
  readonly progress: Progress | null;
}

/**
 * Somebody leads where a leader is heard by a majority that is up. It need not hear them: heartbeats alone keep
 * followers quiet, so that without the check of Ongaro's dissertation, §6.2, nobody else stands.
 * A leader can be elected where some process is connected both ways with a majority, itself included.
 */
const leaderElectedInTime: Claim<Waiting> = {
  id: 'leader-elected',
  claim: 'While a majority is up and connected, a leader is eventually elected.',
  source: 'Raft §5.2, §5.6',
  on: ['role', 'crash', 'restart', 'pause', 'resume', 'fault'],
  start: { since: null, progress: null },
  observe: awaitLeader,
  conclude: (waiting, world) => awaitLeader(waiting, world, undefined)[1],
};

export const leaderElected: Monitor = unlessUnlucky(whileTimely(leaderElectedInTime, shortestTimeout), {
  attemptAt: electionAt,
  whySlow: () => bilingual(strings.votesKeepSplitting),
});

/** An election is unlucky if several servers stand, and no majority is left for any of them. */
function electionAt(world: LiveWorld, event: TraceEvent): Attempt | undefined {
  const { role, term } = detailOf('role', event) ?? {};
  if (role !== 'candidate' && role !== 'follower') return undefined;
  const servers = world.processes.filter((id) => world.statusOf(id) === 'up').map((id) => contextOf(world, id));
  const rivals = servers.filter((one) => one.term === term && one.votedFor === one.self.id);
  if (rivals.length === 0) return undefined;
  const canWin = (rival: RaftContext) => {
    const { id } = rival.self;
    const free = servers.filter((one) => one.term !== term || (one.votedFor ?? id) === id).map(({ self }) => self.id);
    const voters = free.filter((one) => one === id || (world.connected(id, one) && world.connected(one, id)));
    return isQuorum(configurationOf(rival), voters);
  };
  const delays = rivals.flatMap(({ self }) => world.processes.map((to) => world.figuresOf(self.id, to).delay[1]));
  return {
    id: String(term),
    window: 2 * Math.max(...delays),
    isUnlucky: rivals.length > 1 && rivals.some(waitsAtRandom) && !rivals.some(canWin),
  };
}

function waitsAtRandom(server: RaftContext): boolean {
  const [shortest, longest] = server.self.options.electionTimeout;
  return shortest < longest && hasRandomTimeout(server);
}

function awaitLeader(
  waiting: Waiting,
  world: LiveWorld,
  event: TraceEvent | undefined,
): readonly [Waiting, Finding | undefined] {
  const now = look(waiting, world, event);
  return now.progress === waiting.progress ? [now, undefined] : [now, say(now, world)];
}

function look({ since }: Waiting, world: LiveWorld, event: TraceEvent | undefined): Waiting {
  const reach = (from: ProcessId, bothWays: boolean) => reachesMajority(world, from, bothWays);
  if (world.processes.some((process) => leads(world, process) && reach(process, false)))
    return { since: null, progress: 'leads' };
  if (!world.processes.some((process) => reach(process, true))) return { since: null, progress: 'impossible' };
  const from = since ?? { at: world.now, event: event?.id ?? 0 };
  return { since: from, progress: world.now - from.at > longestWait(world) ? 'overdue' : 'awaited' };
}

/** Up, and connected with enough others that are up. */
function reachesMajority(world: LiveWorld, process: ProcessId, bothWays: boolean): boolean {
  if (world.statusOf(process) !== 'up') return false;
  const reached = world.processes.filter(
    (other) =>
      other === process ||
      (world.statusOf(other) === 'up' &&
        world.connected(process, other) &&
        (!bothWays || world.connected(other, process))),
  );
  const isEnoughFor = (server: ProcessId) => isQuorum(configurationOf(contextOf(world, server)), reached);
  // While they disagree about the configuration, any of them may be the one that has to be elected.
  return bothWays ? mayStand(contextOf(world, process)) && reached.every(isEnoughFor) : isEnoughFor(process);
}

/** Processes may have timeouts of their own: the longest of all counts. */
function longestWait(world: LiveWorld): number {
  const longest = world.processes.map((process) => contextOf(world, process).self.options.electionTimeout[1]);
  return MAX_TIMEOUTS * Math.max(...longest);
}

/** Heartbeats must come, and votes be counted, well within the shortest timeout of all (§5.6: broadcastTime ≪ electionTimeout). */
export function shortestTimeout(world: LiveWorld): Micros {
  const slack = world.processes.map((process) => {
    const { electionTimeout, heartbeat } = contextOf(world, process).self.options;
    return electionTimeout[0] - heartbeat;
  });
  return Math.min(...slack);
}

function say({ since, progress }: Waiting, world: LiveWorld): Finding {
  const from = timeText(since?.at ?? 0);
  switch (progress) {
    case 'leads':
      return upheld(bilingual(strings.leaderIsHeard));
    case 'awaited':
      return undecided(bilingual(strings.leaderAwaited, from));
    case 'overdue':
      return broken(
        since === null ? [] : [since.event],
        bilingual(strings.nobodyLeads, from, timeText(world.now), MAX_TIMEOUTS),
      );
    default:
      return undecided(bilingual(strings.noMajority));
  }
}
