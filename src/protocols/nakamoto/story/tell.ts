/** The sentences above the figure. */
import { say, type Words } from '#say';
import type {
  AtEvent,
  AtStep,
  Occasion,
  ProcessId,
  Scenario,
  StepsOf,
  Telling,
  Trace,
  TrueTime,
} from '../../toolkit.ts';
import { count, isInForce, joined, listOf, narration, stateIn } from '../../toolkit.ts';
import { isMiner, SHOP } from '../algorithm/cast.ts';
import {
  type Blocks,
  lastStep,
  type Mined,
  type messages,
  type Stored,
  type steps,
  stepsIn,
  type Undone,
} from '../algorithm/messages.ts';
import { givesUp, miner, publishes } from '../algorithm/miner.ts';
import { isUnspent, switches } from '../algorithm/node.ts';
import { delivers, shop } from '../algorithm/shop.ts';

const ARRIVAL = { chain: 1, effects: false };
const KEY = { weight: 'key', focus: ARRIVAL } as const;
/** The blocks that are searched for a rival of a new one. */
const RECENT = { latest: 12 };

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    mine: (at) => withSimultaneous(at.detail.how === 'secret' ? ofSecretBlock(at) : ofBlock(at), at),
    store: ofStored,
    fetch: ({ who, detail }) => ({
      text: say`${who} gets block ${detail.block}, but lacks ${detail.parent}, the block before it. ${who} asks for the missing part of that chain.`,
      title: `${who} lacks a block`,
      focus: { chain: 1 },
    }),
    reject: ({ who, detail }) => ({
      ...KEY,
      text: say`${who} rejects block ${detail.block}: ${detail.payer}’s coin is already spent in ${detail.spentIn}.`,
      title: `${who} rejects ${detail.block}`,
      why: say`${detail.payer}’s coin is already spent in ${detail.spentIn}.`,
      rule: isUnspent,
    }),
    pay: ({ who, detail }) => ({
      text: say`${who} pays ${SHOP} a coin for a bike${detail.isAttack ? say`, and starts to mine a secret chain without that payment` : say`. The payment counts only once it is in a block`}.`,
      title: `${who} pays`,
      despite: [publishes, givesUp],
      weight: 'key',
    }),
    decline: ({ who, detail }) => ({
      text: say`${who} ${detail.reason}.`,
      title: `${who} cannot pay`,
      why: say`${who} ${detail.reason}.`,
    }),
    reveal: ({ who, detail }) => ({
      text: say`As far as ${who} knows, ${detail.block} puts the secret chain ${count(detail.lead, 'block')} ahead, and the payment has enough confirmations for ${SHOP}. So ${who} publishes the chain.`,
      plain: say`${who} stops mining in secret, and publishes the chain up to ${detail.block}.`,
      title: `${who} publishes the chain`,
      weight: 'key',
      rule: publishes,
      focus: { chain: 0 },
    }),
    abandon: ({ who, detail }) => ({
      ...KEY,
      text: say`${who} is ${count(detail.behind, 'block')} behind the public chain that ${who} knows, and gives up the attack.`,
      title: `${who} gives up`,
      why: say`The secret chain is ${count(detail.behind, 'block')} behind.`,
      rule: givesUp,
    }),
    deliver: ofDelivery,
    undo: ofUndone,
    regain: ({ who, detail }) => ({
      ...KEY,
      text: say`${detail.payer}’s payment is in ${who}’s chain again, so the bike is paid for.`,
      title: 'The payment is back',
      despite: [switches, delivers],
    }),
  },
  events: { fault: ofDrift },
});

function ofDrift({ event, scenario: { faults, options } }: AtEvent<'fault'>): Telling | undefined {
  const fault = faults[event.fault];
  if (event.phase !== 'begin' || options.mining === 'manual') return undefined;
  if (fault?.kind !== 'drift' || fault.ppm === 0 || !isMiner(fault.process)) return undefined;
  const { process, ppm } = fault;
  const consequence = say`In this model, a ${ppm > 0 ? say`fast clock means more` : say`slow clock means less`} mining power.`;
  const text = say`The clock of ${process} runs ${Math.abs(ppm) / 10_000} % ${ppm > 0 ? 'fast' : 'slow'}. ${consequence}`;
  return { text, title: 'A clock drifts', consequence };
}

