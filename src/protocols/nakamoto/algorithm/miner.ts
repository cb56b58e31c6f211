/** A miner. It is honest (Nakamoto 2008, §5) until the user makes it attack (§11). */
import { chart, draw, type Effect, ln, type Reaction, startTimer } from '../../toolkit.ts';
import { initialOf, isMiner, SHOP } from './cast.ts';
import { type Block, blocksAfter, type Chain, confirmationsOf, extended, type Payment, spendOf } from './chain.ts';
import { type BlocksEvent, type NodeEvent, type Of, send, step } from './messages.ts';
import {
  createNode,
  follow,
  maySpend,
  type Node,
  pendingPayments,
  receiveBlocks,
  rule,
  sendChain,
  withBlock,
  withPayment,
} from './node.ts';
import { type NodeInput, parseShares } from './options.ts';

export interface Miner extends Node, Pick<NodeInput, 'seed'> {
  /** Percent of all mining power. */
  readonly share: number;
  readonly draws: number;
  /** Its monotonic clock at its latest start, µs. */
  readonly startedAt: number;
  /** The incarnation that began with this disk. It keeps block ids unique after a wipe. */
  readonly disk: number;
  readonly invalidBlocks: number;
}

function create(input: NodeInput): Miner {
  const { id, processes, options, seed, incarnation } = input;
  const shares = parseShares(options.shares, processes);
  const share = shares.ok ? (shares.value[processes.filter(isMiner).indexOf(id)] ?? 0) : 0;
  return {
    ...createNode(input),
    seed,
    startedAt: input.reading.monotonic,
    share,
    draws: 0,
    disk: incarnation,
    invalidBlocks: 0,
  };
}

/**
 * Step 3. Each hash is an independent try, so the wait is exponential, and a new tip need not restart it. A restart
 * skips the draws whose time has passed, so that a crash costs blocks and does not change the miner's later luck.
 */
function search(state: Miner): Reaction<Miner> {
  const { id, seed, share, options } = state;
  if (options.mining === 'manual' || share === 0) return [state, []];
  let { draws } = state;
  let wait = draws === 0 ? -state.startedAt : 0;
  do {
    const luck = -ln(1 - draw(seed, `${id}/proof/0/${draws}`));
    wait += 1 + Math.floor((luck * options.blockInterval * 100) / share);
    draws += 1;
  } while (wait <= 0);
  return [{ ...state, draws }, [startTimer('proofOfWork', wait)]];
}

/** `B3` is Bob's block at height 3. Only a changed rule lets a miner find a second one there, `B3'`. */
function blockOn({ tip }: Chain, { id: miner, disk, chains }: Miner, payments: readonly Payment[], suffix = ''): Block {
  const height = tip.height + 1;
  let id = `${initialOf(miner)}${height}${suffix}${disk === 0 ? '' : `.${disk}`}`;
  while (chains.get(id) !== undefined) id += "'";
  return { id, parent: tip.id, height, payments };
}

function publish({ peers }: Miner, blocks: readonly Block[]): readonly Effect[] {
  return peers.map((to) => send(to, 'Publish', { blocks }));
}

function extendAndPublish(state: Miner, block: Block, how: 'honest' | 'invalid'): Reaction<Miner> {
  const chain = extended(state.best, block);
  const [next, effects] = follow(withBlock(state, chain), chain);
  return [next, [step('mine', { block, how, lead: 1 }), ...effects, ...publish(state, [block])]];
}

/** Steps 2, 4 and 6. */
function mine(state: Miner): Reaction<Miner> {
  return extendAndPublish(state, blockOn(state.best, state, pendingPayments(state)), 'honest');
}

/** Step 1. */
function pay(state: Miner): Reaction<Miner> {
  const payment = { payer: state.id, payee: SHOP };
  const sends = state.peers.map((to) => send(to, 'Payment', payment));
  return [withPayment(state, payment), [step('pay', { isAttack: state.secret !== null }), ...sends]];
}

/** §11: the secret chain pays the same coin back to the attacker. */
function mineSecretly(state: Miner): Reaction<Miner> {
  const { id, best } = state;
  const parent = state.secret ?? best;
  const block = blockOn(parent, state, spendOf(parent, id) ? [] : [{ payer: id, payee: id }]);
  const secret = extended(parent, block);
  return [
    { ...withBlock(state, secret), secret },
    [step('mine', { block, how: 'secret', lead: block.height - best.tip.height })],
  ];
}

