/** What a scenario can choose: options, operations, and rules to leave out. */
import type { Micros, OptionsOf, OwnOperation, ProcessInput, Scenario } from '../../toolkit.ts';
import { defineOptions, MS } from '../../toolkit.ts';
import { options as trueTime } from '../../truetime/shared.ts';
import { type Account, accountNamed } from './accounts.ts';

export const PAPER = 'Corbett et al. 2012';

/** Keeps balances short enough for the figures. */
const MAX_DOLLARS = 100_000;
const BALANCE = { kind: 'integer', unit: '$', fallback: 100, min: 0, max: MAX_DOLLARS } as const;

export const options = defineOptions({
  epsilon: trueTime.epsilon,
  alice: { title: 'Alice’s balance', hint: 'The dollars in Alice’s account at the start.', ...BALANCE },
  bob: { title: 'Bob’s balance', hint: 'The dollars in Bob’s account at the start.', ...BALANCE },
  lockTimeout: {
    title: 'Lock timeout',
    hint: 'How long a leader holds a lock for a silent client, and how long a coordinator waits for the other group.',
    fallback: 700 * MS,
    min: 10 * MS,
    perProcess: true,
  },
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a client or a prepared leader waits for an answer before it asks all servers of a group.',
    fallback: 300 * MS,
    min: 10 * MS,
    perProcess: true,
    usedBy: ({ processes, clients }) => [...processes, ...clients],
  },
  electionTimeout: {
    title: 'Election timeout',
    hint: 'How long a server waits for a leader, or for votes, before it starts an election. It must exceed a round trip.',
    fallback: [150 * MS, 300 * MS],
    min: 150 * MS,
  },
});

export type SpannerInput<Stable = unknown> = ProcessInput<OptionsOf<typeof options>, Stable>;
export type Settings = Pick<SpannerInput, 'id' | 'options' | 'rules'>;

export const ownOperations: readonly OwnOperation[] = [
  {
    op: 'transfer',
    takes: { from: 'text', amount: 'integer' },
    unit: '$',
    check({ from, amount }) {
      if (accountNamed(from) === undefined) return `there is no account "${from}": write from=Alice or from=Bob`;
      return Number(amount) < 1 || Number(amount) > MAX_DOLLARS
        ? `the amount must be from 1 to ${MAX_DOLLARS}`
        : undefined;
    },
    example: 'transfer from=Alice amount=30',
    hint: 'Moves dollars from Alice or Bob to the other, in a read-write transaction. A balance may become negative.',
  },
  { op: 'audit', takes: {}, example: 'audit', hint: 'Adds up both balances, in a read-only transaction.' },
];

export function openingBalance(scenario: Scenario, account: Account): number {
  return Number(scenario.options[account.toLowerCase()] ?? BALANCE.fallback);
}

export function epsilonOf(scenario: Scenario): Micros {
  return Number(scenario.options.epsilon ?? options.epsilon.fallback);
}

export function openingTotal(scenario: Scenario): number {
  return openingBalance(scenario, 'Alice') + openingBalance(scenario, 'Bob');
}
