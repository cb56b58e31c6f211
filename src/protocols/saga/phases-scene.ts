/** An order goes down through the services, and its compensations come back up. Acks are left out. */

import { type RunSoFar, stateIn, type TraceEvent, type World } from '../../core/sim/define.ts';
import type { Badge, Phase, PhaseReader, Scene, Send } from '../../draw/scene/parts.ts';
import { type EventType, messageOf, type OrderStatus, stepOf } from './messages.ts';
import { ORDERS, PAYMENTS, PRICE, STOCK } from './options.ts';
import { scene } from './scene.ts';
import { service } from './service.ts';

const FORWARD = 'Steps: each commits on its own';
const BACK = 'Compensation: in reverse order';

const PHASES: Readonly<Record<EventType, Phase>> = {
  Created: { title: 'step 2', says: 'charge for it', part: FORWARD },
  Charged: { title: 'step 3', says: 'reserve it', part: FORWARD },
  Reserved: { title: 'confirm', says: 'reserved' },
  OutOfStock: { title: 'undo step 2', says: 'no stock', part: BACK, isBad: true },
  Declined: { title: 'undo step 1', says: 'declined', part: BACK, isBad: true },
  Refunded: { title: 'undo step 1', says: 'refunded', part: BACK, isBad: true },
};

const BADGES: Readonly<Record<OrderStatus, Badge>> = {
  created: { text: 'creates order', note: 'undo: cancel', tone: 'settled' },
  charged: { text: `charges ${PRICE}`, note: 'undo: refund', tone: 'settled' },
  reserved: { text: 'reserves item', tone: 'settled' },
  confirmed: { text: 'confirms', tone: 'settled' },
  declined: { text: 'fails', tone: 'fault' },
  refused: { text: 'fails', tone: 'fault' },
  refunded: { text: `refunds ${PRICE}` },
  cancelled: { text: 'cancels' },
};

export function phasesScene(world: World, run: RunSoFar): Scene {
  const roles = { [ORDERS]: '', [PAYMENTS]: `balance now ${stateIn(service, world, PAYMENTS)?.balance}`, [STOCK]: '' };
  return { ...scene(world, run), phases: { roles, bands } };
}

function bands(): PhaseReader {
  return { usual: ['step 1', 'step 2', 'step 3'], phaseOf, badgeOf };
}

function phaseOf(send: Send): Phase | undefined {
  const message = messageOf(send);
  if (message === undefined) return undefined;
  const { type, payload } = message;
  switch (type) {
    case 'Ack':
      return undefined;
    case 'PlaceOrder':
      return { title: 'step 1', says: `order one ${payload.item}`, part: FORWARD };
    case 'OrderEnded':
      return { title: 'reply', says: payload.outcome };
    case 'GetBalance':
      return { title: 'read', says: 'balance?' };
    case 'Balance':
      return { title: 'balance', says: String(payload.balance) };
    default:
      return { ...PHASES[type], round: payload.order };
  }
}

function badgeOf(event: TraceEvent): Badge | undefined {
  const step = stepOf(event);
  if (step?.name === 'ignore') return { text: 'ignores it' };
  return step?.name === 'decide' ? BADGES[step.detail.outcome] : undefined;
}
