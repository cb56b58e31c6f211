/** The figure: the latest blocks of all miners as one tree, and the block on which each node stands. */

import type { Card, ProcessState, RunSoFar, Scene, Trace, TreeBlock, World } from '../../toolkit.ts';
import { cardsOf, stateOf } from '../../toolkit.ts';
import { SHOP } from '../algorithm/cast.ts';
import { type Block, confirmationsOf, GENESIS } from '../algorithm/chain.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { miner } from '../algorithm/miner.ts';
import { countsAsPaid, hasPaid, nodeOf, type Shop, shop } from '../algorithm/shop.ts';

/** Older blocks are left out, unless they are a node's tip. */
const LATEST_BLOCKS = 60;

export function scene(world: World, { trace }: RunSoFar): Scene {
  const tips = world.processes.flatMap(({ id, snapshot }) => {
    const node = nodeOf(snapshot);
    const chain = node?.secret ?? node?.best;
    return chain === undefined ? [] : [{ id, block: chain.tip }];
  });
  return {
    tree: {
      blocks: treeBlocks(
        world,
        trace,
        tips.map(({ block }) => block),
      ),
      tips: Object.fromEntries(tips.map(({ id, block }) => [id, block.id])),
    },
    cards: cardsOf(world, cardOf),
  };
}

function treeBlocks(world: World, trace: Trace, tips: readonly Block[]): readonly TreeBlock[] {
  const nodes = world.processes.flatMap(({ snapshot }) => nodeOf(snapshot) ?? []);
  const [seller] = world.processes.flatMap(({ snapshot }) => stateOf(shop, snapshot) ?? []);
  const mined = stepsIn('mine', trace, { latest: LATEST_BLOCKS });
  const listed = [
    ...(mined.length < LATEST_BLOCKS ? [GENESIS.tip] : []),
    ...mined.map(({ detail }) => detail.block),
    ...tips,
  ];
  const blocks = new Map(listed.map((block) => [block.id, block]));
  const chainOf = (id: string): ReadonlySet<string> => {
    const ids = new Set<string>();
    for (let block = blocks.get(id); block; block = blocks.get(block.parent)) ids.add(block.id);
    return ids;
  };
  const greatest = Math.max(...nodes.map(({ best }) => best.tip.height));
  const longest = nodes.filter(({ best }) => best.tip.height === greatest).map(({ best }) => chainOf(best.tip.id));
  const firstSecret = mined.find(({ detail }) => detail.how === 'secret');
  const isAttacked = nodes.some(({ secret }) => secret !== null);
  const mainNote = isAttacked ? 'public chain' : 'longest chain';
  const revealed = (firstSecret ? stepsIn('reveal', trace, { since: firstSecret.at }) : []).map(({ detail }) =>
    chainOf(detail.block),
  );
  const ways = new Map(mined.map(({ detail }) => [detail.block.id, detail.how]));
  const finders = new Map(mined.map(({ process, detail }) => [detail.block.id, `by ${process}`]));
  const switched = stepsIn('store', trace, { latest: 1 }).find(
    ({ at, detail }) => at === world.at && detail.choice === 'switch',
  );
  const lookOf = ({ id, payments, height }: Block): Partial<TreeBlock> => {
    if (ways.get(id) === 'invalid') return { color: 'fault', note: 'spent twice' };
    if (ways.get(id) === 'secret' && !revealed.some((chain) => chain.has(id)))
      return { color: 'purple', style: 'dashed', note: 'secret chain' };
    if (longest.every((chain) => chain.has(id))) return { color: 'leading', note: height > 0 ? mainNote : undefined };
    if (longest.some((chain) => chain.has(id))) return { color: 'seeking', note: 'equally long' };
    const isUndone = payments.some(
      ({ payer, payee }) => payee === SHOP && seller?.served.includes(payer) && !hasPaid(seller.best, payer),
    );
    const standing = height < greatest && tips.some((tip) => tip.id === id) ? 'shorter chain' : 'left behind';
    const note = switched?.detail.old === id ? `${switched.process} was here` : standing;
    return isUndone ? { color: 'fault', style: 'struck', note } : { note };
  };
  return [...blocks.values()].map((block) => ({
    id: block.id,
    height: block.height,
    parent: block.parent || undefined,
    text: paymentText(block),
    detail: finders.get(block.id),
    ...lookOf(block),
  }));
}

function paymentText({ payments }: Block): string | undefined {
  const [first] = payments;
  if (payments.length > 1) return `${payments.length} coins paid`;
  return first && `${first.payer} pays ${first.payee}`;
}

function cardOf({ snapshot, status }: ProcessState): Card {
  const seller = stateOf(shop, snapshot);
  if (seller !== undefined) return shopCard(seller);
  const state = stateOf(miner, snapshot);
  if (state === undefined) return {};
  const { id, secret, best, share, options, invalidBlocks } = state;
  const hasCheated = invalidBlocks > 0 || best.ledger.some(({ payer, payee }) => payer === id && payee !== SHOP);
  const power = options.shares === 'equal' ? [] : [{ label: 'power', value: `${Math.round(share)} %` }];
  return {
    ...(secret !== null || hasCheated ? { role: 'attacker', tone: 'seeking' } : { role: '' }),
    rows: [{ label: status === 'up' ? 'mines on' : 'was on', value: (secret ?? best).tip.id }, ...power],
  };
}

/** Shows one sale: an unpaid one, else the latest. */
function shopCard(state: Shop): Card {
  const { best, payments, served, options } = state;
  const unpaid = served.find((payer) => !countsAsPaid(state, payer));
  if (unpaid !== undefined) return { role: '', tone: 'fault', note: 'bike gone, no payment' };
  const payer = payments.at(-1)?.payer;
  if (payer === undefined) return { role: 'sells bikes' };
  const has = confirmationsOf(best, { payer, payee: SHOP });
  const isServed = served.includes(payer);
  return {
    role: isServed ? 'bike delivered' : 'keeps the bike',
    tone: isServed ? 'leading' : 'seeking',
    rows: [{ label: 'confirmations', value: has > options.confirmations ? has : `${has} of ${options.confirmations}` }],
  };
}
