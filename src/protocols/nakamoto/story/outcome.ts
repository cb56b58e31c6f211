/** How a run ends: whether the shop is paid, and all follow one chain. */
import { say, type Words } from '#say';
import type { EndedRun, OutcomeTelling, ProcessId, Risk, RunSoFar, World } from '../../toolkit.ts';
import { count, joined, listOf, statesIn } from '../../toolkit.ts';
import { SHOP } from '../algorithm/cast.ts';
import { blocksAfter, spendOf } from '../algorithm/chain.ts';
import { lastStep, stepsIn } from '../algorithm/messages.ts';
import { leadOf, miner, publishes } from '../algorithm/miner.ts';
import { isUnspent, type Node, switches } from '../algorithm/node.ts';
import { delivers, hasPaid, nodeOf } from '../algorithm/shop.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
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
    const risk = riskIn(world, run, [unpaid]);
    const lesson = risk?.text ?? say`A confirmed payment is never quite final.`;
    const loss = spendOf(best, unpaid) ? say`gives the coin back to ${unpaid}` : 'lacks the payment';
    const isSound = run.verdicts.every(({ holds }) => holds !== false);
    const plain = say`${SHOP} gave ${unpaid} a bike, but the chain that ends in ${best.tip.id} ${loss}.`;
    return {
      result: 'allowed',
      text: isSound ? say`${plain} ${lesson}` : plain,
      plain,
      risk,
      assumes: [isUnspent, switches, delivers],
    };
  }
  const twice = buyers.find((payer, index) => buyers.indexOf(payer) < index);
  if (twice !== undefined)
    return {
      result: 'allowed',
      text: say`${SHOP} lost its record of the sale, and gave ${twice} another bike for the same coin.`,
    };
  const attacker = statesIn(miner, world).find(({ secret }) => secret !== null);
  if (attacker !== undefined)
    return {
      result: 'open',
      text: say`The attack is not decided. ${raceText(attacker.id, leadOf(attacker))}`,
      plain: say`${attacker.id} still mines in secret.`,
      assumes: [publishes],
      safe: buyers.includes(attacker.id) ? say`${attacker.id} has the bike; the attack is undecided.` : undefined,
    };
  if (pending[0])
    return {
      result: 'open',
      text: say`${pending[0].payer} has the bike, but the longest chain lacks the payment so far.`,
    };
  if (best.tip.height === 0) return { result: 'open', text: 'No running node has a block yet.' };
  const loser = lastStep('abandon', run.trace, ({ process }) => buyers.includes(process))?.process;
  const safe = loser && say`${loser} got the bike, but paid for it.`;
  const other = nodes.find((node) => node.best.tip.id !== best.tip.id);
  if (other !== undefined)
    return {
      result: 'open',
      text: say`The nodes do not agree yet: ${first.id} is on ${best.tip.id}, and ${other.id} on ${other.best.tip.id}.`,
      safe,
    };
  const stale = staleBlocks(first, run);
  const all = nodes.length === run.scenario.processes.length ? 'All nodes' : 'All running nodes';
  const text = joined([
    say`${all} follow one chain of ${count(best.tip.height, 'block')}.`,
    buyers.length > 0 &&
      say`${loser ? say`${loser} has given up the attack, and ` : ''}${SHOP} is paid${stepsIn('undo', run.trace).length > 0 ? say`, after a payment was undone for a while` : ''}.`,
    stale.length > 0 &&
      say`${stale.length > 3 ? say`${stale.length} other blocks` : listOf(stale)} ${stale.length > 1 ? 'are' : 'is'} left behind.`,
  ]);
  return { result: 'fine', text, risk: riskIn(world, run, buyers) };
}

/** With a confirmation and an honest majority, the chance that a payment is undone is the algorithm's known limit. */
function riskIn(world: World, { trace }: RunSoFar, buyers: readonly ProcessId[]): Risk | undefined {
  const damage = 'payment-undone';
  if (stepsIn('deliver', trace).some(({ detail }) => detail.block === null && buyers.includes(detail.payer)))
    return {
      text: say`${SHOP} waited for no confirmation, so any block that spends the coin otherwise can undo the payment.`,
      damage,
    };
  const attackers = stepsIn('pay', trace).flatMap(({ process, detail }) => (detail.isAttack ? [process] : []));
  const strong = statesIn(miner, world).find(
    ({ id, share, options }) =>
      share >= 50 && options.mining === 'random' && attackers.includes(id) && buyers.includes(id),
  );
  if (strong === undefined) return undefined;
  const text = say`The attacker ${strong.id} has ${Math.round(strong.share)} % of the mining power, so no number of confirmations is safe.`;
  return { text, damage };
}

function staleBlocks({ chains, best }: Node, { trace }: RunSoFar): readonly string[] {
  const kept = new Set(blocksAfter(chains, best.tip.id, () => false).map(({ id }) => id));
  return stepsIn('mine', trace)
    .map(({ detail }) => detail.block.id)
    .filter((id) => !kept.has(id));
}

export function raceText(attacker: ProcessId, lead: number): Words {
  return lead > 0
    ? say`${attacker}’s secret chain is ahead, and ${attacker} waits to see the payment confirmed.`
    : say`${attacker}’s secret chain needs ${count(1 - lead, 'more block')} to be longer than the public one that ${attacker} knows.`;
}

/** The nodes that are up, the one with the longest chain first. */
export function runningNodes({ processes }: World): readonly Node[] {
  return processes
    .flatMap(({ status, snapshot }) => (status === 'up' && nodeOf(snapshot)) || [])
    .sort((a, b) => b.best.tip.height - a.best.tip.height);
}
