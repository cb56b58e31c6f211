/** Can the accounts record at these points? Not every consistent cut is one that the markers can make. */

import { exam, present } from '../../toolkit.ts';
import { dollars } from '../algorithm/messages.ts';
import {
  type Bank,
  crossingCut,
  cutAfter,
  cutViolation,
  explainCut,
  INITIATOR,
  isBeforeCut,
  type Ledger,
} from './bank.ts';
import { actionsWith, model, startWith, TO_THE_END } from './model.ts';

/** In each, a marker can get ahead of the initiator's payment by another route. */
const GRAPHS = ['S1-S2,S1->S3,S2-S3', 'S1->S2,S2-S3,S3-S1', 'S1->S2,S2->S3,S3-S1'];

export const cuts = exam<Bank>({
  form: 'occur',
  id: 'occur-cuts',
  title: 'Can the markers make this cut?',
  asks: 'Can the accounts record their balances at these points?',
  model: {
    ...model,
    start: (random) => startWith(random.oneOf(GRAPHS)),
    note: `Only ${INITIATOR} starts the snapshot. Each table is a run of its own. A column lists one account’s events in order, without markers. Events in one row need not be simultaneous.`,
    actions: (run) => actionsWith(run, [INITIATOR]),
    show(bank) {
      const events = bank.ledgers.map((one) => eventsOf(bank, one));
      const length = Math.max(...events.map((own) => own.length));
      return [
        {
          columns: bank.ledgers.map(({ id }) => ({ title: id })),
          rows: Array.from({ length }, (_, place) => ({
            name: String(place + 1),
            cells: events.map((own) => own[place]),
          })),
        },
      ];
    },
  },
  steps: TO_THE_END,
  interest(bank) {
    if (bank.ledgers.some(({ entries, cut }) => entries.length < 2 || cut === undefined)) return 0;
    // Each of these rules out one route for the first marker of its receiver.
    const late = crossingCut(bank).filter(({ to, amount }) => to !== INITIATOR && !isBeforeCut(bank, amount));
    return late.length + 2 * Number(late.some(({ from }) => from === INITIATOR));
  },
  alter(bank, random) {
    const moved = random.oneOf(bank.ledgers);
    const cut = random.within(0, moved.entries.length);
    return { ...bank, ledgers: bank.ledgers.map((one) => (one === moved ? cutAfter(one, cut) : one)) };
  },
  violated: cutViolation,
  explain: explainCut,
});

function eventsOf({ payments }: Bank, { entries, cut }: Ledger): readonly string[] {
  const events = entries.map((entry) => {
    const { from, to, amount } = present(
      payments.find((one) => one.amount === Math.abs(entry)),
      'payment',
    );
    return `${dollars(amount)} ${entry < 0 ? `to ${to}` : `from ${from}`}`;
  });
  return cut === undefined ? events : events.toSpliced(cut, 0, 'RECORDS');
}
