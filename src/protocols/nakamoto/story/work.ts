/** What the system is for: one growing chain, and payments that the shop can rely on. */
import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  inReach,
  type Job,
  type Measure,
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  stateIn,
  statesIn,
  type TrueTime,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { outageJobs } from '../../common/outages.ts';
import { SHOP } from '../algorithm/cast.ts';
import { blocksAfter, confirmationsOf, spendOf } from '../algorithm/chain.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { leadOf, type Miner, miner } from '../algorithm/miner.ts';
import type { Node } from '../algorithm/node.ts';
import { hasPaid, nodeOf, shop } from '../algorithm/shop.ts';

/** The nodes that are up, the one with the longest chain first. */
function runningNodes({ processes }: World): readonly Node[] {
  return processes
    .flatMap(({ status, snapshot }) => (status === 'up' && nodeOf(snapshot)) || [])
    .sort((a, b) => b.best.tip.height - a.best.tip.height);
}

/** The node that best explains a disagreement: one that is cut off from the longest chain, else the furthest behind. */
function laggardOf([first, ...others]: readonly Node[], world: World): Node | undefined {
  if (first === undefined) return undefined;
  const behind = others.filter(({ best }) => best.tip.id !== first.best.tip.id);
  return behind.findLast(({ id }) => inReach(world, first.id, [id]).length === 0) ?? behind.at(-1) ?? first;
}

export function work(world: World, run: RunSoFar): readonly Work[] {
  const nodes = runningNodes(world);
  const miners = statesIn(miner, world).filter(({ share }) => share > 0);
  const disagreements = outageJobs(
    run,
    ['follow'],
    laggardOf(nodes, world)?.id,
    ({ running, latest }) => new Set(running.map((id) => latest(id, 'follow').block)).size === 1,
  );
  return [
    {
      id: 'payments',
      jobs: paymentJobs(miners, run),
      wait: 'The wait for a bike',
      tell: ({ done, planned }) =>
        planned === 1
          ? `${SHOP} has ${done === 1 ? '' : 'not '}delivered the bike.`
          : `${SHOP} has delivered ${done} of ${planned} bikes.`,
    },
    {
      id: 'agreement',
      isOngoing: true,
      jobs: disagreements,
      wait: 'The longest disagreement about the chain',
      tell: ({ waiting }) =>
        nodes.length === 0
          ? 'No node is running.'
          : `The running nodes follow ${waiting > 0 ? 'different chains' : 'one chain'}.`,
    },
    {
      id: 'mining',
      isOngoing: true,
      jobs: outageJobs(run, ['follow'], undefined, ({ running }) => miners.some(({ id }) => running.includes(id))),
      wait: 'The longest time without mining',
      tell: ({ waiting }) => (waiting > 0 ? 'Nobody is mining, so the chain cannot grow.' : 'The chain can grow.'),
    },
  ];
}

function paymentJobs(miners: readonly Miner[], { trace }: RunSoFar): readonly Job[] {
  const sales = stepsIn('deliver', trace);
  return stepsIn('pay', trace).map(({ process, at }) => {
    const sale = sales.find(({ detail }) => detail.payer === process);
    const isKnown = miners.some(
      ({ secret, payments }) => secret === null && payments.some(({ payer }) => payer === process),
    );
    return {
      id: process,
      process: SHOP,
      from: at,
      until: sale && Math.max(at, sale.at),
      status: sale ? 'done' : 'waiting',
      reason: isKnown ? undefined : `No honest miner has ${process}’s payment.`,
    };
  });
}

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const nodes = runningNodes(world);
  const [first] = nodes;
  if (first === undefined) return { result: 'open', text: 'No node is running.' };
  const { best } = first;
  const sales = stepsIn('deliver', run.trace).map(({ detail }) => detail);
  const buyers = sales.map(({ payer }) => payer);
  const pending = sales.filter(({ payer, block }) => block === null && !spendOf(best, payer));
  const lost = sales.find((sale) => !hasPaid(best, sale.payer) && !pending.includes(sale));
  if (lost !== undefined) {
    const unpaid = lost.payer;
    const lesson =
      lost.block === null ? `${SHOP} waited for no confirmation.` : 'A confirmed payment is never quite final.';
    const loss = spendOf(best, unpaid) ? `gives the coin back to ${unpaid}` : 'lacks the payment';
    return {
      result: 'harm',
      text: `${SHOP} gave ${unpaid} a bike, but the chain that ends in ${best.tip.id} ${loss}. ${lesson}`,
    };
  }
  const twice = buyers.find((payer, index) => buyers.indexOf(payer) < index);
  if (twice !== undefined)
    return {
      result: 'harm',
      text: `${SHOP} lost its record of the sale, and gave ${twice} another bike for the same coin.`,
    };
  const attacker = statesIn(miner, world).find(({ secret }) => secret !== null);
  if (attacker !== undefined)
    return {
      result: 'open',
      text: `The attack is not decided. ${raceText(attacker.id, leadOf(attacker))}`,
      safe: buyers.includes(attacker.id) ? `${attacker.id} has the bike; the attack is undecided.` : undefined,
    };
  if (pending[0])
    return {
      result: 'open',
      text: `${pending[0].payer} has the bike, but the longest chain lacks the payment so far.`,
    };
  if (best.tip.height === 0) return { result: 'open', text: 'No running node has a block yet.' };
  const safe = failedAttack(buyers, run);
  const other = nodes.find((node) => node.best.tip.id !== best.tip.id);
  if (other !== undefined)
    return {
      result: 'open',
      text: `The nodes do not agree yet: ${first.id} is on ${best.tip.id}, and ${other.id} on ${other.best.tip.id}.`,
      safe,
    };
  const stale = staleBlocks(first, run);
  const all = nodes.length === run.scenario.processes.length ? 'All nodes' : 'All running nodes';
  const text = joined([
    `${all} follow one chain of ${count(best.tip.height, 'block')}.`,
    buyers.length > 0 &&
      `${SHOP} is paid${stepsIn('undo', run.trace).length > 0 ? ', after a payment was undone for a while' : ''}.`,
    stale.length > 0 &&
      `${stale.length > 3 ? `${stale.length} other blocks` : listOf(stale)} ${stale.length > 1 ? 'are' : 'is'} left behind.`,
  ]);
  return { result: 'fine', text };
}

