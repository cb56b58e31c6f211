/** A server as the figures and the inspector show it. */

import type { Fact, Facts, ProcessDescription } from '../../toolkit.ts';
import { hasEnoughVotes } from '../algorithm/election.ts';
import { compactedIndex, lastIndex, termAt } from '../algorithm/log.ts';
import { describeConfiguration } from '../algorithm/messages.ts';
import {
  configurationOf,
  followersOf,
  isVoter,
  missingFromQuorum,
  previousConfiguration,
} from '../algorithm/quorum.ts';
import { keepsLog, keepsTerm, keepsVote, type RaftContext } from '../algorithm/state.ts';
import * as strings from '../strings.ts';

/** A follower without a vote is a learner while a leader sends to it, unless it was just removed. */
export function roleOf(context: RaftContext, state: string): string {
  const { id } = context.self;
  if (state !== 'follower' || isVoter(configurationOf(context), id)) return state;
  const isRemoved = context.log.configured !== null && isVoter(previousConfiguration(context), id);
  return context.leader === null || isRemoved ? 'non-member' : 'learner';
}

export const facts: Facts<RaftContext> = [
  { label: strings.currentTerm, of: 'term', stable: keepsTerm },
  { label: strings.votedFor, of: 'votedFor', stable: keepsVote },
  { field: 'votes', set: 'votes' },
  { field: 'lastLogIndex', of: ({ log }) => lastIndex(log) },
  { field: 'lastLogTerm', of: ({ log }) => termAt(log, lastIndex(log)) },
  { label: strings.log, of: logText, stable: keepsLog },
  {
    field: 'snapshotIndex',
    label: strings.snapshot,
    of: ({ log }) => compactedIndex(log),
    unit: (index) => `1–${index}`,
    when: ({ log }) => compactedIndex(log) > 0,
    stable: keepsLog,
  },
  { field: 'voters', set: (state) => configurationOf(state).voters },
  {
    label: strings.voters,
    of: (state) => describeConfiguration(configurationOf(state)),
    when: ({ log, self }) => log.configured !== null || self.options.spares > 0,
    stable: keepsLog,
  },
  { label: strings.commitIndex, of: 'commitIndex' },
  { label: strings.lastApplied, of: 'lastApplied' },
  { field: 'leader', label: strings.leader, none: strings.notKnown },
  {
    label: strings.stateMachine,
    of: ({ state }) => state.values.entries().map(([key, value]) => `${key}=${value}`),
    none: strings.empty,
  },
  (state, role) => (role === 'leader' ? followerFacts(state) : []),
];

function logText({ log }: RaftContext): string {
  const last = lastIndex(log);
  return last === 0 ? strings.empty : strings.logLength(last, termAt(log, last));
}

/** Figure 2's names. A leader that sends an entry leaves `nextIndex` until the follower has answered, as there. */
function followerFacts(context: RaftContext): readonly Fact[] {
  return (['nextIndex', 'matchIndex'] as const).map((name) => ({
    name,
    value: followersOf(context)
      .map((id) => `${id}=${context[name][context.self.processes.indexOf(id)]}`)
      .join(' '),
    isDetail: true,
  }));
}

/** The votes that count. A leader has enough, whatever has become of the configuration since. */
export function votesOf(context: RaftContext, leads = false): NonNullable<ProcessDescription['votes']> {
  const configuration = configurationOf(context);
  const granted = leads ? context.votes : context.votes.filter((voter) => isVoter(configuration, voter));
  const isEnough = (votes: number, servers: number) => hasEnoughVotes(context, { votes, servers });
  return { granted, needed: granted.length + (leads ? 0 : missingFromQuorum(configuration, granted, isEnough)) };
}
