/** A server as the figures and the inspector show it. */

import type { Fact, ProcessDescription } from '../../../core/sim/protocol/presentation.ts';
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

export function describeServer(context: RaftContext, role: string): Pick<ProcessDescription, 'facts' | 'votes'> {
  const { term, votedFor, log, commitIndex, lastApplied, leader, state, self } = context;
  const last = lastIndex(log);
  const values = state.values.entries().map(([key, value]) => `${key}=${value}`);
  const hasChanges = log.configured !== null || self.options.spares > 0;
  const inLog = (name: string, value: string) => ({ name, value, stable: keepsLog(context) });
  return {
    facts: [
      { name: strings.currentTerm, value: String(term), stable: keepsTerm(context) },
      { name: strings.votedFor, value: votedFor ?? '–', stable: keepsVote(context) },
      inLog(strings.log, last === 0 ? strings.empty : strings.logLength(last, termAt(log, last))),
      ...(compactedIndex(log) > 0 ? [inLog(strings.snapshot, `1–${compactedIndex(log)}`)] : []),
      ...(hasChanges ? [inLog(strings.voters, describeConfiguration(configurationOf(context)))] : []),
      { name: strings.commitIndex, value: String(commitIndex) },
      { name: strings.lastApplied, value: String(lastApplied) },
      { name: strings.leader, value: leader ?? strings.notKnown },
      { name: strings.stateMachine, value: values.join(' ') || strings.empty },
      ...(role === 'leader' ? followerFacts(context) : []),
    ],
    ...(['pre-candidate', 'candidate', 'leader'].includes(role) ? { votes: votesOf(context, role === 'leader') } : {}),
  };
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
