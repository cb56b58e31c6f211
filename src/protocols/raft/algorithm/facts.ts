/** The facts that Raft's rules can name. Those without a function come from the rule's second argument. */
import { type ProcessId, type RuleChanges, rulesOver } from '../../../core/sim/define.ts';
import { type Log, lastIndex, termAt } from './log.ts';

interface Server {
  readonly self: { readonly rules: RuleChanges };
  readonly term: number;
  readonly votedFor: ProcessId | null;
  readonly log: Log;
}

export const rule = rulesOver(({ self }: Server) => self.rules, {
  term: ['number', 'the term in the message'],
  currentTerm: ['number', 'this server’s term', ({ term }) => term],
  candidate: ['process', 'the server that asks'],
  votedFor: ['process', 'this server’s vote in this term', ({ votedFor }) => votedFor],
  lastTerm: ['number', 'the term of the candidate’s last entry'],
  lastIndex: ['number', 'the length of the candidate’s log'],
  myLastTerm: ['number', 'the term of this server’s last entry', ({ log }) => termAt(log, lastIndex(log))],
  myLastIndex: ['number', 'the length of this server’s log', ({ log }) => lastIndex(log)],
  granted: ['condition', 'the answer is yes'],
  votes: ['number', 'the votes so far, with its own'],
  servers: ['number', 'the servers that vote'],
  prevIndex: ['number', 'the index before the new entries'],
  prevTerm: ['number', 'the term of the leader’s entry there'],
  myTermThere: ['number', 'the term of this server’s entry there, or 0'],
  conflict: ['condition', 'a new entry has another term than this server’s entry at its index'],
  leaderCommit: ['number', 'the leader’s commit index'],
  lastNewIndex: ['number', 'prevIndex plus the number of new entries'],
  nextIndex: ['number', 'the index of the next entry to send to this follower'],
  followerLastIndex: ['number', 'the length of the follower’s log'],
  copies: ['number', 'the servers known to have the entry, with the leader'],
  entryTerm: ['number', 'the term of the entry'],
});
