/**
 * Membership changes (Ongaro's dissertation, chapter 4). New servers first catch up as learners. Then the leader appends
 * configuration entries, each after the one before it is committed: one a server, or the two of joint consensus.
 */
import { cancelTimer, chartExtension, type Effect, type ProcessId, startTimer } from '../../../toolkit.ts';
import { hearsLeader, stepDown } from '../election.ts';
import { answered } from '../key-value.ts';
import { lastIndex, termAt } from '../log.ts';
import { type Command, type Configuration, type Entry, type Of, type RaftEvent, step } from '../messages.ts';
import { configurationOf, isConfigurationCommitted, isVoter, mayStand } from '../quorum.ts';
import { knowsWhatIsCommitted, type Timed } from '../reads.ts';
import { appendOwn, broadcast, isUnderWay } from '../replication.ts';
import { type Change, FEWEST_VOTERS, longestTimeout, type Next, type RaftContext, rule } from '../state.ts';

/** Learners that are still behind after so many rounds will never catch up (§4.2.1). */
export const MAX_ROUNDS = 10;

/** A retry of a change that is done, or in the log, is left to the rules for any request. */
function isNewChange(context: RaftContext, { payload }: Of<'Request'>): boolean {
  const isChange = payload.servers !== undefined && payload.op !== 'transfer';
  return isChange && answered(context.state, payload) === undefined && !isUnderWay(context, payload);
}

/** One change at a time: the client of a second one asks again later. */
function beginChange(context: RaftContext, event: Of<'Request'>): Next {
  if (context.change !== null) return [context, []];
  const command = event.payload;
  const target = targetOf(context, command);
  if (target.length < FEWEST_VOTERS) return replicate(context, { command }, event);
  const change: Change = { command, target, goal: 0, round: 0, progress: -1 };
  const learners = learnersOf(context, change);
  if (learners.length === 0) return [{ ...context, change }, []];
  const [begun, timer] = beginRound(context, change);
  const [next, sent] = broadcast(begun, event);
  return [next, [step('catch-up', { learners }), ...timer, ...sent]];
}

function targetOf(context: RaftContext, { op, servers = [] }: Command): readonly ProcessId[] {
  const { voters } = configurationOf(context);
  return context.self.processes.filter((process) =>
    servers.includes(process) ? op !== 'remove' : op !== 'reconfigure' && voters.includes(process),
  );
}

function learnersOf(context: RaftContext, { target }: Change): readonly ProcessId[] {
  return target.filter((process) => !isVoter(configurationOf(context), process));
}

/** How far each learner is. */
function matchesOf(context: RaftContext, change: Change): readonly number[] {
  return learnersOf(context, change).map((one) => context.matchIndex[context.self.processes.indexOf(one)] ?? 0);
}

function progressOf(context: RaftContext, change: Change): number {
  return matchesOf(context, change).reduce((sum, match) => sum + match, 0);
}

/** A learner has caught up once it has all that the leader had less than an election timeout ago (§4.2.1). */
function beginRound(context: RaftContext, before: Change): Next {
  // An empty log is about to get a no-op: a learner that never answers must not pass.
  const goal = Math.max(1, lastIndex(context.log));
  const change = { ...before, goal, round: before.round + 1, progress: progressOf(context, before) };
  return [{ ...context, change }, [startTimer('catchUp', longestTimeout(context))]];
}

function endRound(context: RaftContext, event: Timed): Next {
  const { change } = context;
  if (change === null || learnersOf(context, change).length === 0) return [context, []];
  const isStuck = !haveCaughtUp(context, change) && progressOf(context, change) === change.progress;
  if (!isStuck && change.round < MAX_ROUNDS) return beginRound(context, change);
  // The refusal goes through the log, so that a late retry cannot start the change again.
  return replicate({ ...context, change: null }, { command: change.command }, event);
}

export const isCaughtUp = rule('learner-caught-up', {
  says: 'Each new server has caught up as a learner, without a vote.',
  source: 'Ongaro’s dissertation §4.2.1',
  facts: ['matchIndex', 'recentIndex'],
  is: 'matchIndex >= recentIndex',
});

function haveCaughtUp(context: RaftContext, change: Change): boolean {
  return matchesOf(context, change).every((matchIndex) =>
    isCaughtUp(context, { matchIndex, recentIndex: change.goal }),
  );
}

/** A joint configuration is completed by whoever leads, asked or not. */
function hasWork(context: RaftContext): boolean {
  return context.change !== null || context.log.configured?.configuration.old !== undefined;
}

export const isPreviousDone = rule('previous-change', {
  says: 'The previous change is committed.',
  source: 'Ongaro’s dissertation §4.1',
  facts: ['committed'],
  is: 'committed',
});

export const commitsBeforeChange = rule('commit-before-change', {
  says: 'A new leader first commits an entry of its own term, if need be a no-op.',
  source: 'Ongaro, raft-dev, 2015',
  is: 'true',
});

/** A new leader cannot commit anything, nor learn what is committed, without an entry of its own term. */
function needsOwnEntry(context: RaftContext): boolean {
  const { log, term, self } = context;
  if (context.change === null && log.configured === null) return false;
  if (termAt(log, lastIndex(log)) === term) return false;
  if (!hasWork(context) && isVoter(configurationOf(context), self.id)) return false;
  return !isConfigurationCommitted(context) || lastIndex(log) === 0 || commitsBeforeChange(context);
}

/**
 * An earlier leader may have left a configuration entry that this one has never seen. Committing an entry of this term
 * makes sure that it is never used (Ongaro's correction of 2015).
 */
