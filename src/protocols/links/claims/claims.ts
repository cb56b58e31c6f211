/** What links promise, read off the messages themselves and not off what the processes believe. */

import { bilingual } from '#language';
import type { Claim, EventId, LiveWorld, ProcessId, Situation, TraceEvent } from '../../toolkit.ts';
import { broken, PersistentMap, situationAt, undecided, upheld } from '../../toolkit.ts';
import { isForged, stepOf, steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

const SOURCE = 'Cachin, Guerraoui, Rodrigues: Reliable and Secure Distributed Programming, §2.4';

const ON_RELIABLE_LINKS: Pick<Claim, 'inapplicable'> = {
  inapplicable: (_, { scenario }) => (scenario.network.transport === 'datagram' ? strings.notReliable : undefined),
};

/** Memory: the arrival of each item, by its number. */
export const atMostOnce: Claim<PersistentMap<EventId>> = {
  id: 'at-most-once',
  claim: 'On reliable links no message is received twice.',
  source: SOURCE,
  on: ['receive'],
  start: PersistentMap.empty(),
  observe(memory, world, event) {
    const number = itemIn(world, event);
    if (number === undefined) return [memory, undefined];
    const earlier = memory.get(String(number));
    if (earlier === undefined) return [memory.set(String(number), event.id), undefined];
    return [memory, broken([earlier, event.id], bilingual(strings.receivedTwice, number))];
  },
  ...ON_RELIABLE_LINKS,
};

/** Memory: the last arrival. */
export const inOrder: Claim<{ readonly number: number; readonly event: EventId }> = {
  id: 'fifo',
  claim: 'On reliable links messages are received in the order in which they were sent.',
  source: SOURCE,
  on: ['receive'],
  start: { number: 0, event: -1 },
  observe(last, world, event) {
    const number = itemIn(world, event);
    if (number === undefined) return [last, undefined];
    if (last.number <= number) return [{ number, event: event.id }, undefined];
    return [last, broken([last.event, event.id], bilingual(strings.receivedLate, number, last.number))];
  },
  ...ON_RELIABLE_LINKS,
};

/** What was received last: it is accepted at once. */
type Receipt = { readonly from: ProcessId; readonly event: EventId } | undefined;

/** Who truly sent the item that is accepted here as another's; undefined: it is accepted as what it is. */
function forger(receipt: Receipt, event: TraceEvent): ProcessId | undefined {
  const step = stepOf(event);
  return step?.name === 'accept' && receipt?.from !== step.detail.from ? receipt?.from : undefined;
}

export const noForgery: Claim<Receipt> = {
  id: 'no-forged-delivery',
  claim: 'On authenticated links a process accepts only what the named sender has sent.',
  source: SOURCE,
  on: ['receive', 'accept'],
  start: undefined,
  observe(receipt, world, event) {
    if (event.kind === 'receive') return [{ from: event.from, event: event.id }, undefined];
    const from = world.transport === 'authenticated' ? forger(receipt, event) : undefined;
    if (from === undefined || receipt === undefined) return [receipt, undefined];
    const [sender = '', receiver = ''] = world.processes;
    const message = bilingual(strings.forgeryAccepted, receiver, from, sender);
    return [receipt, broken([receipt.event, event.id], message)];
  },
  inapplicable: (_, { scenario }) =>
    scenario.network.transport === 'authenticated' ? undefined : strings.notAuthenticated,
};

export const deceived: Situation<Receipt> = {
  id: 'deceived',
  title: 'A forged item is accepted',
  on: ['receive', 'accept'],
  start: undefined,
  observe(receipt, _world, event) {
    if (event.kind === 'receive') return [{ from: event.from, event: event.id }, undefined];
    const isFake = forger(receipt, event) !== undefined && receipt !== undefined;
    return [receipt, isFake ? [receipt.event, event.id] : undefined];
  },
};

/** Messages not received yet, with the time they were sent at. */
type Open = PersistentMap<{ readonly at: number; readonly event: EventId } | undefined>;

/** How long a message may take, µs, before it is asked whether its sender still repeats it. */
const LONGEST = 2_000_000;

export const delivered: Claim<Open> = {
  id: 'delivered',
  claim: 'On reliable links every message is received, as long as both processes stay up and the link works.',
  source: SOURCE,
  on: ['send', 'receive', 'lost', 'crash'],
  start: PersistentMap.empty(),
  observe(open, world, event) {
    // What a crashed sender had not delivered is lost with its memory.
    if (event.kind === 'crash') return [event.process === world.processes[0] ? PersistentMap.empty() : open, undefined];
    if (event.kind !== 'send' && event.kind !== 'receive' && event.kind !== 'lost') return [open, undefined];
    const isOver = event.kind === 'receive' || (event.kind === 'lost' && event.reason === 'refused');
    if (!isItem(world, event.message) || (event.kind === 'lost' && !isOver)) return [open, undefined];
    const next = open.set(event.message, isOver ? undefined : { at: event.at, event: event.id });
    return [next, undefined];
  },
  conclude(open, world) {
    const [sender = '', receiver = ''] = world.processes;
    if (world.transport === 'datagram') return undefined;
    const [oldest] = open
      .entries()
      .flatMap(([message, sent]) => (sent === undefined ? [] : [{ message, ...sent }]))
      .sort((a, b) => a.event - b.event);
    if (oldest === undefined || oldest.at >= world.now - LONGEST) return upheld();
    const { message, event } = oldest;
    const number = numberOf(message);
    const reachable = [sender, receiver].every((process) => world.statusOf(process) === 'up');
    // Whatever was sent later is received after it.
    return world.keeps(message) || !reachable || !world.connected(sender, receiver)
      ? undecided(bilingual(strings.stillRepeats, sender, number))
      : broken([event], bilingual(strings.neverReceived, number));
  },
  ...ON_RELIABLE_LINKS,
};

export const refused: Situation<null> = {
  id: 'refused',
  title: 'A forged message is refused',
  on: ['lost'],
  start: null,
  observe: (_, __, event) => [null, event.kind === 'lost' && event.reason === 'refused' ? [event.id] : undefined],
};

/** The number of the message received, where it is one of the sender's on a link that promises something. */
function itemIn(world: LiveWorld, event: TraceEvent): number | undefined {
  if (event.kind !== 'receive' || world.transport === 'datagram' || !isItem(world, event.message)) return undefined;
  return numberOf(event.message);
}

function isItem({ processes: [sender, receiver] }: LiveWorld, message: string): boolean {
  return message.startsWith(`${sender}-${receiver}.`);
}

function numberOf(message: string): number {
  return Number(message.slice(message.indexOf('.') + 1));
}

export const skipped = situationAt(steps, 'accept', {
  id: 'gap',
  title: 'An item is accepted while an earlier one is missing',
  when: (item) => item.previous > 0 && item.number > item.previous + 1 && !isForged(item),
});
