/** What the system is for: one growing chain, and payments that the shop can rely on. */
import { say } from '#say';
import { outageJobs } from '../../common/outages.ts';
import type { Job, Measure, ProcessId, RunSoFar, TrueTime, Wait, Work, World } from '../../toolkit.ts';
import { count, countMeasure, harmMeasure, inReach, stateIn, statesIn } from '../../toolkit.ts';
import { SHOP } from '../algorithm/cast.ts';
import { confirmationsOf, spendOf } from '../algorithm/chain.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { leadOf, type Miner, miner, publishes } from '../algorithm/miner.ts';
import { type Node, switches } from '../algorithm/node.ts';
import { delivers, hasPaid, shop } from '../algorithm/shop.ts';
import { raceText, runningNodes } from './outcome.ts';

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
          ? say`${SHOP} has ${done === 1 ? '' : 'not '}delivered the bike.`
          : say`${SHOP} has delivered ${done} of ${planned} bikes.`,
    },
    {
      id: 'agreement',
      isOngoing: true,
      jobs: disagreements,
      wait: 'The longest disagreement about the chain',
      tell: ({ waiting }) =>
        nodes.length === 0
          ? 'No node is running.'
          : say`The running nodes follow ${waiting > 0 ? 'different chains' : 'one chain'}.`,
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
      reason: isKnown ? undefined : say`No honest miner has ${process}’s payment.`,
    };
  });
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
  const { height } = first.best.tip;
  const undone = stepsIn('deliver', run.trace).filter(({ at, detail }) => isUndone(detail.payer, at, run)).length;
  const dropped = run.trace
    .steps('undo')
    .filter((id) => (lastStep('store', run.trace.prefix(id))?.detail.lead ?? 1) <= 0);
  return [
    harmMeasure('undone-payments', 'The number of accepted payments that a longer chain left out', undone),
    harmMeasure('dropped-payments', 'The number of payments undone without a longer chain', dropped.length),
    { ...countMeasure('chain-length', 'The length of the chain', height), text: count(height, 'block') },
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
  if (ahead !== undefined) return { text: say`${who} lacks block ${ahead.best.tip.id}.`, needs: [ahead.id] };
  if (mining?.secret)
    return { text: raceText(who, leadOf(mining)), plain: say`${who} mines in secret.`, assumes: [publishes] };
  const rival = runningNodes(world).find(
    ({ best: { tip } }) => tip.height === best.tip.height && tip.id !== best.tip.id,
  );
  if (rival !== undefined)
    return {
      text: say`${who} stays on ${best.tip.id}, since the branch of ${rival.best.tip.id} is only as long.`,
      plain: say`${who} is on ${best.tip.id}, and ${rival.id} on ${rival.best.tip.id}.`,
      assumes: [switches],
    };
  if (mining !== undefined)
    return options.mining === 'manual' || mining.share === 0
      ? { text: say`${who} finds a block only when you say so.` }
      : { text: say`${who} searches for a block to follow ${best.tip.id}.` };
  const payer = payments.find((one) => !selling?.served.includes(one.payer))?.payer;
  if (payer === undefined) return { text: say`${who} knows of no open payment.`, needs: peers };
  if (spendOf(best, payer) && !hasPaid(best, payer))
    return { text: say`${payer} took the coin back before ${who} delivered.` };
  const has = confirmationsOf(best, { payer, payee: SHOP });
  return {
    text: say`${payer}’s payment has ${has} of ${count(options.confirmations, 'confirmation')}.`,
    plain: say`${payer}’s payment has ${count(has, 'confirmation')}.`,
    assumes: [delivers],
    needs: peers,
  };
}
