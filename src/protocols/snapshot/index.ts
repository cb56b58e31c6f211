/** The snapshot algorithm of Chandy and Lamport, over accounts that pay each other. */

import { PEOPLE } from '../common/people.ts';
import { defineProtocol, fail, kind, ok, type ProcessId, type Prompt, readRuns } from '../toolkit.ts';
import { account } from './algorithm/account.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { dollars, type InTransit, messages, type Recorded, steps, type Unaffordable } from './algorithm/messages.ts';
import { MAX_DOLLARS, options, SOURCE } from './algorithm/options.ts';
import { allTheMoney, consistentCut, moneyInTransit, snapshotEnds, wrongTotal } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import rooms from './snapshot.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

function prompts(process: ProcessId, processes: readonly ProcessId[]): readonly Prompt[] {
  const peers = processes.filter((to) => to !== process);
  return [{ name: 'snapshot', title: 'Snapshot', event: { type: 'snapshot' } }, ...peers.map(payPrompt)];
}

function payPrompt(to: ProcessId): Prompt {
  const event = { type: 'pay', to };
  const parse = (value: string) => {
    const amount = Number(/^\$?(\d+)$/.exec(value)?.[1]);
    return amount >= 1 && amount <= MAX_DOLLARS
      ? ok({ title: `Pay ${to} ${dollars(amount)}`, event: { ...event, amount } })
      : fail(`the amount must be a whole number from 1 to ${MAX_DOLLARS}`);
  };
  return { name: `pay${to}`, title: `Pay ${to}`, to, event, takes: { example: '50', parse } };
}

export const snapshot = defineProtocol({
  id: 'snapshot',
  title: 'Chandy-Lamport snapshots',
  source: SOURCE,
  summary: 'Markers let accounts record a consistent state of the whole bank, while payments go on.',
  figures: [{ id: 'timeline', title: 'Timeline', below: 'scene' }, 'scene'],
  scene,
  stepLabels: {
    record: ({ balance }: Recorded) => ({ text: `records ${dollars(balance)}`, tone: 'following' }),
    'in-transit': ({ amount }: InTransit) => ({ text: `${dollars(amount)} in transit`, tone: 'leading' }),
    'no-channel': () => ({ text: 'no channel', tone: 'seeking' }),
    'cannot-afford': ({ amount }: Unaffordable) => ({ text: `cannot pay ${dollars(amount)}`, tone: 'seeking' }),
  },
  cut: { step: 'record', by: 'snapshot', messages: ['Payment'] },
  names: { ...PEOPLE, S: 'Account' },
  processes: { usual: 3, min: 2 },
  kinds: {
    account: kind({
      machine: account,
      timers: ['payment', 'markers'],
      durable: ['balance', 'payments', 'latest', 'recording', 'finished'],
      facts: [
        { field: 'balance', label: 'balance', unit: dollars },
        { field: 'latestSnapshot', label: 'latest snapshot', of: 'latest' },
        {
          field: 'awaitsMarkers',
          label: 'awaits markers of',
          set: ({ recording }) => [...new Set(recording.flatMap(({ awaited }) => awaited))],
          stable: true,
        },
      ],
    }),
  },
  messages,
  steps,
  tell,
  outcome,
  tolerance,
  work,
  measures,
  waitsFor,
  options,
  prompts,
  roles: { account: { says: 'is an account', tone: 'following' } },
  always: [allTheMoney, consistentCut],
  atEnd: [snapshotEnds],
  sometimes: [moneyInTransit, wrongTotal],
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