/** Only one event of an instant is told, so its sentence names the blocks that others have just found. */
function withSimultaneous(telling: Telling, { who, event, past }: Occasion): Telling {
  const others = stepsIn('mine', past, RECENT).filter(({ at, process }) => at === event.at && process !== who);
  if (others.length === 0) return telling;
  const finds = listOf(others.map(({ process, detail }) => say`${process} finds ${detail.block.id}`));
  return {
    ...telling,
    text: say`${finds}. ${telling.text}`,
    plain: telling.plain && say`${finds}. ${telling.plain}`,
    covers: (fault) =>
      fault.kind === 'trigger' && fault.timer === 'mine' && others.some(({ process }) => process === fault.process),
  };
}

function ofDelivery({
  who,
  detail,
  world,
  decided,
}: AtStep<StepsOf<Pick<typeof steps, 'deliver'>>['detail']>): Telling {
  const { payer, block, confirmations } = detail;
  const settled = count(confirmations, 'confirmation');
  const blocks =
    confirmations === 1 ? say`block ${block}` : say`${block} and ${count(confirmations - 1, 'block')} after it`;
  const secret = stateIn(miner, world(), payer)?.secret;
  const behind = secret ? (stateIn(shop, world(), who)?.best.tip.height ?? 0) - secret.tip.height : 0;
  return {
    ...KEY,
    text: joined([
      block === null
        ? say`${who} sees ${payer}’s payment, and hands over the bike with <settled>${settled}</settled>: it waits for no block.`
        : say`${payer}’s payment has <settled>${settled}</settled> (${blocks}), so ${who} hands over the bike.`,
      behind > 0 && say`${payer}’s secret chain is ${count(behind, 'block')} behind.`,
    ]),
    title: `${who} delivers to ${payer}`,
    despite: [delivers, switches],
    // The shop's last decision may be about another payment.
    rule: decided(delivers)?.facts.confirmations === confirmations ? delivers : undefined,
  };
}

function isCutOffFromShop(process: ProcessId, at: TrueTime, { faults }: Scenario): boolean {
  const partitions = faults.filter((fault) => fault.kind === 'partition').filter((fault) => isInForce(fault, at));
  return partitions.some(
    ({ groups }) => groups.filter((ids) => ids.includes(SHOP) || ids.includes(process)).length === 2,
  );
}

function ofUndone({ who, detail: { payer, isSpent }, scenario, past }: AtStep<Undone>): Telling {
  const tip = lastStep('follow', past, ({ process }) => process === who)?.detail.block;
  const found = lastStep('mine', past, ({ detail }) => detail.block.id === tip);
  const sale = lastStep('deliver', past, ({ detail }) => detail.payer === payer);
  const wasSecret = found?.detail.how === 'secret';
  const wasCutOff = !wasSecret && found && sale && isCutOffFromShop(found.process, sale.at, scenario);
  const fault = say`The payment is undone`;
  return {
    text: joined([
      say`${who} sold ${payer} a bike${wasCutOff ? say` while cut off from ${found.process}` : ''}.`,
      say`Now it switches to a <settled>longer chain</settled>${wasSecret ? say` that ${found.process} mined in secret` : ''}.`,
      isSpent
        ? say`<fault>${fault}</fault>: ${payer} has both the bike and the coin.`
        : say`<fault>${fault}</fault>, and must be mined again.`,
    ]),
    plain: say`${who} sold ${payer} a bike, and now switches to ${tip}. ${fault}.`,
    title: fault,
    weight: 'harm',
    rule: switches,
    focus: ARRIVAL,
  };
}

function ofBlock({ who, detail: { block, how }, past }: AtStep<Mined>): Telling {
  const finds = say`${who} finds block ${block.id}`;
  if (how === 'invalid')
    return {
      text: say`${finds} and cheats: it spends ${who}’s coin a second time.`,
      title: `${who} cheats`,
      weight: 'key',
    };
  const payers = block.payments.filter(({ payee }) => payee === SHOP).map(({ payer }) => payer);
  const holds = payers.length > 0 && say`It holds the payment${payers.length > 1 ? 's' : ''} of ${listOf(payers)}.`;
  const rival = stepsIn('mine', past, RECENT).find(
    ({ detail }) => detail.how === 'honest' && detail.block.parent === block.parent && detail.block.id !== block.id,
  )?.detail.block;
  if (rival === undefined) {
    const suffix = block.id.includes('.') && 'The suffix marks a block found after a disk wipe.';
    const givenUp = lastStep('abandon', past, ({ process }) => process === who) && say`${who} has given up the attack.`;
    const text = joined([say`${finds}, adds it after ${block.parent} and broadcasts it.`, holds || suffix || givenUp]);
    return { text, title: `${who} finds ${block.id}` };
  }
  const where = ({ blocks }: Blocks) => blocks[0]?.id === rival.id;
  return {
    text: joined([
      say`${finds} without knowing of ${rival.id}.`,
      holds,
      say`Both follow ${block.parent}, so the chain forks.`,
    ]),
    plain: say`${finds}. Like ${rival.id}, it follows ${block.parent}, so the chain forks.`,
    assumes: [isUnspent, switches, publishes],
    title: `Fork at height ${block.height}`,
    weight: 'key',
    focus: { effects: false, also: [{ type: 'Publish', to: who, where }] },
  };
}

