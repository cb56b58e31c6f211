/** The sentences above the figure. */
import { unreachable } from '../../../core/base/assert.ts';
import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  type Fault,
  type ProcessId,
  type Scenario,
  type StepsOf,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type TrueTime,
  type World,
} from '../../../core/sim/define.ts';
import { triggerOf } from '../../common/past-events.ts';
import { isMiner, SHOP } from '../algorithm/cast.ts';
import {
  type Blocks,
  type Mined,
  type Stored,
  stepOf,
  type steps,
  stepsIn,
  type Undone,
} from '../algorithm/messages.ts';
import { miner } from '../algorithm/miner.ts';

const ARRIVAL = { chain: 1, effects: false };
/** How many of the latest blocks are searched for a rival of a new one. */
const RIVALS = 12;

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'fault')
    return event.phase === 'begin' ? ofDrift(scenario.faults[event.fault], scenario) : undefined;
  const found = stepOf(event);
  if (found === undefined) return undefined;
  const { process: who, name, detail } = found;
  switch (name) {
    case 'follow':
      return undefined;
    case 'mine':
      return withSimultaneous(
        detail.how === 'secret' ? ofSecretBlock(who, detail) : ofBlock(who, detail, past),
        who,
        event.at,
        past,
      );
    case 'store':
      return ofStored(who, detail, triggerOf(past, event.id), past);
    case 'undo':
      return ofUndone(who, detail, scenario, past);
    case 'fetch':
      return {
        text: `${who} gets block ${detail.block}, but lacks ${detail.parent}, the block before it. ${who} asks for the missing part of that chain.`,
        title: `${who} lacks a block`,
        focus: { chain: 1 },
      };
    case 'reject':
      return {
        text: `${who} rejects block ${detail.block}: ${detail.payer}’s coin is already spent in ${detail.spentIn}.`,
        title: `${who} rejects ${detail.block}`,
        weight: 'key',
        focus: ARRIVAL,
      };
    default:
      return ofPayment(found, world, scenario, past);
  }
}

function ofDrift(fault: Fault | undefined, { options }: Scenario): Telling | undefined {
  if (fault?.kind !== 'drift' || fault.ppm === 0 || !isMiner(fault.process) || options.mining === 'manual')
    return undefined;
  const { process, ppm } = fault;
  const consequence = `In this model, a ${ppm > 0 ? 'fast clock means more' : 'slow clock means less'} mining power.`;
  return {
    text: `The clock of ${process} runs ${Math.abs(ppm) / 10_000} % ${ppm > 0 ? 'fast' : 'slow'}. ${consequence}`,
    title: 'A clock drifts',
    consequence,
  };
}

/** Only one event of an instant is told, so its sentence names the blocks that others have just found. */
function withSimultaneous(telling: Telling, who: ProcessId, at: TrueTime, past: Trace): Telling {
  const others = stepsIn('mine', past, { latest: RIVALS }).filter((one) => one.at === at && one.process !== who);
  if (others.length === 0) return telling;
  return {
    ...telling,
    text: `${listOf(others.map(({ process, detail }) => `${process} finds ${detail.block.id}`))}. ${telling.text}`,
    covers: (fault) =>
      fault.kind === 'trigger' && fault.timer === 'mine' && others.some(({ process }) => process === fault.process),
  };
}

type PaymentStep = StepsOf<Omit<typeof steps, 'follow' | 'mine' | 'store' | 'undo' | 'fetch' | 'reject'>>;

