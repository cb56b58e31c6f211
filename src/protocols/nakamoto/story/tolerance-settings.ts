/** Why confirmations, mining power, the block interval and the delay have their effect. */
import { lengthText, timeText } from '../../../core/base/words.ts';
import { type FinishedRun, type SettingChange, statesIn } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { miner } from '../algorithm/miner.ts';

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const { name, now } = change;
  if (name === 'confirmations') return ofConfirmations(change, run, before);
  if (name === 'network.delay') return ofDelay(run, before);
  if (name !== 'shares' && name !== 'blockInterval') return undefined;
  if (run.scenario.options.mining === 'manual')
    return 'In this run the scenario says who finds a block and when, so mining power and luck play no part.';
  const blocks = stepsIn('mine', run.trace);
  const former = stepsIn('mine', before.trace);
  if (typeof now === 'number' && name === 'blockInterval')
    return blocks.length === former.length
      ? undefined
      : `At full power, the miners find a block every ${lengthText(now)} on average. In this run they find ${blocks.length} instead of ${former.length}.`;
  const [first] = statesIn(miner, run.world);
  if (first === undefined || blocks.length < 2 || former.length === 0) return undefined;
  const found = (steps: typeof blocks) => steps.filter(({ process }) => process === first.id).length;
  return `A miner’s chance of each block is its share of the power. ${first.id} finds ${found(blocks)} of ${blocks.length} blocks, instead of ${found(former)} of ${former.length}.`;
}

function ofConfirmations(
  { now, before: old }: SettingChange,
  run: FinishedRun,
  before: FinishedRun,
): string | undefined {
  if (typeof now !== 'number' || typeof old !== 'number') return undefined;
  if (run.trace.steps('pay').length === 0)
    return 'Nobody pays the shop in this run, so it has no confirmations to count.';
  const [sale] = stepsIn('deliver', run.trace);
  const [former] = stepsIn('deliver', before.trace);
  if (sale === undefined)
    return now > 0
      ? `The shop delivers only when a payment is at depth ${now} in its chain, and no payment gets that deep.`
      : undefined;
  if (sale.detail.confirmations === 0)
    return 'The shop now delivers as soon as it hears of the payment, before any block confirms it.';
  return former && Math.sign(sale.at - former.at) === Math.sign(now - old)
    ? `The shop waits until the payment is at depth ${now} in its chain, so it delivers at ${timeText(sale.at)} instead of ${timeText(former.at)}.`
    : undefined;
}

/** The number of blocks found at a height that already had one. */
function rivalsIn({ trace }: FinishedRun): number {
  const heights = stepsIn('mine', trace).map(({ detail }) => detail.block.height);
  return heights.length - new Set(heights).size;
}

function ofDelay(run: FinishedRun, before: FinishedRun): string | undefined {
  const blocks = stepsIn('mine', run.trace);
  if (blocks.length < 2 || run.scenario.flaws.length > 0 || blocks.some(({ detail }) => detail.how !== 'honest'))
    return undefined;
  const rivals = rivalsIn(run);
  const former = rivalsIn(before);
  if (rivals === 0) return 'Each miner hears of the latest block before it finds its own, so the chain never forks.';
  const change = run.scenario.network.delay[1] - before.scenario.network.delay[1];
  return rivals !== former && Math.sign(rivals - former) === Math.sign(change)
    ? `A miner that has not yet heard of a new block can find a rival to it. Such blocks go from ${former} to ${rivals}.`
    : undefined;
}
