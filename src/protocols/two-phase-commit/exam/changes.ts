/** Changes of two-phase commit that somebody might propose. */

import { type ExamChange, exam } from '../../toolkit.ts';
import { model, PEER_RULES } from './model.ts';
import type { CommitState } from './state.ts';

const COMMIT = ['begin: S1 S2 S3', 'votes 1: S1 S2 S3'];
const NEVER_PRESUMES = `rule coordinator-answer "if hasRecord then 'commit' else none"`;
const ONLY_BLOCKS =
  'T1 decides at most once, and commits only after three yes votes. Without a record it says nothing, so it never contradicts itself. Participants remember their votes and decisions, so their answers are right too. A participant may stay in doubt for ever, but that is not a wrong decision.';

const unsafe: readonly ExamChange[] = [
  {
    says: 'The coordinator T1 keeps its commit records only in memory. The participants still log their decisions, and can ask each other.',
    lines: 'rule keeps-commit "false"',
    why: 'After a restart, T1 presumes an abort for a transaction that it has committed.',
    brokenBy: [...COMMIT, 'decision 1: S1', 'restart T1', 'ask S2: T1'],
  },
  {
    says: 'A participant logs only decisions, and keeps its yes vote in memory. The coordinator T1 still repeats a commit until all have acknowledged it.',
    lines: 'rule keeps-vote "false"',
    why: 'After a restart, the participant believes that it has not voted. So it aborts when another one asks.',
    brokenBy: [...COMMIT, 'restart S1', 'ask S2: S1'],
  },
  {
    says: 'The coordinator T1 deletes a commit record once a majority has acknowledged it. Those participants can tell the others.',
    lines: 'rule may-forget "acks > databases / 2"',
    why: 'The last participant may ask T1 first, which finds no record and presumes an abort.',
    brokenBy: [...COMMIT, 'decision 1: S1 S2', 'ask S3: T1'],
  },
  {
    says: 'The coordinator T1 answers every question straight from its log: commit if it finds a commit record, and otherwise abort.',
    lines: `rule coordinator-answer "if hasRecord then 'commit' else 'abort'"`,
    why: 'During the vote there is no record yet. T1 answers abort, and can still commit afterwards.',
    brokenBy: ['begin: S1 S2 S3', 'ask S1: T1', 'votes 1: S1 S2 S3'],
  },
  {
    says: 'Most transactions commit. So the coordinator T1 answers commit when asked about a transaction that it no longer knows. Its logging stays the same.',
    lines: `rule coordinator-answer "if collecting then none else 'commit'"`,
    why: 'A crash during the vote leaves no record either. Presumed commit needs a log record before Prepare is sent.',
    brokenBy: ['begin: S1 S2', 'restart T1', 'ask S1: T1'],
  },
  {
    says: 'On Prepare, a participant no longer looks the transaction up in its log. It votes yes whenever x is free.',
    lines: 'rule votes-yes "willing"',
    why: 'A participant that is asked before it has voted answers abort. It must then vote no on the late Prepare.',
    brokenBy: ['begin: S1 S2', 'ask S1: S3', 'Prepare 1: S3', 'votes 1: S1 S2 S3'],
  },
  {
    says: 'The coordinator T1 runs only one vote at a time, so votes no longer name their transaction. T1 still needs a yes from each participant.',
    lines: 'rule vote-counts "true"',
    why: 'A late yes on an aborted transaction counts for the next one.',
    brokenBy: ['begin: S3', 'timeout', 'begin: S1 S2 S3', 'votes 1: S3', 'votes 2: S1 S2'],
  },
];

const safe: readonly ExamChange[] = [
  {
    says: 'The coordinator T1 deletes a commit record at the first ack. It answers a question only if it has a commit record.',
    lines: `rule may-forget "acks >= 1"\n${NEVER_PRESUMES}`,
    why: ONLY_BLOCKS,
  },
  {
    says: 'The coordinator T1 keeps its commit records only in memory. It answers a question only if it has a commit record.',
    lines: `rule keeps-commit "false"\n${NEVER_PRESUMES}`,
    why: ONLY_BLOCKS,
  },
];

export const changes = exam<CommitState>({
  form: 'safe',
  id: 'safe-change',
  title: 'Is this change safe?',
  claims: ['atomicity', 'commit-needs-all'],
  model: {
    ...model,
    note: `Each transaction locks x, and has a new number. A participant in doubt may ask anybody for the decision. ${PEER_RULES} Messages may be late or lost, and any process may crash and restart.`,
  },
  changes: [...unsafe, ...safe],
});
