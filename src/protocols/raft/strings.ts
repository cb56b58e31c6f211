/** What Raft says about a run (docs/dev/translating.md). Titles, claims, options and flaws are in its definition. */
import { say, type Words } from '#say';
import { listOf } from '../toolkit.ts';

export const readsCaption =
  'A read that asks a majority costs one more round trip. Answering at once is faster, but needs a lease to be safe from old values.';
export const term = 'term';
export const currentTerm = 'current term';
export const votedFor = 'voted for';
export const log = 'log';
export const empty = 'empty';
export const logLength = (count: number, term: number) => `${count} entries, last of term ${term}`;
export const commitIndex = 'commit index';
export const lastApplied = 'last applied';
export const leader = 'leader';
export const notKnown = 'not known';
export const stateMachine = 'state machine';

export const acknowledgedLost = (process: string, term: number, operation: string | null, client: string) =>
  `${process} became leader of term ${term} without ${operation}, which ${client} was told is done.`;

export const committedWithoutMajority = (process: string, index: number, holders: string, all: number) =>
  `${process} commits entry ${index}, which only ${holders} of ${all} have.`;
export const electedWithoutEntry = (
  process: string,
  term: number,
  index: number,
  entryTerm: number,
  leader: string,
  committedIn: number,
) =>
  `${process} became leader of term ${term} without entry ${index} (term ${entryTerm}), which ${leader} had committed in term ${committedIn}.`;
export const leadsWithoutEntry = (leader: string, index: number, committedIn: number, other: string, later: number) =>
  `${leader} committed entry ${index} in term ${committedIn}, but ${other} leads term ${later} without it.`;
export const appliedDifferently = (
  index: number,
  first: string,
  firstValue: string,
  firstTerm: number,
  second: string,
  secondValue: string,
  secondTerm: number,
) =>
  `At index ${index} ${first} applied ${firstValue} (term ${firstTerm}), but ${second} applied ${secondValue} (term ${secondTerm}).`;

export const bothElected = (first: string, second: string, term: number) =>
  `${first} and ${second} were both elected in term ${term}.`;
export const votedTwice = (process: string, first: string, second: string, term: number) =>
  `${process} voted for ${first} and then for ${second} in term ${term}.`;

export const leaderIsHeard = () => 'A leader is heard by a majority.';
export const leaderAwaited = (since: string) =>
  `Awaited since ${since}: a majority is up and connected, and nobody leads it.`;
export const nobodyLeads = (since: string, now: string, timeouts: number) =>
  `Nobody has led since ${since}, though a majority was up and connected: at ${now} that is more than ${timeouts} election timeouts.`;
export const votesKeepSplitting = () =>
  'The election is slow, because the votes keep splitting. The timeouts are random, so a leader may still be elected.';
export const noMajority = () => 'No majority is up and connected, so nobody can be elected.';

export const leaderRemoved = (process: string, from: number) =>
  `${process} removed entries from index ${from} on while it was leader.`;
export const logsDiffer = (first: string, second: string, term: number, index: number) =>
  `${first} and ${second} both have an entry of term ${term} at index ${index}, but their logs are not the same up to it.`;

export const initialLogsDiffer = (first: string, second: string, term: number, index: number, before: number) =>
  `The initial logs of ${first} and ${second} both have term ${term} at index ${index}, but differ at index ${before}.`;

export const notPromised = (reads: string) => `Not promised with reads=${reads}.`;
export const notPromisedWithLeases = () => 'Not promised while the servers have leases of different lengths.';
export const readGoesBack = (client: string, index: number, seen: number) =>
  `${client} is shown the state up to index ${index}, and has seen it up to ${seen}.`;
export const allApplied = (index: number) => `All have applied the log up to index ${index}.`;
export const staysBehind = (process: string) => `${process} has not applied what others have, though all is quiet.`;

export const leaderTruncates = (process: string, from: number) =>
  say`${process} is the new leader and removes its own entries from index ${from} on.`;
export const followerTruncates = (process: string, from: number) =>
  say`${process} replaces its entries from index ${from} on with the leader’s: where logs differ, the leader’s log wins.`;
export const oldLeaderTruncates = (process: string, from: number) =>
  say`${process} steps down and deletes its conflicting entries from index ${from} on.`;
export const wins = (process: string, term: number) =>
  say`${process} has the votes of a majority: it is <settled>the leader of term ${term}</settled>.`;
export const winsTooLate = (process: string, term: number, other: string, later: number) =>
  say`${process} wins term ${term} and believes that it leads. But ${other} has already won term ${later}.`;
