/** Blocks and chains (Nakamoto 2008, §3 and §4). A readable id stands for a block's hash. */
import type { PersistentMap, ProcessId } from '../../toolkit.ts';

/** Each miner owns one coin, so two payments of one payer conflict. */
export type Payment = { readonly payer: ProcessId; readonly payee: ProcessId };

export type Block = {
  readonly id: string;
  readonly parent: string;
  readonly height: number;
  readonly payments: readonly Payment[];
};

/** A payment with its place in a chain. */
export type Entry = Payment & { readonly block: string; readonly height: number };

/** A chain is known by its last block, the tip. `ledger` has the payments of all its blocks. */
export interface Chain {
  readonly tip: Block;
  readonly ledger: readonly Entry[];
}

/** By the id of the tip. */
export type Chains = PersistentMap<Chain>;

export const GENESIS: Chain = { tip: { id: 'Start', parent: '', height: 0, payments: [] }, ledger: [] };

/** A request names no block deeper than this. After a deeper fork, the answer is the whole chain. */
const DEEPEST_LOCATOR = 256;

export function extended({ ledger }: Chain, tip: Block): Chain {
  const entries = tip.payments.map((payment) => ({ ...payment, block: tip.id, height: tip.height }));
  return { tip, ledger: entries.length === 0 ? ledger : [...ledger, ...entries] };
}

export function spendOf({ ledger }: Chain, payer: ProcessId): Entry | undefined {
  return ledger.find((entry) => entry.payer === payer);
}

/** The block with the payment counts as the first. 0 if the chain lacks the payment. */
export function confirmationsOf({ tip, ledger }: Chain, { payer, payee }: Payment): number {
  const entry = ledger.find((one) => one.payer === payer && one.payee === payee);
  return entry === undefined ? 0 : tip.height - entry.height + 1;
}

/** The blocks up to `id`, oldest first, after the latest one for which `isBase` holds. */
export function blocksAfter(chains: Chains, id: string, isBase: (block: Block) => boolean): readonly Block[] {
  const blocks: Block[] = [];
  for (
    let block = chains.get(id)?.tip;
    block && block.height > 0 && !isBase(block);
    block = chains.get(block.parent)?.tip
  )
    blocks.push(block);
  return blocks.reverse();
}

/** The ids at depths 0, 1, 2, 4, 8, …, from which another node can tell roughly where its chain branches off. */
export function locatorOf(chains: Chains, { tip }: Chain): readonly string[] {
  return blocksAfter(chains, tip.id, ({ height }) => tip.height - height > DEEPEST_LOCATOR)
    .toReversed()
    .filter((_, depth) => (depth & (depth - 1)) === 0)
    .map(({ id }) => id);
}
