import { decision, fieldOf, type Given, type PracticeSetting, type QuestionKind } from '../toolkit.ts';
import { type Coordinator, coordinatorAnswer } from './algorithm/coordinator.ts';
import type { Of } from './algorithm/messages.ts';
import { hasEnoughVotes, voteAborts, voteCounts } from './algorithm/voting.ts';

function settingsWith(operations: string): readonly PracticeSetting[] {
  return ['processes=3', 'processes=4', 'processes=5', 'processes=4\nset S3 vote=no'].map((cast) => ({
    text: `two-phase-commit duration=1.2s ${cast}\nnetwork delay=10..60ms loss=8% duplicate=15%\n${operations}`,
    faults: ['crash', 'slow'],
  }));
}

export const settings = settingsWith('@0s C1 write x=a');

export const ANSWERS = { commit: 'commit', abort: 'abort', none: 'nothing yet' };

export function votesOf({ participants, yes }: Coordinator): Given {
  return { 'databases in all': participants.length, 'yes votes so far': yes.join(', ') || null };
}

export const kinds: readonly QuestionKind[] = [
  decision<Coordinator, Of<'Vote'>>({
    id: 'decide',
    title: 'Deciding',
    settings: settingsWith('@0s C1 write x=a\n@0s C1 write x=b'),
    on: 'Vote',
    rules: [voteCounts, voteAborts, hasEnoughVotes],
    asks: () => 'What does the coordinator do?',
    why: {
      commit: 'This is the last yes that was missing.',
      abort: 'A commit needs a yes from every database, so one no decides.',
      wait: 'A commit needs a yes from every database in this very transaction, and it does not have them all.',
    },
    takes: { commit: 'commit', abort: 'abort', wait: 'wait' },
    counted: ({ yes }) => yes,
    knows: ({ before }) => ({ 'current transaction': before.txn, ...votesOf(before) }),
    carries: ({ event: { payload } }) => ({ transaction: payload.txn, vote: payload.yes }),
    answer: ({ events }) => fieldOf(events, 'decide', 'outcome') ?? 'wait',
  }),
  decision({
    id: 'coordinator-answer',
    title: 'The coordinator is asked',
    settings,
    note: 'The coordinator writes only commits to its disk.',
    on: 'AskOutcome',
    rules: [coordinatorAnswer],
    asks: () => 'A database asks for the decision. What can the coordinator answer, without making a new decision?',
    why: {
      commit: 'It has kept the record for just this case.',
      abort: 'A commit stays on record while any database is in doubt. So no record means abort.',
      none: 'The missing votes may still come, and the coordinator may still commit.',
    },
    takes: ANSWERS,
    knows: ({ facts }) => ({
      'still waits for votes': facts.collecting ?? null,
      'record on disk': facts.hasRecord ? 'commit' : null,
    }),
  }),
];
