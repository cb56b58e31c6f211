/** The order, how many traitors the generals are prepared for, how long a round is, whether orders are signed. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  order: {
    title: 'Order',
    hint: 'What the commander, the first of the generals, orders.',
    fallback: 'attack',
    choices: ['attack', 'retreat'],
  },
  traitors: {
    kind: 'integer',
    title: 'Traitors tolerated (m)',
    hint: 'The m of OM(m) and SM(m): how many times an order is relayed before the generals decide.',
    fallback: 1,
    min: 0,
    max: 2,
    ceiling: { of: (processes) => processes.length - 2, because: 'an order passes each lieutenant at most once' },
  },
  round: {
    title: 'Round length',
    hint: 'A message that arrives after its round counts as not sent. Rounds must be longer than the longest delay.',
    fallback: 50 * MS,
  },
  signed: {
    title: 'Signed orders',
    hint: 'SM(m): each general signs what it relays, so nobody can change an order unnoticed.',
    fallback: false,
  },
});

export type GeneralInput = ProcessInput<OptionsOf<typeof options>>;
