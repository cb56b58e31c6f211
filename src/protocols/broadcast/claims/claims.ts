/** The safety claims. They read only the steps `broadcast` and `deliver`, never the numbers that messages carry. */
import type { Claim, EventId, Situation, Step } from '../../toolkit.ts';
import { broken, PersistentMap, PersistentVector, situationAt, stateOf } from '../../toolkit.ts';
import { member } from '../algorithm/member.ts';
import { idOf, lacksQuestion, messageOf, type Named, steps } from '../algorithm/messages.ts';
import { KLEPPMANN } from '../algorithm/options.ts';
import { promisedBy } from './promises.ts';

type Delivery = Step<typeof steps, 'deliver'>;

/** Memory: by member and message, the delivery. */
export const deliveredOnce: Claim<PersistentMap<EventId>, Delivery> = {
  id: 'delivered-once',
  claim: 'No member delivers a message twice.',
  source: KLEPPMANN,
  on: ['deliver'],
  start: PersistentMap.empty(),
  observe(delivered, _, { id, process, detail }) {
    const key = `${process} ${detail.id}`;
    const first = delivered.get(key);
    if (first === undefined) return [delivered.set(key, id), undefined];
    return [delivered, broken([first, id], `${process} delivers "${detail.text}" a second time.`)];
  },
};

interface Precedence {
  /** By member: what its next broadcast must follow. Its last broadcast stands for all that came before that. */
  readonly recent: PersistentMap<readonly Named[]>;
  /** By message: what it must follow. */
  readonly before: PersistentMap<readonly Named[]>;
  /** By member and message. */
  readonly delivered: PersistentMap<true>;
}

/** A message follows its sender's earlier broadcasts, and with `isCausal` also its sender's earlier deliveries. */
function precedence(
  id: string,
  claim: string,
  isCausal: boolean,
): Claim<Precedence, Step<typeof steps, 'broadcast' | 'deliver'>> {
  return {
    id,
    claim,
    source: KLEPPMANN,
    on: ['broadcast', 'deliver'],
    start: { recent: PersistentMap.empty(), before: PersistentMap.empty(), delivered: PersistentMap.empty() },
    observe({ recent, before, delivered }, _, { id: event, process, name, detail }) {
      const known = recent.get(process) ?? [];
      if (name === 'broadcast')
        return [{ recent: recent.set(process, [detail]), before: before.set(detail.id, known), delivered }, undefined];
      const missing = before.get(detail.id)?.find((earlier) => !delivered.get(`${process} ${earlier.id}`));
      const next = {
        recent: isCausal ? recent.set(process, [...known, detail]) : recent,
        before,
        delivered: delivered.set(`${process} ${detail.id}`, true),
      };
      return [
        next,
        missing &&
          broken([event], `${process} delivers "${detail.text}" before "${missing.text}", which should come first.`),
      ];
    },
  };
}

export const fifoOrder = promisedBy(
  ['fifo', 'causal'],
  precedence(
    'fifo-order',
    'FIFO order: the messages of one sender are delivered in the order in which it broadcast them.',
    false,
  ),
);

export const causalOrder = promisedBy(
  ['causal'],
  precedence(
    'causal-order',
    'Causal order: a message is delivered only after all that its sender had broadcast or delivered before.',
    true,
  ),
);

interface Chats {
  /** By member. */
  readonly chats: PersistentMap<PersistentVector<Named>>;
  /** By member and message: its index in that chat. */
  readonly places: PersistentMap<number>;
}

const sameOrder: Claim<Chats, Delivery> = {
  id: 'total-order',
  claim: 'Total order: members that deliver the same two messages deliver them in the same order.',
  source: KLEPPMANN,
  on: ['deliver'],
  start: { chats: PersistentMap.empty(), places: PersistentMap.empty() },
  observe(memory, world, { id, process, detail }) {
    const { chats, places } = memory;
    const has = (one: Named) => places.get(`${process} ${one.id}`) !== undefined;
    if (has(detail)) return [memory, undefined];
    for (const other of world.processes) {
      const place = places.get(`${other} ${detail.id}`);
      const swapped =
        place === undefined
          ? undefined
          : chats
              .get(other)
              ?.slice(place + 1)
              .find(has);
      if (swapped === undefined) continue;
      const message = `${process} delivers "${swapped.text}" before "${detail.text}", and ${other} the other way round.`;
      return [memory, broken([id], message)];
    }
    const chat = chats.get(process) ?? PersistentVector.empty();
    const next = {
      chats: chats.set(process, chat.push(detail)),
      places: places.set(`${process} ${detail.id}`, chat.length),
    };
    return [next, undefined];
  },
};

export const totalOrder = promisedBy(['total'], sameOrder);

export const heldBack = situationAt(steps, 'hold', {
  id: 'held-back',
  title: 'A message arrives before its turn, and is held back',
});

export const replyFirst = situationAt(steps, 'deliver', {
  id: 'reply-before-question',
  title: 'A reply is delivered before its question',
  when({ id }, { process }, world) {
    const chat = stateOf(member, world.snapshotOf(process))?.chat.slice(0) ?? [];
    const place = chat.findIndex((post) => idOf(post) === id);
    return lacksQuestion(chat, place);
  },
});

/** Memory: the direct copies, by address. */
export const lostCopy: Situation<PersistentMap<EventId>> = {
  id: 'lost-copy',
  title: 'The only copy of a message for a member is lost',
  on: ['send', 'lost'],
  start: PersistentMap.empty(),
  observe(copies, world, event) {
    const hasRelays = world.option('order') !== 'best-effort' && world.option('relay') !== false;
    if (hasRelays || world.transport !== 'datagram') return [copies, undefined];
    if (event.kind === 'send' && messageOf(event)?.type === 'Post')
      return [copies.set(event.message, event.id), undefined];
    const send = event.kind === 'lost' && event.reason !== 'crashed' ? copies.get(event.message) : undefined;
    return [copies, send === undefined ? undefined : [send, event.id]];
  },
};