function tellRace(who: ProcessId, lead: number): Words {
  const place = lead === 0 ? 'level with' : `${count(Math.abs(lead), 'block')} ${lead > 0 ? 'ahead of' : 'behind'}`;
  return say`${who}’s secret chain is ${place} the public chain that ${who} knows.`;
}

function ofSecretBlock({ who, detail: { block, lead } }: AtStep<Mined>): Telling {
  const finds = say`${who} finds block ${block.id} in secret.`;
  const title = `${who} hides ${block.id}`;
  if (block.payments.length > 0)
    return { text: say`${finds} It pays the same coin back to ${who}.`, title, plain: finds };
  if (lead <= 0) return { text: say`${finds} ${tellRace(who, lead)}`, title, plain: finds };
  const text = say`${finds} ${who} knows no chain as long, but publishes only after seeing the payment confirmed, to get the bike.`;
  return { text, title: `${who} is ahead`, plain: finds, assumes: [publishes], weight: 'key', rule: publishes };
}

/** A payment to the shop on the branch that it leaves. */
function tellLeftPayment(old: string, tip: string, past: Trace): Words | undefined {
  const blocks = new Map(stepsIn('mine', past).map(({ detail }) => [detail.block.id, detail.block]));
  const paymentsUpTo = (id: string) => {
    const found = new Map<ProcessId, string>();
    for (let block = blocks.get(id); block !== undefined; block = blocks.get(block.parent))
      for (const { payer, payee } of block.payments) if (payee === SHOP) found.set(payer, block.id);
    return found;
  };
  const now = paymentsUpTo(tip);
  const [payer, left] = [...paymentsUpTo(old)].find(([one, block]) => now.get(one) !== block) ?? [];
  if (payer === undefined) return undefined;
  return say`${payer}’s payment in ${left} no longer counts${now.has(payer) ? say`, but counts again from ${now.get(payer)}` : ''}.`;
}

function ofStored({ who, detail: { block, old, lead, choice, secretLead }, past }: AtStep<Stored>): Telling {
  const gets = say`${who} gets block ${block}`;
  const focus = ARRIVAL;
  if (secretLead !== undefined)
    return {
      text: say`${gets}. ${tellRace(who, secretLead)}`,
      despite: [switches, publishes, givesUp],
      title: `${who} is ${secretLead === 0 ? 'level' : secretLead > 0 ? 'ahead' : `${count(-secretLead, 'block')} behind`}`,
      weight: secretLead === -1 ? 'detail' : 'turn',
      focus,
    };
  if (choice === 'switch') {
    const payment = who === SHOP ? tellLeftPayment(old, block, past) : undefined;
    return {
      ...KEY,
      text: say`<now>Block ${block}</now> is on a longer branch, so ${who} leaves ${old} and switches to ${block}. ${payment ?? say`<settled>The longest chain wins</settled>.`}`,
      plain: joined([say`${who} leaves ${old} and switches to ${block}.`, payment]),
      assumes: [switches],
      title: `${who} switches to ${block}`,
      rule: switches,
    };
  }
  if (choice === 'stay') {
    const why =
      lead === 0
        ? say`Both branches are equally long, so ${who} stays on ${old}, which came first.`
        : say`Its branch is ${lead < 0 ? 'shorter, so' : 'longer, but'} ${who} stays on ${old}.`;
    const title = lead === 0 ? 'Two equal branches' : `${who} stays on ${old}`;
    return { text: say`${gets}. ${why}`, plain: say`${gets}, and stays on ${old}.`, title, rule: switches, focus };
  }
  if (lead > 1)
    return {
      text: say`${who} gets ${lead} missing blocks, and catches up to ${block}.`,
      title: `${who} catches up`,
      focus,
    };
  return { text: say`${gets} and adds it after ${old}.`, title: `${who} accepts ${block}`, weight: 'detail', focus };
}
