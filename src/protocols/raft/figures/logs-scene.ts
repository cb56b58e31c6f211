/** The ends of Raft's logs under one ruler, with what the leader believes about each follower. */

import type { Card, Cell, Group, ProcessState, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, clientCard, stateOf, statesIn } from '../../toolkit.ts';
import { compactedIndex, entryAt, hasEntry, lastIndex, termAt } from '../algorithm/log.ts';
import { raftProcess } from '../algorithm/machine.ts';
import { configurationAt, configurationOf, followersOf, reachedByQuorum } from '../algorithm/quorum.ts';
import { keepsLog, keepsTerm, type RaftContext } from '../algorithm/state.ts';
import { committedIndex, lostEntry } from '../story/cluster.ts';
import { votesOf } from './describe.ts';
import { COMPACTED, isInitial, labelOf } from './entry-words.ts';
import * as strings from './log-strings.ts';
import { withPlainResult } from './scene.ts';

/** The entries up to the end of the longest log, or on each side of the end of the log that the picture is about. */
const SHOWN = 20;
/** Logs that begin with this many entries fit only as terms, as in figure 7. */
const LONG = 8;

export function logsScene(world: World, { scenario, trace, about }: RunSoFar): Scene {
  const servers = statesIn(raftProcess, world);
  const leaders = newestLeaders(world.processes);
  // With two leaders in one term, neither log is the standard.
  const leader = leaders.length === 1 ? leaders[0] : undefined;
  const lost = leader && lostEntry(leader, servers, trace);
  const first =
    Math.max(0, ...servers.map(({ log, self }) => (about && about !== self.id ? 0 : lastIndex(log) - SHOWN))) + 1;
  const committed = committedIndex(trace);
  const hasOnlyTerms = servers.some(({ log }) => compactedIndex(log) === 0 && isInitial(entryAt(log, LONG)));
  const showsVoters = servers.some(({ log, self }) => log.configured !== null || self.options.spares > 0);
  return {
    groups: leader ? oldEntryHolders(leader, committed) : leaders.map(electorsOf),
    logs: {
      of: scenario.processes,
      ruler: strings.index,
      first,
      subscript: hasOnlyTerms ? undefined : strings.term,
      // Before the first commit it is out of view, and keeps the room for its label.
      line: { label: strings.committedUpTo, before: committed > 0 ? committed + 1 : 0 },
      after: { AppendEntries: 'prevIndex' },
      key: [
        {
          text: hasOnlyTerms ? `${strings.termOnly}; ${strings.notKnownCommitted}` : strings.notKnownCommitted,
          style: 'dashed',
        },
        { text: strings.differsFromLeader, color: 'fault' },
      ],
    },
    cards: cardsOf(world, (process): Card => {
      const state = stateOf(raftProcess, process.snapshot);
      if (state === undefined)
        return {
          ...withPlainResult(clientCard(process, trace)),
          idle: scenario.workload.every(({ client }) => client !== process.id) || undefined,
        };
      const length = Math.max(0, Math.min(lastIndex(state.log) - first + 1, 2 * SHOWN));
      const cells = Array.from({ length }, (_, place) =>
        cellOf(state, first + place, lost ? undefined : leader, hasOnlyTerms),
      );
      const span =
        lost && committed >= first && process.id === leader?.self.id
          ? {
              from: Math.max(0, lost.index - first),
              to: Math.max(committed, lost.index) - first + 1,
              label: strings.lacksCommitted,
            }
          : undefined;
      if (span) cells[Math.min(span.from, length)] = { ...cells[span.from], color: 'fault' };
      const log = { cells, span, marks: leader && positionsOf(leader, process.id, first), stable: keepsLog(state) };
      return {
        color: state.term,
        rows: [
          log,
          { label: strings.term, value: state.term, stable: keepsTerm(state) },
          ...(showsVoters ? [{ value: votersText(state) }] : []),
        ],
      };
    }),
  };
}

/** The majority that has an entry of an older term, which does not commit it (§5.4.2). */
function oldEntryHolders(leader: RaftContext, committed: number): readonly Group[] {
  const { matchIndex, log, term, self } = leader;
  const index = reachedByQuorum(leader, matchIndex, committed);
  if (index <= committed || termAt(log, index) === term || isInitial(entryAt(log, index))) return [];
  const of = self.processes.filter((_, place) => (matchIndex[place] ?? 0) >= index);
  return [{ of, label: strings.majorityHas(index), tone: 'now' }];
}

function electorsOf(leader: RaftContext): Group {
  return { of: votesOf(leader).granted, label: strings.majorityFor(leader.self.id), tone: 'now' };
}

function cellOf(state: RaftContext, index: number, leader: RaftContext | undefined, hasOnlyTerms: boolean): Cell {
  const entry = index > compactedIndex(state.log) ? entryAt(state.log, index) : undefined;
  if (entry === undefined) return COMPACTED;
  // The entries that a scenario begins with have only their terms, as in the paper.
  const words =
    hasOnlyTerms || isInitial(entry)
      ? { text: hasOnlyTerms ? entry.term : `${strings.term} ${entry.term}`, color: entry.term }
      : { text: labelOf(entry, configurationAt(state, index - 1)), subscript: entry.term, color: entry.term };
  if (leader !== undefined && leader.term >= entry.term && !hasEntry(leader.log, index, entry.term))
    return { ...words, color: 'fault', ...(index > state.commitIndex && { style: 'dashed' }) };
  return { ...words, style: index <= state.commitIndex ? 'solid' : 'dashed' };
}

function positionsOf(leader: RaftContext, follower: string, first: number): Record<string, number> {
  const match = leader.matchIndex[leader.self.processes.indexOf(follower)] ?? 0;
  return followersOf(leader).includes(follower) && match >= first ? { [strings.confirmedUpTo]: match - first + 1 } : {};
}

/** By number, because whole names would take the room of the logs. */
function votersText(state: RaftContext): string {
  const { old, voters } = configurationOf(state);
  const groups = old === undefined ? [voters] : [old, voters];
  return strings.voters(groups.map((ids) => ids.map((id) => id.replace(/^S(?=\d+$)/, '')).join(',')).join(' + '));
}

/** Two can lead at once in different terms: the older one can commit nothing any more. */
function newestLeaders(servers: readonly ProcessState[]): readonly RaftContext[] {
  return servers
    .filter(({ status, snapshot }) => status !== 'crashed' && snapshot.value === 'leader')
    .flatMap(({ snapshot }) => stateOf(raftProcess, snapshot) ?? [])
    .filter((one, _, all) => all.every(({ term }) => term <= one.term));
}