export const titleWinsTooLate = (process: string) => `${process} wins too late`;
export const winsByCountingTwice = (process: string, voter: string, count: number, all: number, term: number) =>
  say`${process} counts the vote of ${voter} again. It becomes the leader of term ${term} with the votes of only ${count} of ${all} servers.`;
export const twoLeaders = (other: string, term: number, process: string) =>
  say`${other} leads term ${term}, and now ${process} does too: two leaders in one term.`;
export const waitForLeader = (servers: number) =>
  say`${servers} servers wait for a leader. The first whose timer runs out asks for votes.`;
export const isCommitted = (index: number, holders: readonly string[], all: number, process: string) =>
  say`${process} knows that entry ${index} is on ${listOf(holders)}, a majority of ${all}, so ${process} <settled>commits it</settled>.`;
export const isCommittedAlone = (index: number, holders: readonly string[], all: number, process: string) =>
  say`Entry ${index} is only on ${listOf(holders)}, no majority of ${all}. ${process} commits it anyway, so the next leader may lack it.`;

export const learnerHasNoVote = 'A learner has no vote until it has caught up.';
export const isCommittedJointly = (index: number, holders: readonly string[], process: string) =>
  say`Entry ${index} is on ${listOf(holders)}, a majority of the old voters and of the new: ${process} <settled>commits it</settled>.`;
export const refusesPreVote = (voter: string, process: string) =>
  say`${voter} would not vote for ${process}. Asking has deposed nobody.`;
export const refusesPreVoteForLeader = (voter: string, process: string, leads: boolean) =>
  say`${voter} would not vote for ${process}: it still ${leads ? 'leads' : 'hears a leader'}. Asking has deposed nobody.`;
export const refusesPreVoteByTerm = (voter: string, process: string, term: number) =>
  say`${voter} would not vote for ${process}: it is already in term ${term}.`;
export const refusesPreVoteForLog = (voter: string, process: string) =>
  say`${voter} would not vote for ${process}, whose log is less up to date than its own.`;
export const titleIgnored = 'Candidate ignored';
export const ignoresForLease = (voter: string, process: string, leader: string) =>
  say`${voter} ignores the candidate ${process}: the lease of ${leader} still binds it. Each heartbeat renews its promise not to vote.`;
export const ignoresForOldLease = (voter: string, process: string) =>
  say`${voter} ignores the candidate ${process}: an earlier leader’s lease may still bind it.`;
export const ignoresForLeader = (voter: string, process: string, leads: boolean) =>
  say`${voter} ignores the candidate ${process}, because it still ${leads ? 'leads' : 'hears a leader'}.`;
export const ignoresOutsider = (voter: string, process: string) =>
  say`${voter} ignores the candidate ${process}, which is not a voter in its configuration.`;
export const leaseBinds = (leader: string, voters: readonly string[]) =>
  say`${leader} has no majority, but keeps renewing the lease that forbids ${listOf(voters)} to vote for another leader.`;
export const leaderBinds = (leader: string, voters: readonly string[]) =>
  say`${leader} has no majority, but its heartbeats keep ${listOf(voters)} from voting for another leader.`;
export const asksForPreVotes = (process: string, term: number) =>
  say`${process} timed out. It first asks whether it would be elected. Meanwhile it stays in term ${term}, so no leader has to step down.`;
export const takesOver = (process: string, term: number) =>
  say`The leader tells ${process} to take over. ${process} becomes a candidate in term ${term} at once, without waiting for its election timeout.`;
export const winsPreVote = (process: string, term: number) =>
  say`A majority would elect ${process}. Now it <now>asks for votes</now> in term ${term}.`;
export const appendsConfiguration = (process: string, index: number, voters: readonly string[]) =>
  say`${process} changes the cluster with entry ${index}: the voters are ${listOf(voters)}. Each server switches as soon as it has that entry.`;
export const entersJoint = (process: string, old: readonly string[], voters: readonly string[]) =>
  say`Joint consensus: ${process} now needs a majority of the old voters ${listOf(old)}, and a majority of the new voters ${listOf(voters)}.`;
export const snapshot = 'snapshot';
export const voters = 'voters';
export const isDeposed = (process: string, old: number, term: number) =>
  say`${process} was the leader of term ${old}. It hears of the newer term ${term} and steps down.`;
export const splitVote = (count: number, old: number, process: string, term: number) =>
  say`${count} candidates split the votes of term ${old}, and nobody has won. ${process} <now>asks for votes</now> in term ${term}.`;
export const sendsHeartbeats = (process: string) =>
  say`${process} sends heartbeats. Each one that arrives restarts an election timer, which prevents a new election.`;
