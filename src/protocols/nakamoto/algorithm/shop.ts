/** The shop: a node that does not mine, and gives a bike for a payment with enough confirmations (Nakamoto 2008, §11). */
import { andThen, type ProcessId, type Reaction, reducer, type Snapshot, stateOf } from '../../toolkit.ts';
import { SHOP } from './cast.ts';
import { type Chain, confirmationsOf, spendOf } from './chain.ts';
import { type BlocksEvent, type NodeEvent, step } from './messages.ts';
import { miner } from './miner.ts';
import { createNode, follow, type Node, pendingPayments, receiveBlocks, rule, sendChain, withPayment } from './node.ts';
import type { NodeInput } from './options.ts';

export interface Shop extends Node {
  /** The payers who have got their bike. */
  readonly served: readonly ProcessId[];
  /** Those of them who got it without a confirmation, and whose coin has not been in the shop's chain yet. */
  readonly trusted: readonly ProcessId[];
}

export function hasPaid(chain: Chain, payer: ProcessId): boolean {
  return confirmationsOf(chain, { payer, payee: SHOP }) > 0;
}

export function countsAsPaid({ best, trusted }: Shop, payer: ProcessId): boolean {
  return hasPaid(best, payer) || trusted.includes(payer);
}

function checkPayments(before: Shop, event: BlocksEvent): Reaction<Shop> {
  const [state, effects] = receiveBlocks(before, event);
  const { best, served } = state;
  const next = { ...state, trusted: state.trusted.filter((payer) => spendOf(best, payer) === undefined) };
  const changes = served
    .filter((payer) => countsAsPaid(next, payer) !== countsAsPaid(before, payer))
    .map((payer) =>
      hasPaid(best, payer)
        ? step('regain', { payer })
        : step('undo', { payer, isSpent: spendOf(best, payer) !== undefined }),
    );
  return andThen<Shop>([next, [...effects, ...changes]], deliver);
}

export const delivers = rule('delivers', {
  says: 'It hands over the bike once the payment has enough confirmations.',
  source: 'Bitcoin Developer Guide, Payment Processing; Nakamoto 2008, §11, counts only the later blocks',
  facts: ['confirmations', 'wanted'],
  is: 'confirmations >= wanted',
});

function deliver(state: Shop): Reaction<Shop> {
  const { best, served, trusted } = state;
  const due = [...best.ledger, ...pendingPayments(state).map((payment) => ({ ...payment, block: null }))]
    .filter(({ payer, payee }) => payee === SHOP && !served.includes(payer))
    .map((entry) => ({ payer: entry.payer, block: entry.block, confirmations: confirmationsOf(best, entry) }))
    .filter(({ confirmations }) => delivers(state, { confirmations }));
  const payers = due.map(({ payer }) => payer);
  return [
    { ...state, served: [...served, ...payers], trusted: [...trusted, ...payers.filter((one) => !hasPaid(best, one))] },
    due.map((sale) => step('deliver', sale)),
  ];
}

export const shop = reducer<Shop, NodeEvent>({
  id: 'shop',
  create: (input: NodeInput) => ({ ...createNode(input), served: [], trusted: [] }),
  start: (state) => follow(state, state.best),
  on: {
    Payment: (state, { payload }) => deliver(withPayment(state, payload)),
    Publish: checkPayments,
    Relay: checkPayments,
    Chain: checkPayments,
    GetChain: sendChain,
  },
});

export function nodeOf(snapshot: Snapshot): Node | undefined {
  return stateOf(miner, snapshot) ?? stateOf(shop, snapshot);
}
