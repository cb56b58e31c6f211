/** The sentence of the moment: who does what now and why, with its numbers. */

import { noOp } from '#strings/raft-logs.ts';
import { own } from '../../../core/base/own.ts';
import { joined } from '../../../core/base/words.ts';
import type { StepSpecs } from '../../../core/sim/define/messages.ts';
import { inReach, isCut } from '../../../core/sim/define/obstacles.ts';
import type { Scenario, Telling, TraceEvent, World } from '../../../core/sim/define.ts';
import type { Decided } from '../../../core/sim/protocol/telling.ts';
import type { Trace } from '../../../core/sim/trace/trace.ts';
import { isInForce } from '../../../draw/scene/partitions.ts';
import { tellRetry } from '../../common/retries.ts';
import { entryAt, lastIndex, termAt } from '../algorithm/log.ts';
import { type AppendEntriesReply, steps } from '../algorithm/messages.ts';
import { configurationAt, configurationOf, isQuorum, isVoter, previousConfiguration } from '../algorithm/quorum.ts';
import { hasEnoughCopies, hasPrevious, isOfOwnTerm, replicatedIndex } from '../algorithm/replication.ts';
import { committedIndex } from '../figures/logs-scene.ts';
import { isAboutReads } from '../figures/scene.ts';
import * as strings from '../strings.ts';
import { ofAnswer, ofMinorityClient } from './tell-client.ts';
import {
  commitOf,
  minorityOf,
  NO_CHAIN,
  ofHeartbeat,
  ofLastVote,
  ofRefusal,
  ofRole,
  ofSecondVote,
  ofVote,
  roleChanges,
  serverOf,
  type Told,
} from './tell-election.ts';
import { serverIn } from './work.ts';

type Detail = Extract<TraceEvent, { kind: 'step' }>['detail'];

const LAST_MESSAGE = { chain: 1, effects: false };

export function tell(
  event: TraceEvent,
  world: () => World,
  scenario: Scenario,
  past: Trace,
  decided: Decided,
): Telling | undefined {
  const { process } = event;
  if (process === undefined) return undefined;
  const told = { event, process, world, scenario, past, decided };
  const retry = tellRetry(event, world, past);
  if (retry !== undefined) return ofMinorityClient(told) ?? retry;
  switch (event.kind) {
    case 'send':
      return event.type === 'RequestVoteReply' && !Object(event.payload).granted
        ? ofRefusal(told, event.to)
        : undefined;
    case 'step': {
      const telling = ofStep(told, event.name, event.detail);
      const isUnseen = isAboutReads(scenario) && ['append', 'commit', 'truncate'].includes(event.name);
      return telling && isUnseen && telling.weight !== 'harm' ? { ...telling, weight: 'detail' } : telling;
    }
    case 'timer':
      return past.word(past.length - 1) === 'heartbeat' ? ofHeartbeat(told) : undefined;
    case 'respond':
      return ofAnswer(told);
    case 'receive':
      if (event.type === 'TimeoutNow')
        return { text: strings.tellsToStand(event.from, process), title: strings.titleHandOver };
      if (event.type === 'PreVoteReply' && !Object(event.payload).granted)
        return { text: strings.refusesPreVote(event.from, process), title: strings.titleRefused, weight: 'key' };
      if (event.type === 'AppendEntriesReply')
        return Object(event.payload).success ? ofOldEntry(told, Object(event.payload)) : ofLostLog(told, [event.from]);
      return event.type === 'RequestVoteReply' ? ofVote(told, event.from) : undefined;
    default:
      return undefined;
  }
}

function ofStep(told: Told, name: string, detail: Detail): Telling | undefined {
  const { process } = told;
  const plainly = (title: string): Telling => ({
    text: `${own<StepSpecs[string]>(steps, name)?.(process, detail)}.`,
    title,
    focus: { chain: 1 },
  });
  switch (name) {
    case 'role':
      return ofRole(told, detail.role, Number(detail.term));
    case 'truncate':
      return hasJustSteppedDown(told) ? undefined : ofTruncation(told, Number(detail.from));
    case 'vote':
      return ofSecondVote(told, detail.term, String(detail.candidate)) ?? ofLastVote(told, Number(detail.term));
    case 'commit':
      return isFromLeader(told) ? undefined : ofCommit(told, Number(detail.index));
    case 'append':
      return isFromLeader(told)
        ? ofFollowerAppend(told, Number(detail.index))
        : ofAppend(told, Number(detail.index), String(detail.value ?? noOp));
    case 'compact':
      return plainly(strings.titleCompacted);
    case 'install':
      return { ...plainly(strings.titleInstalled), weight: 'key', focus: LAST_MESSAGE };
    case 'catch-up':
      return plainly(strings.titleLearner);
    case 'step-down':
      return ofStepDown(told, plainly(strings.titleStepsDown(process)));
    case 'transfer':
      return plainly(strings.titleHandOver);
    case 'abort-transfer':
      return plainly(strings.titleLeads(process));
    default:
      return undefined;
  }
}

