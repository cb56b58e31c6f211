/** Nakamoto consensus: proof of work picks who adds a block, and the longest chain wins. */

import { defineProtocol, type Facts, kind, type ProcessId, type Prompt, readRuns } from '../toolkit.ts';
import { cast, isMiner, names, SHOP } from './algorithm/cast.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { type Mined, messages, steps } from './algorithm/messages.ts';
import { miner } from './algorithm/miner.ts';
import { type Node, pendingPayments } from './algorithm/node.ts';
import { options } from './algorithm/options.ts';
import { shop } from './algorithm/shop.ts';
import { catchesUp, longestKnown, situations, validChain } from './claims/claims.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import rooms from './nakamoto.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

const NODE_FACTS: Facts<Node> = [
  { field: 'tip', label: 'tip', of: ({ best }) => best.tip.id, stable: true },
  { field: 'height', of: ({ best }) => best.tip.height },
  { field: 'blocks', label: 'blocks stored', of: ({ chains }) => chains.size - 1, stable: true },
  { field: 'pendingPayments', of: (node) => pendingPayments(node).length },
  { label: 'pending payments of', of: (node) => pendingPayments(node).map(({ payer }) => payer), stable: true },
];

const PROMPTS: readonly Prompt[] = [
  { name: 'mine', title: 'Find a block', event: { type: 'mine' } },
  { name: 'pay', title: 'Pay the shop', event: { type: 'pay' } },
  { name: 'attack', title: 'Pay, and mine in secret', event: { type: 'attack' } },
  { name: 'spendAgain', title: 'Mine an invalid block', event: { type: 'spendAgain' } },
];

function prompts(process: ProcessId, processes: readonly ProcessId[]): readonly Prompt[] {
  if (!isMiner(process)) return [];
  return processes.includes(SHOP) ? PROMPTS : PROMPTS.slice(0, 1);
}

export const nakamoto = defineProtocol({
  id: 'nakamoto',
  title: 'Nakamoto consensus',
  source: 'Nakamoto 2008, §5 and §11',
  summary: 'Miners find blocks by chance, and all follow the longest chain. A payment gets safer with each block.',
  scene,
  names,
  processes: { usual: 4, min: 2, max: 7 },
  kinds: {
    miner: kind({
      machine: miner,
      makesWords: true,
      timers: ['proofOfWork'],
      durable: ['chains', 'best', 'payments', 'secret', 'disk', 'invalidBlocks'],
      badge: ({ best }) => best.tip.id,
      facts: [
        ...NODE_FACTS,
        { field: 'secretTip', label: 'secret tip', of: ({ secret }) => secret?.tip.id, stable: true },
        { field: 'secretHeight', of: ({ secret }) => secret?.tip.height },
      ],
    }),
    shop: kind({
      machine: shop,
      makesWords: true,
      durable: ['chains', 'best', 'payments', 'served', 'trusted'],
      badge: ({ best }) => best.tip.id,
      facts: [...NODE_FACTS, { field: 'deliveredTo', label: 'delivered to', set: 'served' }],
    }),
  },
  cast,
  prompts,
  messages,
  steps,
  stepLabels: { mine: ({ block, how }: Mined) => ({ text: block.id, tone: how === 'honest' ? 'leading' : 'seeking' }) },
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  options,
  roles: {
    honest: { title: 'mines in public', tone: 'following' },
    attacking: { title: 'mines in secret', tone: 'seeking' },
    shop: { title: 'sells bikes', tone: 'neutral' },
  },
  always: [validChain, longestKnown],
  atEnd: [catchesUp],
  sometimes: situations,
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