export const replicates = (process: string, value: string, index: number) =>
  say`${process} appends ${value} to its log as entry ${index}. The entry now needs a majority.`;
export const getsMissed = (process: string, first: number, last: number) =>
  say`${process} has fallen behind. It gets the missing entries ${first} to ${last} from the leader.`;
export const getsMissedEntry = (process: string, index: number) =>
  say`${process} has fallen behind. It gets the missing entry ${index} from the leader.`;
export const reads = (process: string, value: string) => say`${process} reads ${value}.`;
export const readsStale = (process: string, value: Words, newer: string) =>
  say`${process} reads the old value ${value}, although ${newer} was confirmed before it asked.`;
export const endsUnstable = (count: number) =>
  say`A newer term deposed the leader ${count} times. Raft allows that, but commits nothing without a leader.`;
export const allAnswered = 'Every operation was answered.';
export const titleNoLeader = 'No leader yet';
export const titleAsksFirst = (process: string) => `${process} asks first`;
export const titleStands = (process: string) => `${process} asks for votes`;
export const titleTimesOut = (process: string) => `${process} times out`;
export const titleVotes = (process: string) => `${process} votes`;
export const titleNoMajority = 'No majority';
export const titleSplit = (term: number) => `Term ${term} is split`;
export const titleLeads = (process: string) => `${process} is leader`;
export const titleTwoLeaders = 'Two leaders';
export const titleStepsDown = (process: string) => `${process} steps down`;
export const titleHeartbeats = 'Heartbeats';
export const titleHandOver = 'Handover';
export const titleRefused = 'Pre-vote refused';
export const titleAppends = (process: string) => `${process} appends`;
export const titleCommitted = 'Committed';
export const titleTruncates = (process: string) => `${process} drops entries`;
export const titleCatchesUp = (process: string) => `${process} catches up`;
export const titleCompacted = 'Log compacted';
export const titleInstalled = 'Snapshot installed';
export const titleLearner = 'A learner joins';
export const titleVoters = (count: number) => `${count} voters`;
export const titleJoint = 'Joint consensus';
export const titleBothMajorities = 'Both majorities';
export const titleReads = (process: string) => `${process} reads`;
export const titleStale = 'Stale read';
export const legendTimer = 'time left to election';
export const legendCommitted = 'committed';
export const legendTentative = 'not yet known as committed';
export const client = 'client';

export const winsWith = (process: string, voters: readonly string[], count: number, term: number) =>
  say`With <now>the ${count === 1 ? 'vote' : 'votes'} of ${listOf(voters)}</now> and its own, ${process} has a majority and need not wait for more. It is <settled>the leader of term ${term}</settled>.`;

export const cannotCommit = (process: string, value: string) =>
  say`${process} appends ${value}, but cannot commit it for now.`;
export const stands = (process: string, term: number) => say`${process} <now>asks for votes</now> in term ${term}.`;
export const titleCannotCommit = (process: string) => `${process} cannot commit`;
export const titleCannotWin = (process: string) => `${process} cannot win`;

export const asksForVotes = (process: string, forced: boolean, term: number, count: number) =>
  say`${process} ${forced ? 'is made to time out' : 'timed out'} and <now>asks for votes</now> in term ${term}. It needs ${count}, including its own.`;
export const getsVote = (voter: string, process: string, count: number, all: number) =>
  say`${voter} votes for ${process}. That makes ${count}, and a majority takes ${all}.`;
export const endsWithLeader = (process: string, term: number) => say`${process} is the leader of term ${term}.`;
export const endsWithLoss = (count: number) =>
  say`${count} committed ${count === 1 ? 'entry is' : 'entries are'} lost.`;

export const refusesOldLog = (process: string, candidate: string) =>
  say`${process} refuses to vote for ${candidate}, whose log is less up to date than its own. This rule protects committed entries.`;
export const refusesOldTerm = (process: string, candidate: string, term: number) =>
  say`${process} refuses to vote for ${candidate}: it is already in term ${term}.`;
export const refusesSecondVote = (process: string, candidate: string, term: number) =>
  say`${process} refuses to vote for ${candidate}: it has already voted in term ${term}.`;
export const titleVoteRefused = 'Vote refused';
export const titleOldLog = 'No vote for an old log';
export const keepsOldEntry = (index: number, term: number, process: string) =>
  say`A majority has entry ${index} of term ${term}, but ${process} does not commit it: a leader counts copies only for entries of its own term.`;
