/** The exam questions of Chandy-Lamport snapshots. */

import { type ExamKind, exam, listOf } from '../../toolkit.ts';
import { finishes, isInTransit } from '../algorithm/account.ts';
import { type Bank, crossingCut, isBeforeCut, transferText } from './bank.ts';
import { changes } from './changes.ts';
import { cuts } from './cuts.ts';
import { model, TO_THE_END } from './model.ts';
import { stillRecorded } from './still-recorded.ts';

const paper = exam<Bank>({
  form: 'paper',
  id: 'paper-snapshot',
  title: 'Fill in the snapshot',
  asks: 'What does the finished snapshot record for each account and each channel?',
  model: { ...model, note: 'The sending of markers is not listed. For a channel, give the sum of its payments, or 0.' },
  steps: TO_THE_END,
  rules: [isInTransit, finishes],
  columnRules: {
    'recorded dollars':
      'An account records its balance when it starts the snapshot or gets its first marker. It then records each incoming channel until that channel’s marker arrives.',
  },
  interest(bank) {
    const count = (sign: number) => bank.payments.filter(({ amount }) => isBeforeCut(bank, sign * amount)).length;
    const afterCut = bank.payments.length - count(-1);
    return count(1) * afterCut * bank.channels.filter(({ recorded }) => recorded > 0).length ** 2;
  },
  explain(bank) {
    const behind = bank.payments.filter(({ amount }) => !isBeforeCut(bank, -amount));
    return `A channel records what is sent before its sender records, and arrives after its receiver records: ${listOf(crossingCut(bank).map(transferText))}. A payment behind a marker is still in its sender’s recorded balance: ${listOf(behind.map(transferText))}.`;
  },
});

export const kinds: readonly ExamKind[] = [paper, cuts, stillRecorded, changes];