export function leadOf({ secret, best }: Miner): number {
  return (secret ?? best).tip.height - best.tip.height;
}

export const publishes = rule('publishes', {
  says: 'It publishes its secret chain once that is longer and the shop can deliver.',
  source: 'Nakamoto 2008, §11',
  facts: ['secret', 'myHeight', 'confirmations', 'wanted'],
  is: 'secret > myHeight and confirmations >= wanted',
});

export const givesUp = rule('gives-up', {
  says: 'It gives up when it is too far behind.',
  source: 'Lightcone',
  facts: ['secret', 'myHeight', 'limit'],
  is: 'myHeight - secret >= limit',
});

function reveal(state: Miner): Reaction<Miner> {
  const chain = state.secret ?? state.best;
  const { id, height } = chain.tip;
  const firstHeight = spendOf(chain, state.id)?.height ?? height;
  const blocks = blocksAfter(state.chains, id, (block) => block.height < firstHeight);
  const [next, effects] = follow<Miner>({ ...state, secret: null }, chain);
  return [next, [step('reveal', { block: id, height, lead: leadOf(state) }), ...effects, ...publish(state, blocks)]];
}

/** A cruder fraud: a block that spends the coin a second time in the same chain. */
function spendAgain(state: Miner): Reaction<Miner> {
  const { id, best } = state;
  if (spendOf(best, id) === undefined) return decline(state, 'has no payment in the chain yet, and so none to repeat');
  const payments = [{ payer: id, payee: state.peers.find(isMiner) ?? id }];
  if (maySpend(state, best, id)) return extendAndPublish(state, blockOn(best, state, payments), 'invalid');
  // The miner does not build on a block that all will reject, so it may reach this height again.
  const invalidBlocks = state.invalidBlocks + 1;
  const block = blockOn(best, state, payments, invalidBlocks === 1 ? 'x' : `x${invalidBlocks}`);
  return [{ ...state, invalidBlocks }, [step('mine', { block, how: 'invalid', lead: 1 }), ...publish(state, [block])]];
}

function decline(state: Miner, reason: string): Reaction<Miner> {
  return [state, [step('decline', { reason })]];
}

export const miner = chart<Miner, NodeEvent>(create)({
  id: 'miner',
  guards: {
    canWin: (state) =>
      publishes(state, { confirmations: confirmationsOf(state.best, { payer: state.id, payee: SHOP }) }),
    hasCoin: (state) => !state.payments.some(({ payer }) => payer === state.id),
    hasSecret: (state) => state.secret !== null,
    isFarBehind: (state) => givesUp(state),
  },
  actions: {
    search,
    mine,
    pay,
    mineSecretly,
    reveal,
    spendAgain,
    loadChain: (state) => follow(state, state.best),
    attack: (state) => pay({ ...state, secret: state.best }),
    abandon: (state) => [{ ...state, secret: null }, [step('abandon', { behind: -leadOf(state) })]],
    decline: (state) => decline(state, 'has only one coin, and has already paid with it'),
    notePayment: (state, { payload }: Of<'Payment'>) => [withPayment(state, payload), []],
    receiveBlocks: (state, event: BlocksEvent) => receiveBlocks(state, event),
    sendChain: (state, event: Of<'GetChain'>) => sendChain(state, event),
  },
  entry: ['loadChain', 'search'],
  initial: 'honest',
  on: {
    Payment: { actions: 'notePayment' },
    Publish: { actions: 'receiveBlocks' },
    Relay: { actions: 'receiveBlocks' },
    Chain: { actions: 'receiveBlocks' },
    GetChain: { actions: 'sendChain' },
    pay: [{ guard: 'hasCoin', actions: 'pay' }, { actions: 'decline' }],
    attack: [{ guard: 'hasCoin', actions: 'attack' }, { actions: 'decline' }],
  },
  states: {
    honest: {
      always: { guard: 'hasSecret', target: 'attacking' },
      on: {
        proofOfWork: { actions: ['mine', 'search'] },
        mine: { actions: 'mine' },
        spendAgain: { actions: 'spendAgain' },
      },
    },
    attacking: {
      always: [
        { guard: 'canWin', target: 'honest', actions: 'reveal' },
        { guard: 'isFarBehind', target: 'honest', actions: 'abandon' },
      ],
      on: {
        proofOfWork: { actions: ['mineSecretly', 'search'] },
        mine: { actions: 'mineSecretly' },
        spendAgain: { actions: 'decline' },
      },
    },
  },
});
