/**
 * The broker stores messages until the server has consumed them, so that client and server need not be up at the same
 * time. It delivers them in order, the next one only after the last was acknowledged; without an acknowledgement it
 * delivers the same one again.
 */
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import { PersistentVector } from '../../../core/base/persistent-vector.ts';
import type { Effect, Micros, ProcessId, Reaction } from '../../../core/sim/define.ts';
import { cancelTimer, reducer, startTimer } from '../../../core/sim/define.ts';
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

export interface Broker extends Stable {
  readonly consumer: ProcessId;
  /** Until a message is delivered again. */
  readonly timeout: Micros;
  readonly inMemory: boolean;
}

type Next = Reaction<Broker>;

function create({ processes, options, flaws }: RpcInput): Broker {
  return {
    consumer: serverOf(processes),
    timeout: options.timeout,
    inMemory: flaws.includes('broker-in-memory'),
    messages: PersistentVector.empty(),
    taken: 0,
    keys: PersistentMap.empty(),
  };
}

/** Numbers go on in any case: a message is never taken for another one. */
export function brokerStorage({ messages, taken, keys, inMemory }: Broker): Stable {
  return { messages, taken: inMemory ? messages.length : taken, keys };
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

function handleAck(state: Broker, { payload: { number } }: Of<'Ack'>): Next {
  if (number !== state.taken + 1) return [state, []];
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
  return messages.length - taken;
}

export const broker = reducer<Broker, Of<'Publish'> | Of<'Ack'> | { readonly type: 'redeliver' }>({
  id: 'broker',
  create,
  start: deliver,
  on: { Publish: handlePublish, Ack: handleAck, redeliver: deliver },
});
