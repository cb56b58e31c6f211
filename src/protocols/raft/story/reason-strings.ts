/** Why a run of Raft waits, survives a fault, or was only lucky (docs/dev/translating.md). */
import { say } from '#say';
import { listOf } from '../../toolkit.ts';

export const asksInVain = (process: string) => say`${process} times out and asks whether it would be elected.`;

export const missesCutLeader = (process: string, leader: string, term: number) =>
  say`${process} cannot hear the leader ${leader} over the cut link. It times out and <now>asks for votes</now> in term ${term}.`;
export const deposesInTurn = (process: string, leader: string) =>
  say`${leader} has replaced ${process} as leader, but the cut link stops its heartbeats to ${process}. So ${process} times out, and tries to depose ${leader} in turn.`;
export const missesPausedLeader = (process: string, leader: string, term: number) =>
  say`${process} hears nothing from the paused leader ${leader}. It times out and <now>asks for votes</now> in term ${term}.`;
export const asksAnother = (client: string, server: string) =>
  say`${client} asks ${server}, gets no answer, and must wait for its timeout before it asks another server.`;

export const leaseHasEnded = (server: string) =>
  say`${server} has the read, but its lease has ended, and no majority confirms that it leads.`;
export const askedLeaderless = (server: string) => say`It had asked ${server}, which knew of no leader.`;

export const needsSlowServer = (slow: string) =>
  say`So every majority now needs the slow ${slow}, and each commit waits for it.`;
export const titleSlowCommit = 'A slow majority';
export const isDeposedBy = (process: string, old: number, term: number, sender: string) =>
  say`${process} was the leader of term ${old}. It hears of the newer term ${term} from ${sender}, and steps down.`;
export const bringsRaisedTerm = (sender: string, term: number, process: string) =>
  say`${sender} has raised its term to ${term} by asking for votes in vain. Its reply brings that term to the leader ${process}, which must step down.`;
export const preVotePrevents = 'PreVote prevents this.';
export const titleLearnerAway = 'A learner is out of reach';
export const hasAllCommitted = 'Its log has every committed entry.';

export const readsMayBeOld = (mode: string) =>
  say`With reads=${mode}, a server answers without asking a majority, so a read can return an old value.`;
export const leasesDiffer =
  'The servers have leases of different lengths, so a replaced leader can answer a read with an old value.';
export const leaseMayOutlast =
  'The clocks drift more than the lease allows for, so a replaced leader can answer a read with an old value.';
export const diskIsNeeded = (process: string) =>
  say`${process} lost its disk, so it can vote twice in one term, or forget an entry that it has confirmed.`;

export const majorityGoesOn = (leader: string) =>
  say`${leader} stays leader and keeps committing: it needs answers only from a majority.`;
export const skipsSlowServer = (process: string) =>
  say`The leader commits as soon as a majority has answered, so it need not wait for ${process}.`;
export const heartbeatIsSpare = (process: string, time: string) =>
  say`The leader still reaches ${process} at ${time}, before its election timeout, so ${process} starts no election.`;
export const winsWithoutVote = (process: string, voter: string) =>
  say`${process} wins without the vote of ${voter}: a majority is enough.`;
export const oneVotePerTerm = 'A server votes for only one candidate in a term, however often it is asked.';
export const countsVoterOnce = 'A candidate counts each voter only once.';
export const keepsKnownEntries = 'Each entry has a fixed index in the log, so a follower never appends it twice.';
export const countsFollowerOnce = 'The leader notes how far each follower’s log matches, so no reply counts twice.';
export const appliesRequestOnce =
  'The servers remember each client’s last request, so a repeated write takes effect only once.';
export const earlyHeartbeat =
  'A leader may send heartbeats at any time, and they restart the followers’ election timers.';
export const returnsAndDeposes = (process: string, term: number, leader: string) =>
  say`${process} returns with the higher term ${term} and deposes the leader ${leader}, so the servers hold a new election.`;
export const deposesUnheard = (process: string, term: number, leader: string) =>
  say`${process} cannot hear the leader ${leader} and deposes it with the higher term ${term}, so the servers hold a new election.`;
export const onlyLeaderWrites = (leader: string, client: string) =>
  say`Only the leader ${leader} takes writes, and the other servers send ${client} back to it.`;

export const stillLeadsTerm = (process: string, leader: string, term: number) =>
  say`${process} cannot hear the new leader ${leader}. It still thinks that it leads term ${term}.`;
export const commitsNothing = 'Without a majority it can commit nothing new.';

export const joinsTerm = (process: string, leader: string, term: number) =>
  say`After its restart, ${process} hears from the new leader ${leader}, and joins term ${term} as a follower.`;
export const titleJoins = (process: string, term: number) => `${process} joins term ${term}`;
export const refusedForLog = (voters: readonly string[], count: number, index: number, term: number) =>
  say`Its log lacks entry ${index} of term ${term}, so ${listOf(voters)} ${count === 1 ? 'refuses' : 'refuse'} to vote for it.`;
export const readsWaited = (time: string, rest: string) =>
  say`Reads took ${time} on average, or ${rest} without the leader’s wait for its followers.`;
export const readsAtOnce = (time: string) => say`Reads took ${time} on average. None waited for another server.`;
export const cannotWin = (process: string, term: number) => say`${process} cannot win term ${term}.`;
export const voteIsSplit = (count: number, term: number) =>
  say`There is no leader: ${count} servers timed out at the same instant, and split the vote of term ${term}.`;
export const isDeaf = (process: string) =>
  say`${process} is heard but hears no other server, so it keeps starting elections.`;
export const hearsNewerTerm = (term: number) => say`It hears of the newer term ${term}.`;
export const isRemoved = 'It has been removed from the cluster.';
export const hearsNoMajority = 'No majority has answered it for an election timeout.';
export const entriesConflict = 'They conflict with the leader’s log.';
