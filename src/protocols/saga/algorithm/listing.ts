/** The algorithm as the page lists it, its usual mistakes, and its flaws. */
import { defineFlaws, offer, section } from '../../toolkit.ts';
import { PATTERNS, SAGAS } from './options.ts';
import { keepsOutbox } from './service.ts';
import { canPay, compensates, isInStock, isNew, mayRefund } from './transactions.ts';

export const listing = [
  section(
    'Terms and assumptions',
    'Orders, Payments and Stock are services, each with its own database. A saga is a series of steps, each a transaction in one of them.',
    'No lock is held between steps. If a step fails, further steps undo the earlier ones: they compensate.',
  ),
  section('When Orders gets an order', 'It creates the order, and tells Payments.'),
  section('When Payments or Stock hears of an order', offer(isNew, { leftOut: 'true', guards: ['isNew'] })),
  section(
    'When Payments takes its step',
    offer(canPay, { leftOut: 'true', mistakes: { 'Any money is enough': 'balance > 0' } }),
    'If so, it charges the price and tells Stock. Otherwise it declines, and Orders cancels the order.',
  ),
  section(
    'When Stock takes its step',
    offer(isInStock, { leftOut: 'true' }),
    'If so, it reserves the item, and Orders confirms the order. Otherwise it tells Payments.',
  ),
  section(
    'When Payments hears that there is no stock',
    offer(mayRefund, { leftOut: 'true', guards: ['mayRefund'] }),
    offer(compensates, { leftOut: 'false' }),
    'Then Orders cancels the order.',
  ),
  section(
    'When a step commits',
    'The same transaction stores its message in a table, the outbox. The message is sent again until it is acknowledged.',
    offer(keepsOutbox, { leftOut: 'false' }),
  ),
];

export const flaws = defineFlaws([
  {
    id: 'no-outbox',
    title: 'No outbox: write, then send',
    rule: 'A service stores its next message in the same local transaction as its step.',
    source: `${PATTERNS}: transactional outbox`,
    changes: { 'keeps-outbox': 'false' },
    breaks: ['every-saga-ends'],
  },
  {
    id: 'compensation-not-idempotent',
    title: 'Compensation not idempotent',
    rule: 'The payment service refunds an order only if it has not refunded it before.',
    source: `${PATTERNS}: idempotent consumer`,
    changes: { 'may-refund': 'true' },
    breaks: ['at-most-once'],
  },
  {
    id: 'no-compensation',
    title: 'No compensation',
    rule: 'When a step fails, every earlier step is compensated.',
    source: SAGAS,
    changes: { compensates: 'false' },
    breaks: ['all-or-nothing'],
  },
]);
