/**
 * The broker stores messages until the server has consumed them, so that client and server need not be up at the same
 * time. It delivers them in order, the next one only after the last was acknowledged; without an acknowledgement it
 * delivers the same one again.
 */
import type { Effect, Micros, ProcessId, Reaction } from '../../toolkit.ts';
import { cancelTimer, PersistentMap, PersistentVector, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { serverOf } from './cast.ts';
import { type Of, type Payment, send, step } from './messages.ts';
import type { RpcInput } from './options.ts';

interface Stored {
  readonly client: ProcessId;
  readonly payment: Payment;
}

interface Stable {
  /** Every message so far, in order; the first `taken` of them were acknowledged. */
  readonly messages: PersistentVector<Stored>;
  readonly taken: number;
  /** Idempotency keys of the messages: a message published again is stored once. */
  readonly keys: PersistentMap<true>;
}

export interface Broker extends Stable, Pick<RpcInput, 'rules'> {
  readonly consumer: ProcessId;
  /** Until a message is delivered again. */
  readonly timeout: Micros;
}

type Next = Reaction<Broker>;

function create({ processes, options, rules }: RpcInput): Broker {
  return {
    consumer: serverOf(processes),
    timeout: options.timeout,
    rules,
    messages: PersistentVector.empty(),
    taken: 0,
    keys: PersistentMap.empty(),
  };
}

const rule = rulesOver(({ rules }: Broker) => rules, {
  ack: ['number', 'the message number in the ack'],
  oldest: ['number', 'the number of the oldest queued message', ({ taken }) => taken + 1],
});

export const keepsMessages = rule('keeps-messages', {
  says: 'The broker’s messages stay on disk.',
  source: 'Vitillo 2022, ch. 23',
  is: 'true',
});

/** Numbers go on in any case: a message is never taken for another one. */
export function brokerStorage(state: Broker): Stable {
  const { messages, taken, keys } = state;
  return { messages, taken: keepsMessages(state) ? taken : messages.length, keys };
}

function handlePublish(state: Broker, { from, payload }: Of<'Publish'>): Next {
  const { key, request } = payload;
  const confirm = send(from, 'Confirm', { request });
  if (key !== null && state.keys.get(key) === true) return [state, [confirm]];
  const messages = state.messages.push({ client: from, payment: payload });
  const next = { ...state, messages, keys: key === null ? state.keys : state.keys.set(key, true) };
  const stored = step('keep', { client: from, request, number: messages.length });
  return [next, [stored, confirm, ...(heldBy(state) > 0 ? [] : delivery(next))]];
}

export const ackCounts = rule('ack-counts', {
  says: 'The ack is for its oldest message.',
  source: 'Lightcone',
  facts: ['ack', 'oldest'],
  is: 'ack = oldest',
});

function handleAck(state: Broker, { payload }: Of<'Ack'>): Next {
  if (!ackCounts(state, { ack: payload.number })) return [state, []];
  const number = state.taken + 1;
  const next = { ...state, taken: number };
  return [next, [cancelTimer('redeliver'), step('taken', { number }), ...delivery(next)]];
}

function deliver(state: Broker): Next {
  return [state, delivery(state)];
}

/** The oldest message that was not acknowledged. */
function delivery({ messages, taken, consumer, timeout }: Broker): readonly Effect[] {
  const first = messages.get(taken);
  if (first === undefined) return [];
  return [send(consumer, 'Deliver', { number: taken + 1, ...first }), startTimer('redeliver', timeout)];
}

export function heldBy({ messages, taken }: Broker): number {
  return Math.max(0, messages.length - taken);
}

export const broker = reducer<Broker, Of<'Publish'> | Of<'Ack'> | { readonly type: 'redeliver' }>({
  id: 'broker',
  create,
  start: deliver,
  on: { Publish: handlePublish, Ack: handleAck, redeliver: deliver },
});
