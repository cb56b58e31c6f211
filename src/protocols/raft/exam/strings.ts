/** The texts of Raft's exam questions. */

import { list } from '#language';

export const startsEmpty = (size: number) => `Raft with ${size} servers, which start in term 0 with empty logs.`;
export const logsNote = 'A row shows a server’s current term, and the term of each log entry from index 1.';
export const stepsNote =
  'Only the named servers are reached, and they answer. Leaders add no no-op. To replicate, a leader sends AppendEntries, and retries after each log mismatch.';
export const answersNote = 'After a success, it sends nothing more in that step.';
export const commitColumn = 'commit';
export const stand = (server: string, term: number) => `${server} asks for votes in term ${term}`;
export const restartAndStand = (server: string, term: number) =>
  `${server} restarts and asks for votes in term ${term}`;
export const write = (server: string) => `${server} appends a command and replicates`;
export const replicate = (server: string) => `${server} replicates without a new command`;
export const arriveLate = (server: string, step: number) => `${server}’s AppendEntries of step ${step} arrives late`;
export const timesOut = (server: string) => `${server} times out.`;
export const timesOutUntil = (server: string, term: number) => `${server} times out until it is in term ${term}.`;
export const asksForVotes = (servers: readonly string[]) => `Its RequestVote reaches ${list(servers)}.`;
export const asksNobody = 'Its RequestVote reaches nobody.';
export const writes = (server: string, servers: readonly string[]) =>
  `${server} appends a command and replicates to ${list(servers)}.`;
export const writesAlone = (server: string) => `${server} appends a command, but reaches nobody.`;
export const replicates = (server: string, servers: readonly string[]) =>
  `${server} replicates to ${list(servers)}, without a new command.`;
export const arrivesLate = (server: string, step: number, servers: readonly string[]) =>
  `${server}’s AppendEntries of step ${step} reaches ${list(servers)}.`;
export const nothingArrives = 'The AppendEntries reaches nobody.';
export const failsForGood = (server: string) =>
  `${server} crashes for good. The others restart, and all messages under way are lost.`;
export const standsWith = (server: string, term: number, index: number, lastTerm: number) =>
  `${server} is a candidate in term ${term}, and its log ends with entry ${index} (term ${lastTerm}).`;
export const becomesLeader = (server: string, term: number) => `${server} is the leader of term ${term}.`;
export const becomesFollower = (server: string, term: number) => `${server} is now a follower in term ${term}.`;
export const appendsEntry = (server: string, index: number, term: number) =>
  `${server} appends entry ${index} (term ${term}).`;
export const confirms = (server: string, index: number, commit: number) =>
  `${server} acknowledges up to index ${index}. The AppendEntries carried commit index ${commit}.`;
export const refusesEntries = (server: string, index: number, term: number) =>
  `${server} refuses an AppendEntries, because it lacks the previous entry ${index} (term ${term}).`;
export const hasNoOwnEntry = (server: string, term: number) =>
  `${server} has no entry of its term ${term}, so it cannot commit by counting copies.`;
export const fillInTitle = 'Fill in the terms and logs';
export const fillInAsks = 'What are each server’s term, log and commit index after the last step?';
export const fillInSituation =
  'Three Raft servers have restarted as followers, with commit index 0. A log lists the term of each entry, from index 1.';
export const occurTitle = 'Can these logs occur?';
export const occurAsks = 'Can each of these states occur?';
export const occurNote =
  'Leaders add no no-op. Servers may restart, and messages may be lost or late. Each table is a case of its own.';
export const logMatching = 'Log Matching';
export const differBefore = (first: string, second: string, index: number, before: number) =>
  `${first} and ${second} have the same term at index ${index}, so their logs must be equal up to there. They differ at index ${before}.`;
export const oneLeader = 'At most one leader per term';
export const beginsTwice = (term: number, first: string, index: number, second: string, otherIndex: number) =>
  `Term ${term} begins on ${first} at index ${index}, but on ${second} at index ${otherIndex}. A leader only appends, so one leader cannot have written both.`;
export const electionRestriction = 'Election restriction';
export const wasElectedWith = (server: string, term: number, log: string) =>
  `${server}’s log shows that the leader of term ${term} was elected with the log ${log}.`;
export const wereAhead = (servers: readonly string[], term: number) =>
  `${list(servers)} already had a more up-to-date log, because the leader of term ${term} cannot have sent those entries.`;
export const neverInTerm = (servers: readonly string[], term: number) => `${list(servers)} never reached term ${term}.`;
export const tooFewVotes = (votes: number, needed: number) =>
  `That leaves at most ${votes} of the ${needed} votes needed.`;
export const leadersTitle = 'Who can still be elected?';
export const leadersAsks = 'Which servers can be the next leader, in any later term?';
export const isBehind = (log: string, servers: readonly string[]) =>
  `Its log ${log} is less up to date than those of ${list(servers)}.`;
export const entriesTitle = 'Which entries can be lost or committed?';
export const entriesAsks = 'Which of these can still happen? Judge each by itself.';
export const entriesSituation =
  'Five Raft servers have restarted as followers, and no message is under way. Any elections, commands and message losses may follow.';
