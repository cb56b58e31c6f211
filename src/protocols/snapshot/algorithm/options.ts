/** What a scenario can choose: the money, payments at random, and the channels. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { parseChannels } from './topology.ts';

export const SOURCE = 'Chandy, Lamport 1985';
export const MAX_DOLLARS = 1_000_000;

export const options = defineOptions({
  balance: {
    kind: 'integer',
    unit: '$',
    title: 'Opening balance',
    hint: 'The dollars that each account has at the start.',
    fallback: 100,
    min: 0,
    max: MAX_DOLLARS,
    perProcess: true,
  },
  amount: {
    kind: 'integer',
    unit: '$',
    title: 'Amount',
    hint: 'The dollars of a payment that names no amount. An account that has less pays what it has.',
    fallback: 20,
    min: 1,
    max: MAX_DOLLARS,
    perProcess: true,
  },
  randomPayments: {
    title: 'Random payments',
    hint: 'Accounts pay each other at random, every 60 to 240 ms. Without it they pay only when you tell them to.',
    fallback: true,
    perProcess: true,
  },
  channels: {
    kind: 'text',
    title: 'Channels',
    hint: 'Who can send to whom: all, or a list such as S1->S2,S2-S3. An arrow is one channel, and a dash is one in each direction.',
    fallback: 'all',
    parse: parseChannels,
    isList: true,
  },
});

export const PACE = [60 * MS, 240 * MS] as const;

export type AccountInput = ProcessInput<OptionsOf<typeof options>>;
