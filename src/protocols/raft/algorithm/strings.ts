/** The words of Raft's messages and steps. Protocols that are built on Raft load these, and not its story. */
import { listOf } from '../../toolkit.ts';

export const askVote = 'vote?';
export const yes = 'yes';
export const no = 'no';
export const heartbeat = 'heartbeat';
export const appendOne = (first: number) => `append ${first}`;
export const appendMany = (first: number, last: number) => `append ${first}–${last}`;
export const has = (match: number) => `has entry ${match}`;
export const refused = 'refused';
export const done = 'done';
export const noLeaderKnown = 'no leader known';
export const askLeader = (leader: string) => `ask ${leader}`;
export const votesForItself = (who: string, term: number) => `${who} votes for itself in term ${term}`;
export const votesFor = (who: string, candidate: string, term: number) =>
  `${who} votes for ${candidate} in term ${term}`;
export const appendsNoOp = (who: string, index: number, term: number) =>
  `${who} appends a no-op at index ${index}, term ${term}`;
export const appends = (who: string, value: string, index: number, term: number) =>
  `${who} appends ${value} at index ${index}, term ${term}`;
export const removesEntries = (who: string, from: number) => `${who} removes its entries from index ${from} on`;
export const knowsCommitted = (who: string, index: number) => `${who} knows that all up to index ${index} is committed`;
export const appliesNoOp = (who: string, index: number) => `${who} applies a no-op at index ${index}`;
export const applies = (who: string, value: string, index: number) => `${who} applies ${value} at index ${index}`;
export const answersRead = (who: string, client: string, index: number) =>
  `${who} answers a read of ${client} from its state up to index ${index}`;
export const hasSeen = (who: string, index: number) => `${who} has seen the state up to index ${index}`;
export const impossibleLogs = 'No run of Raft leads to these initial logs.';
export const impossibleTerms = (holder: string, term: number, rival: string) =>
  `The initial state is impossible: ${holder} has an entry of term ${term}, yet ${rival} can still win that term.`;
export const snapshotUpTo = (index: number) => `snapshot 1–${index}`;
export const takesSnapshot = (who: string, index: number) =>
  `${who} takes a snapshot of its state up to index ${index}`;
export const compacts = (who: string, index: number) =>
  `${who} has saved its snapshot and discards the entries up to index ${index}`;
export const installs = (who: string, index: number) =>
  `${who} needs entries that the leader has discarded. It gets a snapshot instead: the state up to index ${index}`;
export const catchesUp = (who: string, learners: readonly string[]) => `${who} sends its log to ${listOf(learners)}`;
export const retires = (who: string) => `${who} steps down: the entry that removes it from the cluster is committed`;
export const losesMajority = (who: string) => `${who} steps down: no majority has answered it for an election timeout`;
export const handsOver = (who: string, to: string) => `${who} holds back new requests and hands over to ${to}`;
export const abortsTransfer = (who: string, to: string) => `${who} goes on leading: ${to} has not taken over in time`;
export const askPreVote = 'pre-vote?';
export const timeoutNow = 'timeout now';
export const addServer = 'Add to the cluster';
export const makeLeader = 'Ask the leader to hand over';
export const removeServer = 'Remove from the cluster';
export const valueIs = (value: string) => `value ${value}`;