function ofTruncation(told: Told, from: number): Telling {
  const { process, past } = told;
  const title = strings.titleTruncates(process);
  if (serverOf(told).leader !== process)
    return { text: strings.followerTruncates(process, from), title, weight: 'key', focus: LAST_MESSAGE };
  const loss = committedIndex(past) >= from ? strings.wasCommitted(from) : '';
  return {
    text: joined([strings.leaderTruncates(process, from), loss]),
    title,
    weight: 'harm',
    focus: { ...NO_CHAIN, notes: commitOf(past, from) },
  };
}

function ofStepDown(told: Told, { text, title }: Telling): Telling {
  const { commitIndex, self } = serverOf(told);
  const from = inReach(told.world(), self.id, self.peers);
  const since = told.event.at - self.options.electionTimeout[1];
  const counted = {
    type: 'AppendEntriesReply',
    from,
    since,
    where: (reply: AppendEntriesReply) => reply.match >= commitIndex,
  };
  return { text: joined([text, strings.othersMayElect]), title, weight: 'key', focus: { ...NO_CHAIN, counted } };
}

function hasJustSteppedDown({ past, process, event }: Told): boolean {
  const [before, now] = roleChanges(past)
    .filter((one) => one.process === process)
    .slice(-2);
  return before?.role === 'leader' && now !== undefined && past.at(now.id) === event.at;
}

/** Tells a follower's step from a leader's without a replay. */
function isFromLeader({ past }: Told): boolean {
  const cause = past.cause(past.length - 1);
  return cause >= 0 && past.kind(cause) === 'receive' && past.word(cause) === 'AppendEntries';
}

/** A commit is news once: when the leader learns of it. */
function ofCommit(told: Told, index: number): Telling | undefined {
  const { process, past, scenario, event } = told;
  const state = serverOf(told);
  if (state.leader !== process) return undefined;
  const having = state.self.processes.filter((_, place) => (state.matchIndex[place] ?? 0) >= index);
  // It went by its latest configuration, unless it has appended that one on committing.
  const inForce = isQuorum(configurationAt(state, index), having)
    ? configurationAt(state, index)
    : configurationOf(state);
  const holders = having.filter((one) => isVoter(inForce, one));
  const lost = ofLostLog(told, holders);
  if (lost !== undefined) return lost;
  const all = inForce.voters.length;
  if (!isQuorum(inForce, holders))
    return {
      text: strings.isCommittedAlone(index, holders, all, process),
      title: strings.titleNoMajority,
      rule: hasEnoughCopies,
      weight: 'harm',
      focus: { ...LAST_MESSAGE, also: [{ type: 'Reply', from: process, since: event.at }], key: 'Reply' },
    };
  const where = (reply: AppendEntriesReply) => reply.success && reply.term === state.term && reply.match >= index;
  const shared = {
    rule: hasEnoughCopies,
    phrases: { settled: strings.phraseCommitted },
    focus: { counted: { type: 'AppendEntriesReply', from: holders, where }, chain: 2, effects: false },
  };
  if (inForce.old !== undefined)
    return {
      ...shared,
      text: strings.isCommittedJointly(index, holders, process),
      title: strings.titleBothMajorities,
      weight: 'key',
    };
  // Where a fault does not cost the leader its office, the point of the run is that commits go on.
  const survivesFault =
    scenario.faults.some((fault) => fault.kind !== 'trigger' && !('message' in fault) && isInForce(fault, event.at)) &&
    roleChanges(past).filter(({ role }) => role === 'leader').length === 1;
  const others = inForce.voters.filter((one) => !holders.includes(one));
  const hasOlder = termAt(state.log, index - 1) < state.term && committedIndex(past.prefix(event.id)) < index - 1;
  const more = hasOlder
    ? strings.commitsOlder(index - 1)
    : survivesFault && others.length > 0
      ? strings.doesWithout(others)
      : '';
  return {
    ...shared,
    focus: { ...shared.focus, chain: hasOlder ? 0 : 2 },
    text: joined([strings.isCommitted(index, holders, all, process), more]),
    title: strings.titleCommitted,
    weight: survivesFault ? 'key' : 'turn',
  };
}

