/** What the longest-chain rule promises. That a payment stays is only probable (§11), so it is not a claim. */
import type { Claim, EventId, Finding, LiveWorld, ProcessId, Step } from '../../toolkit.ts';
import { allConnected, broken, PersistentMap, situationAt, upheld } from '../../toolkit.ts';
import { detailOf, steps } from '../algorithm/messages.ts';
import { nodeOf } from '../algorithm/shop.ts';

const SOURCE = 'Nakamoto 2008, §5';

type Spend = { readonly payer: ProcessId; readonly block: string; readonly event: EventId };

function heightAt(world: LiveWorld, process: ProcessId): number {
  return nodeOf(world.snapshotOf(process))?.best.tip.height ?? 0;
}

/** Memory: by block, the coins that its chain spends. */
export const validChain: Claim<PersistentMap<readonly Spend[]>, Step<typeof steps, 'mine' | 'store'>> = {
  id: 'valid-chain',
  claim: 'No node accepts a chain that spends a coin twice.',
  source: `${SOURCE}, step 5`,
  on: ['mine', 'store'],
  start: PersistentMap.empty(),
  observe(memory, _, { id, process, name, detail }) {
    if (name === 'mine') {
      const { block } = detail;
      const added = block.payments.map(({ payer }) => ({ payer, block: block.id, event: id }));
      return [memory.set(block.id, [...(memory.get(block.parent) ?? []), ...added]), undefined];
    }
    const spends = memory.get(detail.block) ?? [];
    for (const first of spends) {
      const second = spends.find((one) => one !== first && one.payer === first.payer);
      if (second === undefined) continue;
      const message = `${process} accepts block ${second.block} unchecked. Now one chain spends ${first.payer}’s only coin twice: in ${first.block} and in ${second.block}.`;
      return [memory, broken([first.event, id], message)];
    }
    return [memory, undefined];
  },
};

export const longestKnown: Claim<null, Step<typeof steps, 'store'>> = {
  id: 'longest-known',
  claim: 'No node follows a shorter chain than one that it has accepted.',
  source: SOURCE,
  on: ['store'],
  start: null,
  observe(_, world, { id, process, detail: { block, height, old, lead, choice } }) {
    if (choice !== 'stay')
      return [
        null,
        lead < 0 ? broken([id], `${process} leaves ${old} for ${block}, which ends a shorter chain.`) : undefined,
      ];
    const message = `${process} gets block ${block}, which ends a longer chain, but stays on ${old}. The nodes still disagree.`;
    return [null, heightAt(world, process) < height ? broken([id], message) : undefined];
  },
};

interface Spreading {
  /** The highest honest block since the last fault or loss. */
  readonly block: { readonly id: string; readonly height: number; readonly event: EventId } | undefined;
  /** The messages sent since then that have not arrived. */
  readonly underWay: PersistentMap<true>;
  readonly finding: Finding | undefined;
}

const QUIET = { block: undefined, underWay: PersistentMap.empty<true>() };

/** Judged whenever all messages have arrived, so it needs no bound on delays. */
export const catchesUp: Claim<Spreading> = {
  id: 'catches-up',
  claim: 'Every node reaches the height of a new honest block, if all are connected and no message is lost.',
  source: SOURCE,
  on: ['mine', 'send', 'receive', 'lost', 'fault'],
  start: { ...QUIET, finding: undefined },
  observe(memory, world, event) {
    const { block, underWay } = memory;
    if (event.kind === 'lost' || event.kind === 'fault') return [{ ...memory, ...QUIET }, undefined];
    if (block && event.kind === 'send') return [{ ...memory, underWay: underWay.set(event.message, true) }, undefined];
    if (block && event.kind === 'receive') return [{ ...memory, underWay: underWay.delete(event.message) }, undefined];
    const mined = detailOf('mine', event);
    const counts = mined?.how === 'honest' && mined.block.height > (block?.height ?? 0) && allConnected(world);
    return [counts ? { ...memory, block: { ...mined.block, event: event.id } } : memory, undefined];
  },
  afterStep(memory, world) {
    const { block, underWay, finding } = memory;
    if (block === undefined || underWay.size > 0 || finding?.holds === false) return [memory, undefined];
    const late = world.processes.find((process) => heightAt(world, process) < block.height);
    const verdict = late
      ? broken([block.event], `All messages have arrived, but ${late} is still behind block ${block.id}.`)
      : upheld();
    return [{ ...QUIET, finding: verdict }, undefined];
  },
  conclude: ({ finding }) => finding,
};

export const situations = [
  situationAt(steps, 'store', {
    id: 'tie',
    title: 'A node knows two equally long chains',
    when: ({ lead }) => lead === 0,
  }),
  situationAt(steps, 'store', {
    id: 'reorganization',
    title: 'A node switches to another branch',
    when: ({ choice }) => choice === 'switch',
  }),
  situationAt(steps, 'undo', { id: 'payment-undone', title: 'A payment is undone after the shop has delivered' }),
];
