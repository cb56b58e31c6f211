/** The exam questions of two-phase commit. */

import { type ExamKind, exam, listOf } from '../../toolkit.ts';
import { coordinatorAnswer } from '../algorithm/coordinator.ts';
import { peerAnswer, votesYes } from '../algorithm/database.ts';
import { changes } from './changes.ts';
import { eventOrders } from './event-orders.ts';
import { model } from './model.ts';
import type { CommitState } from './state.ts';
import { COORDINATOR, PARTICIPANTS } from './state.ts';

const STATUS_RULE =
  'A participant that votes no, or is asked before it votes, aborts. After a yes it is in doubt until the decision reaches it.';

const paper = exam<CommitState>({
  form: 'paper',
  id: 'paper-participants',
  title: 'Follow two transactions',
  asks: 'What is each participant’s state after the last step? What does the asker learn in each step with a question?',
  model: {
    ...model,
    show(state) {
      const columns = [{ title: 'learns', takes: { c: 'commit', a: 'abort', n: 'nothing' } }];
      const rows = state.inquiries.map(({ step, answer }) => ({ name: `Step ${step}`, cells: [answer?.[0] ?? 'n'] }));
      return [...model.show(state), ...(rows.length > 0 ? [{ columns, rows }] : [])];
    },
  },
  steps: [9, 11],
  rules: [votesYes, coordinatorAnswer, peerAnswer],
  columnRules: {
    'transaction 1': STATUS_RULE,
    'transaction 2': STATUS_RULE,
    learns:
      'A peer tells its decision, and nothing while it is in doubt. The coordinator is silent during the vote, and otherwise says abort unless it has logged a commit.',
  },
  interest({ statuses, inquiries }, taken) {
    const answers = new Set(inquiries.map(({ answer }) => answer)).size;
    const states = new Set(statuses.flat()).size;
    const sinceBegin = taken.length - taken.findLastIndex(({ action }) => action === 'begin');
    if (statuses.length < 2 || answers < 2 || states < 2 || sinceBegin < 3) return 0;
    return (
      inquiries.filter(({ answer }) => answer).length + Number(taken.some(({ action }) => action === 'restart T1'))
    );
  },
  explain: (state) =>
    [...unanswered(state), ...stillBlocked(state)].join(' ') || 'Every yes voter has been told the decision.',
});

export const kinds: readonly ExamKind[] = [paper, eventOrders, changes];

function unanswered({ inquiries }: CommitState): readonly string[] {
  return inquiries
    .filter(({ answer }) => answer === undefined)
    .map(
      ({ step, asked }) =>
        `In step ${step}, ${listOf(asked)} ${asked.includes(COORDINATOR) ? 'still collects votes, so it must not presume an abort' : 'is in doubt too, so it cannot help'}.`,
    );
}

function stillBlocked({ statuses }: CommitState): readonly string[] {
  return statuses.flatMap((row, txn) => {
    const blocked = PARTICIPANTS.filter((_, place) => row[place] === 'in doubt');
    if (blocked.length === 0) return [];
    return `No decision on transaction ${txn + 1} has reached ${blocked.join(' or ')}, and a yes voter cannot decide alone.`;
  });
}
