/** What is owed: an answer to every request, a booking for every message that a broker has taken. */

import { bilingual } from '#language';
import type { Claim, EventId, Finding, LiveWorld, ProcessId, TraceEvent, TrueTime } from '../../toolkit.ts';
import {
  broken,
  connectedBothWays,
  PersistentMap,
  present,
  rangeOf,
  stateOf,
  upheld,
  whileTimely,
} from '../../toolkit.ts';
import { broker as brokerMachine } from '../algorithm/broker.ts';
import { brokerOf, serverOf } from '../algorithm/cast.ts';
import { messageOf } from '../algorithm/messages.ts';
import { server as serverMachine } from '../algorithm/server.ts';
import * as strings from '../strings.ts';
import { paymentOf } from './claims.ts';

interface Owed {
  readonly at: TrueTime;
  readonly event: EventId;
}

interface Debts {
  /** By payment; null: paid. */
  readonly owed: PersistentMap<Owed | null>;
  /** When something was last paid, or happened to a process or a link. */
  readonly stirred: TrueTime;
}

const START: Debts = { owed: PersistentMap.empty(), stirred: 0 };
const TROUBLE = ['crash', 'restart', 'pause', 'resume', 'fault'] as const;

/** In rounds of one timeout and the longest work: so long may a quiet system owe something. */
const ROUNDS = 10;

function after(debts: Debts, event: TraceEvent, opens: string, closes: readonly string[]): Debts {
  const sent = event.kind === 'send' && event.type === opens ? messageOf(event)?.payload : undefined;
  if (sent !== undefined && 'request' in sent) {
    const payment = `${event.process}/${sent.request}`;
    if (debts.owed.get(payment) !== undefined) return debts;
    return { ...debts, owed: debts.owed.set(payment, { at: event.at, event: event.id }) };
  }
  if (event.kind === 'crash')
    return forgive({ ...debts, stirred: event.at }, present(event.process, 'process of the event'));
  if (event.kind !== 'step') return { ...debts, stirred: event.at };
  const payment = paymentOf(event);
  if (event.name === opens) return { ...debts, owed: debts.owed.set(payment, { at: event.at, event: event.id }) };
  if (!closes.includes(event.name)) return debts;
  return { owed: debts.owed.set(payment, null), stirred: event.at };
}

/** A client that has crashed asks for its payments no longer. What a broker keeps outlives whoever sent it. */
function forgive(debts: Debts, client: ProcessId): Debts {
  const mine = openOf(debts).filter(({ payment }) => payment.startsWith(`${client}/`));
  return { ...debts, owed: mine.reduce((owed, { payment }) => owed.set(payment, null), debts.owed) };
}

function openOf({ owed }: Debts) {
  return owed.entries((debt) => debt !== null).map(([payment, debt]) => ({ payment, ...(debt as Owed) }));
}

function judge(
  debts: Debts,
  world: LiveWorld,
  paid: () => string,
  late: (payment: string) => string,
): Finding | undefined {
  const open = openOf(debts);
  if (open.length === 0) return upheld(bilingual(paid));
  if (!isWhole(world)) return undefined;
  const overdue = open.find(({ at }) => world.now - Math.max(at, debts.stirred) > longestDebt(world));
  if (overdue === undefined) return undefined;
  return broken([overdue.event], bilingual(late, overdue.payment));
}

function isWhole(world: LiveWorld): boolean {
  const all = [...world.processes, ...world.clients];
  if (all.some((process) => world.statusOf(process) !== 'up')) return false;
  const broker = brokerOf(world.processes);
  const server = serverOf(world.processes);
  const meets = (a: ProcessId, b: ProcessId) => connectedBothWays(world, a, b);
  return (
    world.clients.every((client) => meets(client, broker ?? server)) && (broker === undefined || meets(broker, server))
  );
}

function longestDebt(world: LiveWorld): number {
  const [, longest] = rangeOf(world.option('work'));
  return ROUNDS * (Number(world.option('timeout')) + longest);
}

const SOURCE = 'Vitillo 2022, ch. 5';

