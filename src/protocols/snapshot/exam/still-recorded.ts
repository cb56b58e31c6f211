/** Which balances and channels can still be recorded, while the initiator's markers are under way? */

import { exam, hash, listOf, type Possibility, RandomSource, type TakenStep } from '../../toolkit.ts';
import { account } from '../algorithm/account.ts';
import { dollars } from '../algorithm/messages.ts';
import {
  type Bank,
  crossingCut,
  cutAfter,
  cutViolation,
  explainCut,
  INITIATOR,
  isBeforeCut,
  markerTree,
  type Transfer,
} from './bank.ts';
import { arrivalActions, initiation, model, paymentActions, startWith } from './model.ts';

const ROWS = 4;
const STOP = 'stop';

export const stillRecorded = exam<Bank>({
  form: 'possible',
  id: 'possible-balances',
  title: 'What can still be recorded?',
  asks: 'Can the finished snapshot record this? Judge each row on its own.',
  model: {
    ...model,
    start: () => startWith('all'),
    note: `Only ${INITIATOR} starts the snapshot. So far, a message has arrived only if a step says so. A row gives two balances, or all payments that are recorded in channels.`,
    actions(run, taken) {
      if (taken.some(({ action }) => action === STOP)) return arrivalActions(run, () => 1);
      const hasStarted = run.stateOf(account, INITIATOR).latest > 0;
      return [
        ...(hasStarted ? [] : [initiation(run, INITIATOR, true, 2 * Math.max(0, taken.length - 2) ** 2)]),
        ...paymentActions(run, ({ from, to }) => (to === INITIATOR ? 0.1 : from === INITIATOR ? 2 : 1.2)),
        ...arrivalActions(run, ({ type }) => (type === 'Marker' ? 0 : hasArrival(taken) ? 0.1 : 2)),
        { id: STOP, by: '', weight: 0, play: () => 'From now on, no payment is sent.' },
      ];
    },
  },
  steps: [7, 8],
  shows: 'steps',
  closing: STOP,
  interest(bank, taken) {
    const behindMarker = bank.payments.filter(({ amount }) => !isBeforeCut(bank, -amount));
    if (behindMarker.length !== 1 || !hasArrival(taken)) return 0;
    const claims = outcomesOf(bank).map((one) => cutViolation(one)?.claim);
    const possible = claims.filter((one) => one === undefined).length;
    return possible < ROWS - 1 ? 0 : Math.max(0, new Set(claims).size - 2);
  },
  possibilities(bank) {
    const random = new RandomSource(hash(0, JSON.stringify(bank)));
    const all = random.shuffled(outcomesOf(bank));
    const byClaim = new Map(all.filter(cutViolation).map((one) => [cutViolation(one)?.claim, one]));
    const denied = random.someOf([...byClaim.values()], random.within(1, ROWS - 1));
    const rows = random.shuffled([...denied, ...all.filter((one) => !cutViolation(one))].slice(0, ROWS));
    const byChannels = random.someOf(rows.filter(hasChannelState), ROWS / 2);
    return rows.map((one) => (byChannels.includes(one) ? channelsRow(bank, one) : balancesRow(bank, one)));
  },
});

function hasArrival(taken: readonly TakenStep[]): boolean {
  return taken.some(({ action }) => action.startsWith('deliver'));
}

/** The payments in transit identify a consistent cut as well as its balances do. */
function hasChannelState(outcome: Bank): boolean {
  const crossing = crossingCut(outcome);
  return crossing.length > 0 && crossing.every(({ amount }) => !isBeforeCut(outcome, amount));
}

/** The payments that are under way to an account that has not recorded yet. */
function undecidedIn({ payments, ledgers }: Bank): readonly Transfer[] {
  return payments.filter(({ to, amount }) =>
    ledgers.some(({ id, cut, entries }) => id === to && cut === undefined && !entries.includes(amount)),
  );
}

/** A cut for each subset of those payments that might arrive before it. */
function outcomesOf(bank: Bank): readonly Bank[] {
  const open = undecidedIn(bank);
  return Array.from({ length: 1 << open.length }, (_, subset) => ({
    ...bank,
    ledgers: bank.ledgers.map((ledger) => {
      const arriving = open.filter(({ to }, place) => to === ledger.id && subset & (1 << place));
      const entries = [...ledger.entries, ...arriving.map(({ amount }) => amount)];
      return cutAfter({ ...ledger, entries }, ledger.cut ?? entries.length);
    }),
  }));
}

function balancesRow(bank: Bank, outcome: Bank): Possibility<Bank> {
  const others = outcome.ledgers.filter(({ id }) => id !== INITIATOR);
  return {
    words: listOf(others.map(({ id, recorded = 0 }) => `${id} ${dollars(recorded)}`)),
    whyNot: cutViolation(outcome)?.because,
    why: explainCut(outcome),
    isReached: ({ ledgers }) => ledgers.every(({ recorded }, place) => recorded === outcome.ledgers[place]?.recorded),
    plan(take) {
      const early = undecidedIn(bank).filter(({ amount }) => isBeforeCut(outcome, amount));
      for (const { from, to } of [...early, ...markerTree(outcome), ...crossingCut(outcome)])
        take(`deliver ${from} ${to}`);
    },
  };
}

function channelsRow(bank: Bank, outcome: Bank): Possibility<Bank> {
  const row = balancesRow(bank, outcome);
  const amounts = crossingCut(outcome).map(({ amount }) => amount);
  const total = amounts.reduce((sum, one) => sum + one, 0);
  return {
    ...row,
    words: `In channels: ${amounts.map((one) => dollars(one)).join(', ')}`,
    isReached: (later) =>
      row.isReached(later) && later.channels.reduce((sum, { recorded }) => sum + recorded, 0) === total,
  };
}