export const missesCommit = (index: number, term: number, process: string) =>
  say`Entry ${index} of term ${term} is <settled>already committed</settled>, but ${process} does not know that: a leader counts copies only for entries of its own term.`;
export const titleOldEntry = 'An old entry waits';

export const hasVotes = (process: string, count: number, all: number) =>
  say`${process} has ${count} of the ${all} votes that it needs.`;
export const needsCopies = (process: string, count: number, index: number) =>
  say`By its own count, ${process} needs ${count} more of the servers to confirm entry ${index}.`;
export const needsOwnEntry = (process: string, index: number) =>
  say`${process} can commit entry ${index} only with a later entry of its own term.`;
export const inTerm = (process: string, term: number) => `${process} (term ${term})`;
export const lostCount = 'The number of lost committed entries';
export const staleCount = 'The number of stale reads';
export const deposedCount = 'The number of deposed leaders';
export const ignoringCount = 'The number of followers that ignore a commit';
export const lostConfirmed = (process: string, index: number, leader: string) =>
  say`${process} has lost entry ${index}. ${leader} still counts that copy, and does not send it again.`;
export const titleLostLog = 'Confirmed, then lost';
export const changeRefused = (change: string) => say`The leader did not carry out “${change}”.`;
export const doesWithout = (others: readonly string[]) => say`The leader need not wait for ${listOf(others)}.`;
export const commitsOlder = (index: number) => say`That commits entry ${index}, of an older term, too.`;
export const findsOtherLogs = (process: string, others: readonly string[]) =>
  say`${process} is the new leader. ${listOf(others)} have entries that it lacks: where logs differ, the leader’s log wins.`;
export const winsWithout = (process: string, count: number, all: number, index: number, term: number) =>
  say`${process} is elected by ${count} of its ${all} voters, although its log lacks the committed entry ${index} of term ${term}. As leader, it may overwrite that entry.`;
export const deposes = (candidate: string, fast: boolean, term: number, process: string) =>
  say`${candidate} heard from no leader in time${fast ? ' by its fast clock' : ''}, and <now>asks for votes</now> in term ${term}. The leader ${process} sees the newer term and must step down.`;
export const deposesEarly = (candidate: string, term: number, process: string) =>
  say`${candidate} was made to time out, and <now>asks for votes</now> in term ${term}. The leader ${process} sees the newer term and must step down.`;
export const hasVoted = (voter: string, candidate: string) => say`${voter} has voted for ${candidate}.`;
export const votesAreSplit = (term: number, counts: string, needed: number) =>
  say`The votes of term ${term} are split ${counts}, and a majority takes ${needed}.`;
export const titleVotesSplit = 'A split vote';
export const forgetsVote = (process: string, first: string, second: string) =>
  say`${process} voted for ${first}, forgot that in a crash, and votes for ${second} in the same term. It now counts for two majorities.`;
export const skipsCheck = (process: string, index: number, before: number) =>
  say`${process} appends entry ${index}, although its entry ${before} is not the leader’s. The logs differ, and nobody notices.`;
export const isUnavailable = (process: string, servers: readonly string[]) =>
  say`${process} gets no result: it reaches only ${listOf(servers)}, no majority. Raft stays consistent, but is not available to ${process}.`;
export const answersAlone = (process: string) => say`${process} answered from its own copy, without asking a majority.`;
export const answersByLease = (process: string) =>
  say`${process} answered alone, trusting its lease: a majority’s promise not to vote for a while.`;
export const answersByStretchedLease = (process: string) =>
  say`${process} answered alone: its clock was set back, so its expired lease still seemed valid.`;
export const answersConfirmed = (process: string) =>
  say`${process} answered only after a majority had confirmed that it is still the leader.`;
export const stores = 'stores';
export const getsSome = (process: string, index: number, all: number) =>
  say`${process} has fallen behind. The leader sends it the missing entries in batches: it now has ${index} of the ${all} committed ones.`;
export const missedElection = (process: string, paused: boolean, leader: string, term: number) =>
  say`${process} was ${paused ? 'paused' : 'cut off'} when ${leader} was elected, and still acted as leader. Now it hears of the newer term ${term} and steps down.`;
export const leaderIsDown = (process: string) => say`The old leader ${process} is down.`;
export const hearsNobody =
  'Its followers still hear it, so they have no reason to replace it. But too few replies get back.';
export const stillLeads = 'you still lead';
export const grantsLease = 'lease granted';
export const timeOutAtOnce = (servers: readonly string[], term: number) =>
  say`${listOf(servers)} time out at the same instant. Each votes for itself, so the vote is split and nobody can win term ${term}.`;
