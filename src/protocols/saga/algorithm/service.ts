/** A service. An event starts a local transaction; the states are those of its relay, which empties the outbox. */
import { chart, PersistentMap, Queue, type Reaction } from '../../toolkit.ts';
import { type EventType, type Of, type SagaEvent, send, step } from './messages.ts';
import { PATTERNS, type SagaInput } from './options.ts';
import {
  charge,
  endOrder,
  isNew,
  mayRefund,
  outcomeOf,
  placeOrder,
  readBalance,
  refund,
  reserve,
  rule,
  type Service,
} from './transactions.ts';

function create({ id, options, rules }: SagaInput): Service {
  const { balance, books, lamps } = options;
  const records = { outcomes: PersistentMap.empty<never>(), outbox: Queue.empty<never>(), requests: {} };
  return { id, options, rules, ...records, balance, books, lamps };
}

/** Otherwise the step and its event are two writes, and a crash between them loses the event. */
export const keepsOutbox = rule('keeps-outbox', {
  says: 'The outbox stays on disk, like the step.',
  source: `${PATTERNS}: transactional outbox`,
  is: 'true',
});

export function serviceStorage(state: Service) {
  const { outcomes, outbox, requests, balance, books, lamps } = state;
  return { outcomes, requests, balance, books, lamps, ...(keepsOutbox(state) ? { outbox } : {}) };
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
    isNew: (state, { payload }: Of<EventType>) => isNew(state, { status: outcomeOf(state, payload.order) }),
    isPending: (state, { payload }: Of<EventType>) => outcomeOf(state, payload.order) === 'created',
    mayRefund: (state, { payload }: Of<'OutOfStock'>) => mayRefund(state, { status: outcomeOf(state, payload.order) }),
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
    OutOfStock: [{ guard: 'mayRefund', actions: ['refund', 'acknowledge'] }, REPEATED],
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
