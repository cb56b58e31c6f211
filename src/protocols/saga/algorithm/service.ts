/** A service. An event starts a local transaction; the states are those of its relay, which empties the outbox. */
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import { Queue } from '../../../core/base/queue.ts';
import { chart, type Reaction } from '../../../core/sim/define.ts';
import { type EventType, type Of, type SagaEvent, send, step } from './messages.ts';
import type { SagaInput } from './options.ts';
import { charge, endOrder, outcomeOf, placeOrder, readBalance, refund, reserve, type Service } from './transactions.ts';

function create({ id, options, flaws }: SagaInput): Service {
  const { balance, books, lamps } = options;
  return {
    id,
    options,
    flaws,
    outcomes: PersistentMap.empty(),
    outbox: Queue.empty(),
    requests: {},
    balance,
    books,
    lamps,
  };
}

/** With the flaw, the step and its event are two writes, and a crash between them loses the event. */
export function serviceStorage({ outcomes, outbox, requests, balance, books, lamps, flaws }: Service) {
  return { outcomes, requests, balance, books, lamps, ...(flaws.includes('no-outbox') ? {} : { outbox }) };
}

function relay(state: Service): Reaction<Service> {
  const { first } = state.outbox;
  return [state, first === undefined ? [] : [send(first.to, first.type, { order: first.order, item: first.item })]];
}

/** The ack follows the commit. If it is lost, the event comes again. */
function acknowledge(state: Service, { from, type, payload: { order } }: Of<EventType>): Reaction<Service> {
  return [state, [send(from, 'Ack', { order, type })]];
}

const REPEATED = { actions: ['ignore', 'acknowledge'] } as const;
const ENDS_ORDER = [{ guard: 'isPending', actions: ['endOrder', 'acknowledge'] }, REPEATED] as const;

export const service = chart<Service, SagaEvent>(create)({
  id: 'service',
  delays: { relayDelay: (state) => state.options.relayDelay, resend: (state) => state.options.resend },
  guards: {
    isNew: (state, { payload }: Of<EventType>) => outcomeOf(state, payload.order) === undefined,
    isPending: (state, { payload }: Of<EventType>) => outcomeOf(state, payload.order) === 'created',
    isNotRefunded: (state, { payload }: Of<'OutOfStock'>) =>
      outcomeOf(state, payload.order) === 'charged' || state.flaws.includes('compensation-not-idempotent'),
    hasMessage: (state) => state.outbox.length > 0,
    isForFirst: ({ outbox: { first } }, { payload }: Of<'Ack'>) =>
      payload.order === first?.order && payload.type === first.type,
  },
  actions: {
    placeOrder,
    charge,
    reserve,
    refund,
    endOrder,
    readBalance,
    acknowledge,
    ignore: (state, { payload: { order } }: Of<EventType>) => [state, [step('ignore', { order })]],
    relay,
    removeFirst: (state) => [{ ...state, outbox: state.outbox.rest() }, []],
  },
  initial: 'idle',
  on: {
    PlaceOrder: { actions: 'placeOrder' },
    Created: [{ guard: 'isNew', actions: ['charge', 'acknowledge'] }, REPEATED],
    Charged: [{ guard: 'isNew', actions: ['reserve', 'acknowledge'] }, REPEATED],
    OutOfStock: [{ guard: 'isNotRefunded', actions: ['refund', 'acknowledge'] }, REPEATED],
    Reserved: ENDS_ORDER,
    Declined: ENDS_ORDER,
    Refunded: ENDS_ORDER,
    GetBalance: { actions: 'readBalance' },
  },
  states: {
    idle: { always: { guard: 'hasMessage', target: 'holding' } },
    holding: { after: { relayDelay: 'sending' } },
    sending: {
      entry: 'relay',
      after: { resend: { target: 'sending', reenter: true } },
      on: { Ack: { guard: 'isForFirst', target: 'idle', actions: 'removeFirst' } },
    },
  },
});
