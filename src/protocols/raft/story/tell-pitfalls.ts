/** The sentences about the places where real implementations went wrong. They come before those of `tell.ts`. */

import { type AtArrival, type AtStep, narration, type Occasion, optionsGiven, type Telling } from '../../toolkit.ts';
import { isCurrentLeader, isUpToDate } from '../algorithm/election.ts';
import { answersPreVote, grantsPreVote, takesRefusalTerm } from '../algorithm/extensions/pre-vote.ts';
import { compactedIndex, hasEntry, lastIndex, termAt } from '../algorithm/log.ts';
import {
  type AppendEntries,
  type messages,
  payloadAt,
  type RequestVote,
  type RequestVoteReply,
  type steps,
  stepsIn,
} from '../algorithm/messages.ts';
import { hasOwnCommit, preparesReads } from '../algorithm/reads.ts';
import { followerCommit, hasPrevious } from '../algorithm/replication.ts';
import { longestTimeout } from '../algorithm/state.ts';
import * as strings from '../strings.ts';
import { ofIgnoredRequest, ofPreVoteReply } from './bound-voters.ts';
import { committedIndex, RECENT, serverIn } from './cluster.ts';
import { LAST_MESSAGE } from './tell-log.ts';

type AtIndex = AtStep<{ readonly index: number }>;

export const tellPitfalls = narration<typeof messages, typeof steps>({
  roles: { follower: ofLearnedTerm },
  steps: { commit: (at) => ofUncheckedCommit(at) ?? ofFirstCommit(at), serve: ofEarlyRead },
  arrivals: {
    PreVote: ofDroppedPreVote,
    PreVoteReply: (at) => ofOldLog(at) ?? ofPreVoteReply(at),
    RequestVote: ofIgnoredRequest,
    AppendEntries: ofEmptyHeartbeat,
  },
});

/** A follower commits an entry after those that the request has checked, and it is not the leader's. */
function ofUncheckedCommit({ who, detail, scenario, past, event, world, decided }: AtIndex): Telling | undefined {
  const decision = scenario.rules && decided(followerCommit);
  if (!decision?.departs) return undefined;
  const { index } = detail;
  const { lastNewIndex } = decision.facts;
  const leader = past.lanes[past.lane(past.cause(past.cause(event.id)))] ?? '';
  const term = termAt(serverIn(world(), who).log, index);
  if (index <= lastNewIndex || hasEntry(serverIn(world(), leader).log, index, term)) return undefined;
  return {
    text: strings.commitsUnchecked(who, index, term, leader, lastNewIndex),
    title: strings.titleWrongEntry,
    rule: followerCommit,
    despite: [followerCommit],
    weight: 'harm',
    focus: LAST_MESSAGE,
  };
}

/** A new leader's no-op brings its state up to what earlier leaders have committed. */
function ofFirstCommit({ who, detail, scenario, past, event, world }: AtIndex): Telling | undefined {
  const hasReads = scenario.workload.some(({ op }) => op === 'read');
  if (!hasReads || !['read-index', 'lease'].includes(String(scenario.options.reads))) return undefined;
  if (past.word(past.cause(event.id)) !== 'AppendEntriesReply') return undefined;
  const known = stepsIn('commit', past, { process: who, latest: 2 }).at(-2)?.detail.index ?? 0;
  const committed = committedIndex(past.prefix(event.id));
  if (known >= committed) return undefined;
  const { log, term, commitIndex } = serverIn(world(), who);
  const isOlder = committed > compactedIndex(log) && committed < commitIndex && termAt(log, committed) < term;
  if (!isOlder || termAt(log, commitIndex) !== term) return undefined;
  return {
    text: strings.readyForReads(who, committed),
    title: strings.titleCommitted,
    assumes: [preparesReads, hasOwnCommit],
    plain: strings.commits(who, detail.index),
    weight: 'key',
    focus: LAST_MESSAGE,
  };
}

/** A new leader answers before it has committed an entry of its own term. */
function ofEarlyRead({ who, detail, scenario, past, world, decided }: AtIndex): Telling | undefined {
  const rules = [preparesReads, hasOwnCommit];
  const rule = scenario.rules && rules.find((one) => decided(one)?.departs);
  if (rule === undefined) return undefined;
  const committed = committedIndex(past);
  const { log, term } = serverIn(world(), who);
  if (committed <= detail.index || termAt(log, detail.index) === term) return undefined;
  const text = strings.readsEarly(who, committed);
  return { text, title: strings.titleEarlyRead, rule, despite: rules, weight: 'harm', focus: LAST_MESSAGE };
}

function ofDroppedPreVote({ who, from, scenario, decided }: AtArrival<RequestVote>): Telling | undefined {
  const decision = scenario.rules && decided(answersPreVote);
  if (decision === undefined || decision.result) return undefined;
  const { term, currentTerm } = decision.facts;
  return {
    text: strings.dropsPreVote(who, from, term, currentTerm),
    title: strings.titleDropped,
    rule: answersPreVote,
    despite: [answersPreVote],
    weight: 'harm',
    focus: LAST_MESSAGE,
  };
}

/** The sender's term is ahead, but its log is behind. */
function ofOldLog({ who, from, payload, past, event, decided }: AtArrival<RequestVoteReply>): Telling | undefined {
  const asked = past.cause(past.cause(event.id));
  if (payload.granted || (payloadAt('PreVote', past, asked)?.term ?? 0) <= payload.term + 1) return undefined;
  if (decided(grantsPreVote, asked)?.facts.upToDate !== false) return undefined;
  const text = strings.refusesPreVoteByLog(from, who);
  return { text, title: strings.titleRefused, assumes: [isUpToDate], weight: 'key' };
}

function ofLearnedTerm({ who, past, event }: Occasion): Telling | undefined {
  const arrival = event.cause === undefined ? undefined : past.event(event.cause);
  if (arrival?.kind !== 'receive') return undefined;
  const reply = payloadAt('PreVoteReply', past, arrival.id);
  return (
    reply && {
      text: strings.learnsTerm(arrival.from, who, reply.term),
      title: strings.titleLearnsTerm(who),
      rule: takesRefusalTerm,
      weight: 'key',
      focus: { chain: 2, effects: false },
    }
  );
}

/** A heartbeat arrives, while entries that are not committed have been missing for an election timeout. */
function ofEmptyHeartbeat({
  who,
  from,
  payload,
  scenario,
  past,
  event,
  world,
}: AtArrival<AppendEntries>): Telling | undefined {
  const { entries, prevIndex, commit, term } = payload;
  if (!optionsGiven(scenario, from).emptyHeartbeats || entries.length > 0 || commit > prevIndex) return undefined;
  const index = prevIndex + 1;
  const appended = stepsIn('append', past, { ...RECENT, process: from }).findLast(
    ({ detail }) => detail.index === index,
  );
  if (appended?.detail.term !== term) return undefined;
  const state = serverIn(world(), who);
  if (state.term !== term || lastIndex(state.log) >= index || event.at - appended.at < longestTimeout(state))
    return undefined;
  const missing = { type: 'AppendEntries', from, where: (one: AppendEntries) => one.entries.length > 0 };
  return {
    text: strings.getsOnlyHeartbeats(who, from, index),
    title: strings.titleOnlyHeartbeats,
    assumes: [isCurrentLeader, hasPrevious],
    weight: 'key',
    focus: { ...LAST_MESSAGE, missing },
  };
}