function ofPayment(
  { process: who, name, detail }: PaymentStep,
  world: () => World,
  { options }: Scenario,
  past: Trace,
): Telling {
  switch (name) {
    case 'pay':
      return {
        text: `${who} pays ${SHOP} a coin for a bike${detail.isAttack ? ', and starts to mine a secret chain without that payment' : '. The payment counts only once it is in a block'}.`,
        title: `${who} pays`,
        weight: 'key',
      };
    case 'decline':
      return { text: `${who} ${detail.reason}.`, title: `${who} cannot pay` };
    case 'reveal':
      return {
        text: `With ${detail.block}, ${who}’s secret chain is ${count(detail.lead, 'block')} ahead, and ${options.confirmations === 0 ? `${SHOP} waits for no confirmation` : `the payment has the confirmations that ${SHOP} asks for`}. So ${who} publishes the chain.`,
        title: `${who} publishes the chain`,
        weight: 'key',
        focus: { chain: 0 },
      };
    case 'abandon':
      return {
        text: `${who} is ${count(detail.behind, 'block')} behind the public chain, and gives up the attack.`,
        title: `${who} gives up`,
        weight: 'key',
        focus: ARRIVAL,
      };
    case 'deliver': {
      const { payer, block, confirmations } = detail;
      const settled = count(confirmations, 'confirmation');
      const blocks =
        confirmations === 1 ? `block ${block}` : `${block} and ${count(confirmations - 1, 'block')} after it`;
      return {
        text: joined([
          block === null
            ? `${who} sees ${payer}’s payment, and hands over the bike with ${settled}: it waits for no block.`
            : `${payer}’s payment has ${settled} (${blocks}), so ${who} hands over the bike.`,
          secretLag(payer, world(), past),
        ]),
        title: `${who} delivers to ${payer}`,
        weight: 'key',
        phrases: { settled },
        focus: ARRIVAL,
      };
    }
    case 'regain':
      return {
        text: `${detail.payer}’s payment is in ${who}’s chain again, so the bike is paid for.`,
        title: 'The payment is back',
        weight: 'key',
        focus: ARRIVAL,
      };
    default:
      return unreachable(name);
  }
}

/** Says how far the payer's secret chain lies behind the shop's chain. */
function secretLag(payer: ProcessId, world: World, past: Trace): string | undefined {
  const secret = stateIn(miner, world, payer)?.secret;
  const [followed] = stepsIn('follow', past, { process: SHOP, latest: 1 });
  const behind = secret && followed ? followed.detail.height - secret.tip.height : 0;
  return behind > 0 ? `${payer}’s secret chain is ${count(behind, 'block')} behind.` : undefined;
}

function isCutOffFromShop(process: ProcessId, at: TrueTime, { faults }: Scenario): boolean {
  return faults.some(
    (fault) =>
      fault.kind === 'partition' &&
      fault.at <= at &&
      at < (fault.until ?? Infinity) &&
      fault.groups.filter((group) => group.includes(SHOP) || group.includes(process)).length === 2,
  );
}

function ofUndone(who: ProcessId, { payer, isSpent }: Undone, scenario: Scenario, past: Trace): Telling {
  const tip = stepsIn('follow', past, { process: who, latest: 1 })[0]?.detail.block;
  const found = stepsIn('mine', past).findLast(({ detail }) => detail.block.id === tip);
  const sale = stepsIn('deliver', past).findLast(({ detail }) => detail.payer === payer);
  const wasSecret = found?.detail.how === 'secret';
  const wasCutOff = !wasSecret && found && sale && isCutOffFromShop(found.process, sale.at, scenario);
  const fault = 'The payment is undone';
  return {
    text: joined([
      `${who} sold ${payer} a bike${wasCutOff ? ` while cut off from ${found.process}` : ''}.`,
      `Now it switches to a longer chain${wasSecret ? ` that ${found.process} mined in secret` : ''}.`,
      isSpent ? `${fault}: ${payer} has both the bike and the coin.` : `${fault}, and must be mined again.`,
    ]),
    title: 'The payment is undone',
    weight: 'harm',
    phrases: { fault, settled: 'longer chain' },
    focus: ARRIVAL,
  };
}

function ofBlock(who: ProcessId, { block, how }: Mined, past: Trace): Telling {
  const finds = `${who} finds block ${block.id}`;
  const title = `${who} finds ${block.id}`;
  if (how === 'invalid')
    return {
      text: `${finds} and cheats: it spends ${who}’s coin a second time.`,
      title: `${who} cheats`,
      weight: 'key',
    };
  const payers = block.payments.filter(({ payee }) => payee === SHOP).map(({ payer }) => payer);
  const holds =
    payers.length > 0 &&
    `It holds ${payers.length > 1 ? `the payments of ${listOf(payers)}` : `${payers[0]}’s payment`}.`;
  const rival = stepsIn('mine', past, { latest: RIVALS }).find(
    ({ detail }) => detail.how === 'honest' && detail.block.parent === block.parent && detail.block.id !== block.id,
  )?.detail.block;
  const suffix = block.id.includes('.') && 'The suffix marks a block found after a disk wipe.';
  if (rival === undefined)
    return {
      text: joined([
        `${finds}, adds it after ${block.parent} and broadcasts it.`,
        holds || suffix || givenUp(who, past),
      ]),
      title,
    };
  return {
    text: joined([
      `${finds} without knowing of ${rival.id}.`,
      holds,
      `Both follow ${block.parent}, so the chain forks.`,
    ]),
    title: `Fork at height ${block.height}`,
    focus: {
      effects: false,
      also: [{ type: 'Publish', to: who, where: ({ blocks }: Blocks) => blocks[0]?.id === rival.id }],
    },
    weight: 'key',
  };
}