function mayReconfigure(context: RaftContext): boolean {
  if (!hasWork(context) || !isPreviousDone(context, { committed: isConfigurationCommitted(context) })) return false;
  if (!knowsWhatIsCommitted(context) && commitsBeforeChange(context)) return false;
  const { change } = context;
  return change === null || configurationOf(context).old !== undefined || haveCaughtUp(context, change);
}

/** The entry that reaches the target carries the client's command: applying it answers the client. */
function reconfigure(context: RaftContext, event: Timed): Next {
  const { change } = context;
  // An earlier leader had appended it already.
  if (change !== null && answered(context.state, change.command) !== undefined)
    return [{ ...context, change: null }, []];
  const current = configurationOf(context);
  const configuration = nextConfiguration(context, change?.target ?? current.voters);
  const isLast =
    configuration.old === undefined && differences(configuration.voters, change?.target ?? []).length === 0;
  const leaving = context.self.peers.filter((peer) => isVoter(current, peer) && !isVoter(configuration, peer));
  const command = isLast ? (change?.command ?? null) : null;
  const next = { ...context, change: isLast ? null : change, leaving };
  return replicate(next, { command, configuration }, event, isLast ? [cancelTimer('catchUp')] : []);
}

export const changesDirectly = rule('direct-change', {
  says: 'One entry may add or remove a single server, because old and new majorities then overlap.',
  source: 'Ongaro’s dissertation §4.1',
  facts: ['changing', 'joint'],
  is: 'changing = 1 and not joint',
});

function nextConfiguration(context: RaftContext, target: readonly ProcessId[]): Configuration {
  const { processes, options } = context.self;
  const { voters, old } = configurationOf(context);
  if (old !== undefined) return { voters };
  const changing = differences(voters, target);
  const joint = options.membership === 'joint';
  if (changing.length === 0 || changesDirectly(context, { changing: changing.length, joint }))
    return { voters: target };
  if (joint) return { voters: target, old: voters };
  // Majorities of configurations that differ by one server overlap (§4.1). Additions go first, the leader last.
  const one = changing.find((process) => process !== context.self.id) ?? context.self.id;
  return { voters: processes.filter((process) => voters.includes(process) !== (process === one)) };
}

/** The servers to add, then those to remove. */
function differences(voters: readonly ProcessId[], target: readonly ProcessId[]): readonly ProcessId[] {
  return [...target.filter((one) => !voters.includes(one)), ...voters.filter((one) => !target.includes(one))];
}

function replicate(context: RaftContext, entry: Omit<Entry, 'term'>, event: Timed, more: readonly Effect[] = []): Next {
  const [appended, effects] = appendOwn(context, { term: context.term, ...entry });
  const [next, sent] = broadcast(appended, event);
  return [next, [...more, ...effects, ...sent]];
}

/** One last heartbeat tells removed servers that their removal is committed. It may be lost. */
function dismiss(context: RaftContext, event: Timed): Next {
  const [next, sent] = broadcast(context, event);
  return [{ ...next, leaving: [] }, sent];
}

function retire(context: RaftContext, event: Timed): Next {
  const [informed, sent] = broadcast(context, event);
  const [next, effects] = stepDown(informed, 'removed');
  return [next, [...effects, ...sent]];
}

export const ignoresOutsider = rule('ignores-outsider', {
  says: 'A server that hears a leader ignores it, unless the candidate has an entry of a later term.',
  source: 'Narrower than Ongaro’s dissertation §4.2.3',
  facts: ['hearsLeader', 'lastTerm', 'currentTerm'],
  is: 'hearsLeader and lastTerm <= currentTerm',
});

/**
 * A removed server that does not know it keeps standing for election (§4.2.3). A candidate with an entry of a later
 * term is heard all the same: it may have been added without this server's knowledge.
 */
function isFromOutsider(context: RaftContext, event: Of<'RequestVote'>): boolean {
  const { from, payload } = event;
  if (isVoter(configurationOf(context), from)) return false;
  return ignoresOutsider(context, { hearsLeader: hearsLeader(context, event), lastTerm: payload.lastTerm });
}

export const membership = chartExtension<RaftContext, RaftEvent>('membership')({
  guards: {
    isNewChange,
    needsOwnEntry,
    mayReconfigure,
    isFromOutsider,
    isRemovalCommitted: (state) => state.leaving.length > 0 && isConfigurationCommitted(state),
    isNoVoter: (state) => !mayStand(state),
  },
  actions: {
    beginChange,
    endRound,
    reconfigure,
    dismiss,
    retire,
    appendNoop: (state, event: Timed) => replicate(state, { command: null }, event),
    forgetLeader: (state) => [{ ...state, leader: null }, []],
  },
  states: {
    follower: {
      after: { electionTimeout: { guard: 'isNoVoter', actions: 'forgetLeader' } },
      on: { RequestVote: { guard: 'isFromOutsider' } },
    },
    leader: {
      always: [
        { guard: 'isRemovalCommitted', actions: 'dismiss' },
        { guard: 'needsOwnEntry', actions: 'appendNoop' },
        { guard: 'mayReconfigure', actions: 'reconfigure' },
      ],
      after: { heartbeat: { guard: 'isNoVoter', target: 'follower', actions: 'retire' } },
      on: {
        Request: { guard: 'isNewChange', actions: 'beginChange' },
        catchUp: { actions: 'endRound' },
        RequestVote: { guard: 'isFromOutsider' },
      },
    },
  },
});