export const entriesNote = 'An entry is lost once no log has it. No disk fails.';
export const isLost = (index: number, term: number) => `Entry ${index} (term ${term}) is lost`;
export const isCommitted = (index: number, term: number) => `Entry ${index} (term ${term}) commits`;
export const staysForGood = (index: number, term: number, servers: readonly string[]) =>
  `Entry ${index} (term ${term}) is on ${list(servers)}, and no other log ends in a later term. This majority refuses every candidate without that entry, so every later leader has it.`;
export const keepsEarlier = 'By Log Matching, each has the entries before it too.';
export const excludesIt = 'By Log Matching, no log can hold both entries.';
export const safeTitle = 'Is this change safe?';
export const safeNote =
  'Servers may restart, and messages may be lost or late. A new leader sends an empty AppendEntries, and adds no no-op.';
export const longestLog =
  'A voter takes the longer log as more up to date. The last terms decide only between logs of equal length.';
export const longestLogWhy =
  'A leader that is cut off can build a long log that nobody else has. It then wins against a shorter log with a committed entry.';
export const lastTermOnly =
  'RequestVote omits the log’s length. A candidate is up to date if its last entry’s term is at least that of the voter’s last entry.';
export const lastTermOnlyWhy =
  'A candidate can have the first entry of a term, and lack a later one that is committed.';
export const anyTerm = 'A leader commits any entry of its log as soon as it knows that a majority stores it.';
export const anyTermWhy =
  'An entry of an old term does not stop its holders from voting for a log that ends in a later term (figure 8 of the paper).';
export const voteInMemory = 'A server writes only its term and its log to disk.';
export const voteInMemoryWhy = 'After a restart, a server can vote a second time in the same term.';
export const alwaysTruncate =
  'A follower that accepts an AppendEntries replaces everything after prevLogIndex with the message’s entries.';
export const alwaysTruncateWhy =
  'A late AppendEntries of the same leader deletes an entry that the follower has acknowledged since.';
export const noPrevTerm =
  'AppendEntries omits prevLogTerm. The consistency check passes if the follower’s log reaches prevLogIndex.';
export const noPrevTermWhy =
  'A follower keeps an old leader’s entry at that index, and applies it in place of the committed one.';
export const cleanStart =
  'A new leader first deletes its entries after its commit index. Clients that got no answer send their commands again.';
export const cleanStartWhy =
  'A follower learns of a commit only from a later message. So a new leader may hold committed entries after its commit index.';
export const anyLeader =
  'A follower also accepts an AppendEntries of an older term if the consistency check passes. It still answers with its own term.';
export const anyLeaderWhy =
  'A replaced leader can overwrite a committed entry on a follower before the answer makes it step down.';
export const quorums = (votes: number, copies: number) =>
  `A candidate wins with ${votes} of the 5 votes. A leader commits an entry of its term once ${copies} servers store it. Both count themselves.`;
export const smallElectionWhy =
  'Every election meets every commit, as 2 + 4 > 5. But two elections of the same term need not share a voter.';
export const largeElectionWhy =
  'Raft’s proof needs two overlaps. Any two elections share a voter, as 4 + 4 > 5. Every election has a voter with each committed entry, as 4 + 2 > 5.';
export const termAndLength =
  'A candidate is up to date if its log is at least as long as the voter’s, and ends in the same or a later term.';
export const termAndLengthWhy =
  'Raft grants every vote that this rule grants, and a refused vote is like a lost one. But the cluster may now be unable to elect anybody.';
export const refusesOldTerm = (server: string, old: number, term: number) =>
  `${server} refuses the request of term ${old}, because it is already in term ${term}.`;
export const hasVoted = (server: string, candidate: string, term: number) =>
  `${server} refuses. Its vote of term ${term} went to ${candidate}.`;
export const refusesLog = (server: string) =>
  `${server} refuses its vote, because the candidate’s log is not as up to date as its own.`;
export const commitSpreadsLater = (index: number) =>
  `Entry ${index} is committed. But a leader commits after the answers arrive, so the others learn of it only from a later AppendEntries.`;
export const commitStays = (server: string, index: number) =>
  `${server} has accepted none with a commit index above ${index}.`;
export const winsWith = (term: number, log: string, servers: readonly string[]) =>
  `The leader of term ${term} wins with the log ${log} and the votes of ${list(servers)}.`;
export const aheadAfterVote = (servers: readonly string[]) =>
  `The more up-to-date entries reach ${list(servers)} only after that vote, from a later leader (figure 8 of the paper).`;
export const needsNoVote = (servers: readonly string[]) =>
  `A more up-to-date log on ${list(servers)} does not stop it, because a majority is enough.`;
export const isUpToDate = (log: string, servers: readonly string[]) =>
  `Its log ${log} is at least as up to date as those of ${list(servers)}.`;
export const termBeforeLength = 'The last term counts before the length.';
export const canWin = (server: string, servers: readonly string[]) =>
  `${server} can win with the votes of ${list(servers)}.`;
export const overwritesMajority = (last: number, term: number) =>
  `Its last term ${last} beats term ${term}, so it can overwrite an entry that a majority stores (figure 8 of the paper).`;
export const commitsIndirectly = 'It keeps this entry, and commits it together with an entry of its new term.';
export const termRule = 'A candidate adds 1 to its term. A server takes any later term that it sees in a message.';
export const logRule =
  'A follower takes entries only if the leader’s term is not old and the entry before them matches. It deletes its own only from a conflict on.';
export const commitRule =
  'A leader commits up to an entry of its own term that a majority has. A follower learns of that from a later AppendEntries.';
