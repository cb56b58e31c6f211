/** A saga: one order as a chain of local transactions in three services, undone backwards if one of them fails. */

import { defineProtocol, kind, readRuns, retryingClient } from '../toolkit.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, send, steps } from './algorithm/messages.ts';
import { ORDERS, options, ownOperations, PATTERNS, PAYMENTS, SAGAS, SERVICES } from './algorithm/options.ts';
import { keepsOutbox, service, serviceStorage } from './algorithm/service.ts';
import {
  allOrNothing,
  atMostOnce,
  compensation,
  everySagaEnds,
  halfDoneSeen,
  neverNegative,
  repeatedMessage,
} from './claims/claims.ts';
import { controls } from './controls.ts';
import { phasesScene } from './figures/phases-scene.ts';
import { scene } from './figures/scene.ts';
import rooms from './saga.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

/** Only the service that keeps it has the row. */
const kept = (name: string) => ({ field: name, label: name, none: null, stable: true });

export const saga = defineProtocol({
  id: 'saga',
  title: 'Sagas',
  source: `${SAGAS}; ${PATTERNS}`,
  summary: 'Each service commits its own step at once. If a later step fails, compensations undo the earlier ones.',
  scene,
  figures: [{ id: 'phases', title: 'Phases', scene: phasesScene }, 'scene'],
  names: { O: 'Orders', P: 'Payments', S: 'Stock', C: 'Client' },
  processes: { usual: 3, min: 3, max: 3 },
  clients: 1,
  kinds: {
    service: kind({
      machine: service,
      durable: serviceStorage,
      facts: [
        { ...kept('orders'), of: ({ id, outcomes }) => (id === ORDERS ? outcomes.size : null) },
        { ...kept('balance'), of: ({ id, balance }) => (id === PAYMENTS ? balance : null) },
        { ...kept('books'), of: ({ id, books }) => (id === ORDERS || id === PAYMENTS ? null : books) },
        { ...kept('lamps'), of: ({ id, lamps }) => (id === ORDERS || id === PAYMENTS ? null : lamps) },
        { field: 'outbox', label: 'messages to send', of: ({ outbox }) => outbox.length, stable: keepsOutbox },
      ],
    }),
    client: retryingClient<undefined, typeof messages>({
      memory: () => undefined,
      ask: ({ request }, { args }) => [
        args?.item === undefined
          ? send(PAYMENTS, 'GetBalance', { request })
          : send(ORDERS, 'PlaceOrder', { request, item: String(args.item) }),
      ],
      replies: {
        OrderEnded: { failed: ({ outcome }) => outcome === 'cancelled' },
        Balance: { result: ({ balance }) => balance },
      },
    }),
  },
  cast: {
    kindOf: () => 'service',
    named: () => SERVICES,
    check: (processes) =>
      SERVICES.every((id) => processes.includes(id))
        ? undefined
        : 'the services are O1 (orders), P1 (payments) and S1 (stock)',
  },
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  options,
  ownOperations,
  roles: {
    idle: { title: 'has nothing to send', tone: 'following' },
    holding: { title: 'has a message to send', tone: 'seeking' },
    sending: { title: 'waits for an ack', tone: 'leading' },
  },
  always: [allOrNothing, atMostOnce, neverNegative],
  atEnd: [everySagaEnds],
  sometimes: [compensation, halfDoneSeen, repeatedMessage],
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