export const mayOverwrite = (process: string) => say`${process} could still overwrite it.`;
export const wasCommitted = (index: number) => say`But entry ${index} was already committed, and must never be lost.`;
export const othersMayElect = 'Its heartbeats stop, which clears the way for an election.';
export const countsOtherVoters = (other: string, count: number, process: string, all: number) =>
  say`${other} thinks that the cluster has ${count} voters, and ${process} that it has ${all}.`;

export const commitsEntry = (index: number) => `commits entry ${index}`;
export const commits = (process: string, index: number) => say`${process} commits entry ${index}.`;
export const commitsByNoOp = (process: string, value: string) =>
  say`With this no-op, ${process} also commits ${value}, of an older term.`;
export const readOutdated = (process: string, key: string) => say`${process} read an outdated value of ${key}.`;
export const wasDeposed = (count: number) => say`A newer term deposed the leader ${count} times.`;
export const endsStranded = (process: string, index: number, leader: string) =>
  say`${process} cannot catch up: it lacks entry ${index}, and the leader ${leader} does not send it.`;
export const refusesVote = (process: string, candidate: string) => say`${process} refuses to vote for ${candidate}.`;
export const hasSentAgain = (client: string, value: string) => say`${client} has sent ${value} again.`;

export const commitsUnchecked = (process: string, index: number, term: number, leader: string, checked: number) =>
  say`${process} commits its own entry ${index} of term ${term}, which ${leader} does not have. The request compared their logs only up to index ${checked}.`;
export const titleWrongEntry = 'Wrong entry committed';
export const readyForReads = (process: string, index: number) =>
  say`${process} commits its no-op. Only now does it know that entry ${index} is committed too, so it may answer reads.`;
export const readsEarly = (process: string, index: number) =>
  say`${process} answers a read before it has committed an entry of its own term. It does not know that entry ${index} is committed.`;
export const titleEarlyRead = 'Answered too early';
export const dropsPreVote = (process: string, candidate: string, asked: number, term: number) =>
  say`${candidate} asks for a pre-vote for term ${asked}. ${process} is in term ${term}, but drops the request and does not say so.`;
export const titleDropped = 'Pre-vote dropped';
export const refusesPreVoteByLog = (voter: string, process: string) =>
  say`${voter} would not vote for ${process}, which has a higher term but an older log. A pre-vote request does not raise ${voter}’s term.`;
export const learnsTerm = (voter: string, process: string, term: number) =>
  say`${voter} refuses the pre-vote and names its own term, ${term}. ${process} takes that term, so its next request can ask for a later one.`;
export const titleLearnsTerm = (process: string) => `${process} learns the term`;
export const getsOnlyHeartbeats = (process: string, leader: string, index: number) =>
  say`${process} gets a heartbeat from ${leader}, but still lacks entry ${index}. Each heartbeat restarts its timer, which prevents an election.`;
export const titleOnlyHeartbeats = 'Heartbeats, no entries';

export const hasAskedElsewhere = (client: string, value: string, other: string) =>
  say`This request is old: ${client} has since sent ${value} to ${other}.`;
export const neverCommitted = 'That is safe: they were never committed.';
export const wasAway = (process: string, paused: boolean, leader: string) =>
  say`${process} was ${paused ? 'paused' : 'cut off'} when ${leader} was elected.`;
export const changesNothing = (change: string, voters: readonly string[], process: string, index: number) =>
  say`“${change}” changes nothing: the voters already are ${listOf(voters)}. ${process} still appends it, as entry ${index}.`;
export const titleSame = 'The same voters';
export const refusesChange = (process: string, change: string) => say`${process} refuses “${change}”.`;
export const titleChangeRefused = 'Change refused';
export const tooFewVoters = (count: number) => say`At least ${count} voters must remain.`;
export const isNoVoter = (process: string) => say`${process} is not a voter.`;
export const learnersAreStuck = (learners: readonly string[], count: number) =>
  say`${listOf(learners)} made no progress as ${count === 1 ? 'a learner' : 'learners'} for an election timeout.`;
export const takesTooLong = (rounds: number) =>
  say`The change was still not possible after ${rounds} election timeouts.`;
export const raisesMajority = (before: number, after: number) =>
  say`One more voter would raise the majority from ${before} to ${after}.`;

export const crashTheLeader = 'Crash the leader';
export const servers = 'Servers';
export const readsThroughTheLog = 'Through the log';
export const readsAfterAMajority = 'Leader asks a majority';
export const readsUnderALease = 'Leader with a lease';
export const readsFromTheLeader = 'Leader, unchecked';
export const readsFromAnyServer = 'Any server';