function givenUp(who: ProcessId, past: Trace): string | undefined {
  const latest = (name: 'abandon' | 'pay') => stepsIn(name, past, { process: who, latest: 1 })[0]?.id ?? -1;
  return latest('abandon') > latest('pay') ? `${who} has given up the attack.` : undefined;
}

function leadText(lead: number): string {
  return lead === 0 ? 'level with' : `${count(Math.abs(lead), 'block')} ${lead > 0 ? 'ahead of' : 'behind'}`;
}

function ofSecretBlock(who: ProcessId, { block, lead }: Mined): Telling {
  const race =
    lead > 0
      ? `${who} is ahead, but publishes only after seeing the payment confirmed, to get the bike.`
      : `It is ${leadText(lead)} the public chain that ${who} knows.`;
  const more = block.payments.length > 0 ? `It pays the same coin back to ${who}.` : race;
  const text = `${who} finds block ${block.id} in secret. ${more}`;
  return lead > 0 && block.payments.length === 0
    ? { text, title: `${who} is ahead`, weight: 'key' }
    : { text, title: `${who} hides ${block.id}` };
}

/** A payment to the shop on the branch that it leaves. */
function tellLeftPayment(old: string, tip: string, past: Trace): string | undefined {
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
  return `${payer}’s payment in ${left} no longer counts${now.has(payer) ? `, but counts again from ${now.get(payer)}` : ''}.`;
}

function ofStored(
  who: ProcessId,
  { block, old, lead, choice, secretLead }: Stored,
  cause: TraceEvent | undefined,
  past: Trace,
): Telling {
  const arrival = cause?.kind === 'receive' ? cause : undefined;
  const gets = `${who} gets block ${block}`;
  const focus = ARRIVAL;
  if (secretLead !== undefined)
    return {
      text: `${gets}. ${who}’s secret chain is ${leadText(secretLead)} the public chain that ${who} knows.`,
      title: `${who} is ${secretLead === 0 ? 'level' : secretLead > 0 ? 'ahead' : `${count(-secretLead, 'block')} behind`}`,
      weight: secretLead === -1 ? 'detail' : 'turn',
      focus,
    };
  const payment = choice === 'switch' && who === SHOP ? tellLeftPayment(old, block, past) : undefined;
  if (choice === 'switch')
    return {
      text: `Block ${block} is on a longer branch, so ${who} leaves ${old} and switches to ${block}. ${payment ?? 'The longest chain wins.'}`,
      title: `${who} switches to ${block}`,
      weight: 'key',
      phrases: { now: `Block ${block}`, ...(payment ? {} : { settled: 'The longest chain wins' }) },
      focus,
    };
  if (choice === 'stay') {
    const why =
      lead === 0
        ? `Both branches are equally long, so ${who} stays on ${old}, which came first.`
        : `Its branch is ${lead < 0 ? 'shorter, so' : 'longer, but'} ${who} stays on ${old}.`;
    return { text: `${gets}. ${why}`, title: lead === 0 ? 'Two equal branches' : `${who} stays on ${old}`, focus };
  }
  if (lead > 1)
    return {
      text: `${who} gets ${lead} missing blocks, and catches up to ${block}.`,
      title: `${who} catches up`,
      focus,
    };
  if (arrival?.type === 'Relay')
    return {
      text: `${gets} from ${arrival.from}, who passes it on, and adds it after ${old}.`,
      title: `${arrival.from} relays a block`,
      focus,
    };
  return { text: `${gets} and adds it after ${old}.`, title: `${who} accepts ${block}`, weight: 'detail', focus };
}
