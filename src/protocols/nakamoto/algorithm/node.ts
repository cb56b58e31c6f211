/** The rules of every node, miner or shop: check blocks, keep all branches, follow the longest (Nakamoto 2008, §5). */
import { type Effect, PersistentMap, type ProcessId, type Reaction, rulesOver, weigh } from '../../toolkit.ts';
import {
  type Block,
  blocksAfter,
  type Chain,
  type Chains,
  extended,
  GENESIS,
  locatorOf,
  type Payment,
  spendOf,
} from './chain.ts';
import { type BlocksEvent, type Of, send, step } from './messages.ts';
import type { NodeInput } from './options.ts';

export interface Node extends Pick<NodeInput, 'id' | 'options' | 'rules'> {
  readonly peers: readonly ProcessId[];
  readonly chains: Chains;
  /** The chain that it follows. */
  readonly best: Chain;
  /** The chain that it hides during an attack. */
  readonly secret: Chain | null;
  /** The first payment that it has seen of each coin. One that `best` lacks is pending, also after a switch. */
  readonly payments: readonly Payment[];
}

export const rule = rulesOver(({ rules }: Node) => rules, {
  spends: ['number', 'the earlier payments with this coin in the block’s chain'],
  height: ['number', 'the height of the new block'],
  myHeight: ['number', 'the height of the public chain that this node follows', ({ best }) => best.tip.height],
  secret: ['number', 'the height of the secret chain', ({ secret, best }) => (secret ?? best).tip.height],
  confirmations: ['number', 'the blocks from the one with the payment to the tip'],
  wanted: ['number', 'the confirmations that the shop asks for', ({ options }) => options.confirmations],
  limit: ['number', 'the lag at which the attacker gives up', ({ options }) => options.giveUpBehind],
});

export function createNode({ id, processes, options, rules }: NodeInput): Node {
  const chains = PersistentMap.empty<Chain>().set(GENESIS.tip.id, GENESIS);
  const peers = processes.filter((other) => other !== id);
  return { id, options, rules, peers, chains, best: GENESIS, secret: null, payments: [] };
}

export function withPayment<State extends Node>(state: State, payment: Payment): State {
  const isKnown = state.payments.some(({ payer }) => payer === payment.payer);
  return isKnown ? state : { ...state, payments: [...state.payments, payment] };
}

export function pendingPayments({ payments, best }: Node): readonly Payment[] {
  return payments.filter(({ payer }) => spendOf(best, payer) === undefined);
}

export function follow<State extends Node>(state: State, best: Chain): Reaction<State> {
  return [{ ...state, best }, [step('follow', { block: best.tip.id, height: best.tip.height })]];
}

export function withBlock<State extends Node>(state: State, chain: Chain): State {
  return chain.tip.payments.reduce<State>(withPayment, { ...state, chains: state.chains.set(chain.tip.id, chain) });
}

export const isUnspent = rule('unspent', {
  says: 'It accepts the block only if none of its coins is spent already.',
  source: 'Nakamoto 2008, §5, step 5',
  facts: ['spends'],
  is: 'spends = 0',
});

export function maySpend(state: Node, { ledger }: Chain, payer: ProcessId): boolean {
  return isUnspent(state, { spends: ledger.filter((entry) => entry.payer === payer).length });
}

export function receiveBlocks<State extends Node>(state: State, { from, payload }: BlocksEvent): Reaction<State> {
  let next = state;
  let received: Chain | undefined;
  for (const block of payload.blocks) {
    if (next.chains.get(block.id) !== undefined) continue;
    const parent = next.chains.get(block.parent);
    if (parent === undefined) return [state, askForChain(state, from, block, payload.blocks.at(-1) ?? block)];
    const payer = block.payments.find((payment) => !maySpend(state, parent, payment.payer))?.payer;
    if (payer !== undefined)
      return [state, [step('reject', { block: block.id, payer, spentIn: spendOf(parent, payer)?.block ?? '' })]];
    received = extended(parent, block);
    next = withBlock(next, received);
  }
  return received === undefined ? [state, []] : choose(next, received, from);
}

export const switches = rule('switches', {
  says: 'It switches to another branch only if that is longer.',
  source: 'Nakamoto 2008, §5',
  facts: ['height', 'myHeight'],
  is: 'height > myHeight',
});

function choose<State extends Node>(state: State, chain: Chain, from: ProcessId): Reaction<State> {
  const { tip } = chain;
  const old = state.best.tip;
  const isExtension = blocksAfter(state.chains, tip.id, ({ height }) => height <= old.height)[0]?.parent === old.id;
  const choice = isExtension ? 'extend' : switches(state, { height: tip.height }) ? 'switch' : 'stay';
  const stored = step('store', {
    block: tip.id,
    height: tip.height,
    old: old.id,
    lead: tip.height - old.height,
    choice,
    ...(state.secret && { secretLead: state.secret.tip.height - (choice === 'stay' ? old : tip).height }),
  });
  if (choice === 'stay') return [state, [stored]];
  const [next, effects] = follow(state, chain);
  const relays = state.peers.filter((to) => to !== from).map((to) => send(to, 'Relay', { blocks: [tip] }));
  return [next, [stored, ...effects, ...relays]];
}

/** A node notices a missed block when the next one comes. If the answer is lost, it asks again at the block after. */
function askForChain({ chains, best }: Node, from: ProcessId, first: Block, last: Block): readonly Effect[] {
  return [
    step('fetch', { block: first.id, parent: first.parent }),
    send(from, 'GetChain', { tip: last.id, known: locatorOf(chains, best) }),
  ];
}

export function sendChain<State extends Node>(state: State, { from, payload }: Of<'GetChain'>): Reaction<State> {
  const blocks = blocksAfter(state.chains, payload.tip, ({ id }) => payload.known.includes(id));
  return [state, blocks.length === 0 ? [] : [weigh(8 * blocks.length), send(from, 'Chain', { blocks })]];
}
