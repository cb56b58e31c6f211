/** The exam questions of broadcast. */

import { type ExamKind, exam, joined } from '../../toolkit.ts';
import { causalTurn } from '../algorithm/member.ts';
import type { Post } from '../algorithm/messages.ts';
import { changes } from './changes.ts';
import { deliveryOrders } from './delivery-orders.ts';
import { apparentDependenciesIn, dependenciesIn, independenceText, isAcrossMembers } from './dependencies.ts';
import { lateMember } from './late-member.ts';
import { type GroupState, model } from './model.ts';

const paper = exam<GroupState>({
  form: 'paper',
  id: 'paper-queues',
  title: 'Fill in the deliveries',
  asks: 'After the last step, what has each member delivered, in order? What does it still hold back, in order of arrival? Write m3 as 3.',
  model: {
    ...model,
    show: ({ members }) => [
      {
        columns: [
          { title: 'delivered', takes: 'list' },
          { title: 'held back', takes: 'list' },
        ],
        rows: members.map(({ id, delivered, held }) => ({ name: id, cells: [numbersOf(delivered), numbersOf(held)] })),
      },
    ],
  },
  steps: [12, 13],
  rules: [causalTurn],
  columnRules: {
    delivered: 'A member delivers a message only after all that its sender had delivered or sent before it.',
    'held back': 'A message that has arrived is held back only while one that it depends on is not delivered.',
  },
  explain: (state) =>
    joined([
      'A broadcast depends on the messages that its sender has delivered, not on all that have arrived.',
      ...apparentDependenciesIn(state).map(independenceText),
    ]),
  interest(state) {
    const { members, waits } = state;
    const { length: left } = members.flatMap(({ held }) => held);
    if (left === 0 || left === waits.length || dependenciesIn(state).filter(isAcrossMembers).length < 2) return 0;
    return waits.length + waits.flatMap(({ meanwhile }) => meanwhile).length;
  },
});

function numbersOf(posts: readonly Post[]): readonly number[] {
  return posts.map(({ text }) => Number(text.slice(1)));
}

export const kinds: readonly ExamKind[] = [paper, deliveryOrders, lateMember, changes];