const answeredInTime: Claim<Debts> = {
  id: 'answered',
  claim: 'Every payment that a client sends is eventually answered.',
  source: SOURCE,
  on: [...TROUBLE, 'send', 'answered'],
  start: START,
  observe(debts, _world, event) {
    if (event.kind !== 'send') return [after(debts, event, '', ['answered']), undefined];
    const opens = event.type === 'Publish' ? 'Publish' : 'Request';
    return [event.type === opens ? after(debts, event, opens, []) : debts, undefined];
  },
  conclude: (debts, world) => judge(debts, world, strings.allAnswered, strings.stillNoReply),
};

export const answered = whileTimely(answeredInTime, (world) => longestDebt(world) / ROUNDS);

interface Messages {
  readonly debts: Debts;
  readonly booked: PersistentMap<true>;
  /** By address, the payment of each delivery that may still arrive. */
  readonly underWay: PersistentMap<string>;
}

function afterTransit(
  { underWay }: Messages,
  world: LiveWorld,
  event: Extract<TraceEvent, { kind: 'send' | 'receive' | 'lost' }>,
) {
  if (event.kind === 'lost' && world.keeps(event.message)) return underWay;
  if (event.kind !== 'send') return underWay.delete(event.message);
  const sent = messageOf(event);
  return sent?.type === 'Deliver'
    ? underWay.set(event.message, `${sent.payload.client}/${sent.payload.payment.request}`)
    : underWay;
}

const consumedInTime: Claim<Messages> = {
  id: 'consumed',
  claim: 'Every message that the broker has confirmed is eventually consumed.',
  source: SOURCE,
  on: ['restart', 'pause', 'resume', 'fault', 'keep', 'book', 'repeat', 'send', 'receive', 'lost'],
  start: { debts: START, booked: PersistentMap.empty(), underWay: PersistentMap.empty() },
  observe(memory, world, event) {
    if (event.kind === 'send' || event.kind === 'receive' || event.kind === 'lost')
      return [{ ...memory, underWay: afterTransit(memory, world, event) }, undefined];
    const step = event.kind === 'step' ? event : undefined;
    const booked = step?.name === 'book' ? memory.booked.set(paymentOf(step), true) : memory.booked;
    // A payment that the server only takes for a copy is not consumed.
    const closes = step && booked.get(paymentOf(step)) ? ['book', 'repeat'] : [];
    return [{ ...memory, booked, debts: after(memory.debts, event, 'keep', closes) }, undefined];
  },
  conclude({ debts }, world) {
    if (brokerOf(world.processes) === undefined) return upheld(bilingual(strings.noBroker));
    return judge(debts, world, strings.allConsumed, strings.neverConsumed);
  },
  inapplicable: (_, { scenario }) => (brokerOf(scenario.processes) === undefined ? strings.withoutBroker : undefined),
};

const consumedIfTimely = whileTimely(consumedInTime, (world) => longestDebt(world) / ROUNDS);

export const consumed: typeof consumedIfTimely = {
  ...consumedIfTimely,
  conclude: (memory, world) => findLoss(memory.inner, world) ?? consumedIfTimely.conclude?.(memory, world),
};

/** An overdue message that exists nowhere any more. No outage and no bad network excuses that. */
function findLoss({ debts, underWay }: Messages, world: LiveWorld): Finding | undefined {
  const held = world.processes.flatMap((id) => {
    const keeper = stateOf(brokerMachine, world.snapshotOf(id));
    if (keeper) return keeper.messages.slice(keeper.taken);
    const jobs = world.statusOf(id) === 'crashed' ? undefined : stateOf(serverMachine, world.snapshotOf(id))?.jobs;
    return jobs?.entries().map(([, job]) => job) ?? [];
  });
  const existing = new Set([
    ...held.map(({ client, payment }) => `${client}/${payment.request}`),
    ...underWay.entries().map(([, payment]) => payment),
  ]);
  const lost = openOf(debts).find(({ at, payment }) => world.now - at > longestDebt(world) && !existing.has(payment));
  return lost && broken([lost.event], bilingual(strings.neverConsumed, lost.payment));
}
