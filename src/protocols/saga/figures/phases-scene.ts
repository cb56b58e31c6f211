/** An order goes down through the services, and its compensations come back up. Acks are left out. */

import type { Badge, Phase, PhaseReader, RunSoFar, Scene, Send, TraceEvent, World } from '../../toolkit.ts';
import { type EventType, messageOf, type OrderStatus, stepOf } from '../algorithm/messages.ts';
import { PAYMENTS, PRICE } from '../algorithm/options.ts';
import { balanceAfter } from '../story/history.ts';
import { scene } from './scene.ts';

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
  created: { text: 'creates', tone: 'settled' },
  charged: { text: `charges ${PRICE}`, tone: 'settled' },
  reserved: { text: 'reserves', tone: 'settled' },
  confirmed: { text: 'confirms', tone: 'settled' },
  declined: { text: 'declines', tone: 'fault' },
  refused: { text: 'no stock', tone: 'fault' },
  refunded: { text: `refunds ${PRICE}` },
  cancelled: { text: 'cancels' },
};

export function phasesScene(world: World, run: RunSoFar): Scene {
  const roles = Object.fromEntries(run.trace.lanes.map((id) => [id, '']));
  return { ...scene(world, run), phases: { roles, bands: (scenario, trace) => bands({ scenario, trace }) } };
}

function bands(run: RunSoFar): PhaseReader {
  return {
    asides: ['reply'],
    hasParts: true,
    usual: ['step 1', 'step 2', 'step 3'],
    phaseOf,
    badgeOf: (event) => badgeOf(event, run),
  };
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

function badgeOf(event: TraceEvent, { scenario, trace }: RunSoFar): Badge | undefined {
  const step = stepOf(event);
  if (step?.name === 'ignore') return { text: 'ignores it' };
  if (step?.name !== 'decide') return undefined;
  const note =
    step.process === PAYMENTS
      ? `balance ${balanceAfter(trace.prefix(step.id + 1), scenario)}`
      : `order ${step.detail.order}`;
  return { ...BADGES[step.detail.outcome], note };
}