/** The leader learns that a majority has an entry of an older term, which is not enough (§5.4.2). */
function ofOldEntry(told: Told, { match }: AppendEntriesReply): Telling | undefined {
  const { past, event, process } = told;
  // The request that this reply answers rules out most replies without a replay.
  const request = past.cause(past.cause(past.cause(event.id)));
  const { term, commit, entries = [], prevTerm } = Object(past.extra(request));
  if (entries.length === 0 && past.kind(past.cause(request)) === 'timer') return undefined;
  if (match <= commit || (entries.at(-1)?.term ?? prevTerm) === term) return undefined;
  const decision = told.decided(isOfOwnTerm);
  if (decision === undefined || decision.result) return undefined;
  const state = serverOf(told);
  const index = replicatedIndex(state);
  if (index === 0) return undefined;
  // A rival's entry is newer than the leader's whole log, so the rival could be elected.
  const logOf = (id: string) => serverIn(told.world(), id).log;
  const rival = state.self.peers.find((id) => termAt(logOf(id), index) > termAt(state.log, lastIndex(state.log)));
  return {
    text: joined([
      strings.keepsOldEntry(index, decision.facts.entryTerm, process),
      rival ? strings.mayOverwrite(rival) : '',
    ]),
    // As in figure 8, the leader has spread the entry itself.
    weight: entries.length > 0 && match === index ? 'key' : 'turn',
    title: strings.titleOldEntry,
    rule: isOfOwnTerm,
    focus: {
      ...LAST_MESSAGE,
      counted: { type: 'AppendEntriesReply', where: (one: AppendEntriesReply) => one.success && one.term === term },
    },
  };
}

/** A leader never lowers what a follower has confirmed, so it does not repair a lost disk. */
function ofLostLog(told: Told, followers: readonly string[]): Telling | undefined {
  const { process, scenario, world } = told;
  const wiped = followers.filter((id) => scenario.faults.some((one) => one.kind === 'wipe' && one.process === id));
  for (const id of wiped) {
    const { leader, matchIndex } = serverOf(told);
    const index = matchIndex[scenario.processes.indexOf(id)] ?? 0;
    if (leader === process && lastIndex(serverIn(world(), id).log) < index)
      return {
        text: strings.lostConfirmed(id, index, process),
        title: strings.titleLostLog,
        weight: 'key',
        focus: LAST_MESSAGE,
      };
  }
  return undefined;
}

function ofAppend(told: Told, index: number, value: string): Telling | undefined {
  const { process, scenario } = told;
  const focus = { chain: 1, key: 'AppendEntries' };
  const configuration = value.startsWith('{') ? entryAt(serverOf(told).log, index)?.configuration : undefined;
  if (configuration === undefined) {
    const minority = minorityOf(told);
    if (minority !== undefined) {
      const weight = scenario.faults.some(({ kind }) => kind === 'crash') ? 'turn' : 'key';
      const world = told.world();
      const isHeard = world.processes.every(
        ({ id, status, snapshot, client }) =>
          client || id === process || (status === 'up' && snapshot.value === 'follower' && !isCut(world, process, id)),
      );
      return {
        text: joined([strings.cannotCommit(process, value), isHeard ? strings.hearsNobody : minority]),
        title: strings.titleCannotCommit,
        weight,
        focus,
      };
    }
    const weight = value === noOp || scenario.faults.some(({ at }) => at > told.event.at) ? 'detail' : 'turn';
    return { text: strings.replicates(process, value, index), title: strings.titleAppends(process), weight, focus };
  }
  const { voters, old } = configuration;
  return old === undefined
    ? {
        text: strings.appendsConfiguration(process, index, voters),
        title: strings.titleVoters(voters.length),
        weight: previousConfiguration(serverOf(told)).old === undefined ? 'key' : 'turn',
        focus: { chain: 0 },
      }
    : {
        text: strings.entersJoint(process, old, voters),
        title: strings.titleJoint,
        weight: 'key',
        focus: { chain: 0 },
      };
}

/** News only if the entry does not fit the log, or the follower is catching up. */
function ofFollowerAppend(told: Told, index: number): Telling | undefined {
  const { process, past, scenario } = told;
  const arrival = past.cause(past.length - 1);
  const { entries, prevIndex, commit } = Object(past.extra(past.cause(arrival)));
  // Asking for a decision costs a replay, and only a flaw lets such an entry in.
  const check = scenario.flaws.length > 0 && index === prevIndex + 1 ? told.decided(hasPrevious) : undefined;
  if (check && check.facts.myTermThere !== check.facts.prevTerm)
    return {
      text: strings.skipsCheck(process, index, prevIndex),
      title: strings.titleAppends(process),
      weight: 'harm',
      focus: LAST_MESSAGE,
    };
  const first = index + 1 - past.steps('append', arrival).length;
  if (
    index !== prevIndex + entries?.length ||
    (first >= Math.min(index, commit) && index >= commit) ||
    past.steps('truncate', arrival).length > 0
  )
    return undefined;
  const isPoint =
    roleChanges(past).filter(({ role }) => role === 'leader').length === 1 && past.steps('install').length === 0;
  return {
    text: index < commit ? strings.getsSome(process, index, commit) : strings.getsMissed(process, first, index),
    title: strings.titleCatchesUp(process),
    weight: isPoint ? 'key' : 'turn',
    focus: { ...NO_CHAIN, sends: [past.cause(arrival)] },
  };
}