function failedAttack(paidBy: readonly ProcessId[], { trace }: RunSoFar): string | undefined {
  const attacker = stepsIn('abandon', trace).find(({ process }) => paidBy.includes(process))?.process;
  return attacker && `${attacker} got the bike, but paid for it.`;
}

function staleBlocks({ chains, best }: Node, { trace }: RunSoFar): readonly string[] {
  const kept = new Set(blocksAfter(chains, best.tip.id, () => false).map(({ id }) => id));
  return stepsIn('mine', trace)
    .map(({ detail }) => detail.block.id)
    .filter((id) => !kept.has(id));
}

function raceText(attacker: ProcessId, lead: number): string {
  return lead > 0
    ? `${attacker}’s secret chain is ahead, and ${attacker} waits to see the payment confirmed.`
    : `${attacker}’s secret chain needs ${count(1 - lead, 'more block')} to be longer than the public one that ${attacker} knows.`;
}

/**
 * Whether the longest public chain left the payment out at any time from `since` on, even if the shop never heard of it.
 * A payment that no chain has had yet is left out only by a chain that spends its coin otherwise.
 */
function isUndone(payer: ProcessId, since: TrueTime, { trace }: RunSoFar): boolean {
  const paid = new Set<string>();
  const spent = new Set<string>();
  for (const { detail } of stepsIn('mine', trace)) {
    const { id, parent, payments } = detail.block;
    if (paid.has(parent) || payments.some((one) => one.payer === payer && one.payee === SHOP)) paid.add(id);
    if (spent.has(parent) || payments.some((one) => one.payer === payer)) spent.add(id);
  }
  const longest = { with: 0, without: 0 };
  return stepsIn('follow', trace).some(({ at, detail }) => {
    const side = paid.has(detail.block) ? 'with' : 'without';
    longest[side] = Math.max(longest[side], detail.height);
    return at >= since && longest.without > longest.with && (longest.with > 0 || spent.has(detail.block));
  });
}

export function measures(world: World, run: RunSoFar): readonly Measure[] {
  const [first] = runningNodes(world);
  if (first === undefined) return [];
  const undone = stepsIn('deliver', run.trace).filter(({ at, detail }) => isUndone(detail.payer, at, run)).length;
  return [
    {
      name: 'The number of accepted payments that a longer chain left out',
      text: String(undone),
      cost: { value: undone, kind: 'harm' },
    },
    { name: 'The length of the chain', text: count(first.best.tip.height, 'block') },
    { name: 'The number of blocks outside the chain', text: String(staleBlocks(first, run).length) },
  ];
}

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const mining = stateIn(miner, world, who);
  const selling = stateIn(shop, world, who);
  const node = mining ?? selling;
  if (node === undefined) return undefined;
  const { best, payments, peers, options } = node;
  const ahead = runningNodes(world).find(
    ({ best: { tip } }) => tip.height >= best.tip.height && !node.chains.get(tip.id),
  );
  if (ahead !== undefined) return { text: `${who} lacks block ${ahead.best.tip.id}.`, needs: [ahead.id] };
  if (mining?.secret) return { text: raceText(who, leadOf(mining)) };
  const rival = runningNodes(world).find(
    ({ best: { tip } }) => tip.height === best.tip.height && tip.id !== best.tip.id,
  );
  if (rival !== undefined)
    return { text: `${who} stays on ${best.tip.id}, since the branch of ${rival.best.tip.id} is only as long.` };
  if (mining !== undefined)
    return options.mining === 'manual' || mining.share === 0
      ? { text: `${who} finds a block only when you say so.` }
      : { text: `${who} searches for a block to follow ${best.tip.id}.` };
  const payer = payments.find((one) => !selling?.served.includes(one.payer))?.payer;
  if (payer === undefined) return { text: `${who} knows of no open payment.`, needs: peers };
  if (spendOf(best, payer) && !hasPaid(best, payer))
    return { text: `${payer} took the coin back before ${who} delivered.` };
  const has = confirmationsOf(best, { payer, payee: SHOP });
  return { text: `${payer}’s payment has ${has} of ${count(options.confirmations, 'confirmation')}.`, needs: peers };
}
