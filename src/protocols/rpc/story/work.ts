/** Every payment should be answered, and be in the ledger exactly once. */

import { wipedAt } from '../../common/past-events.ts';
import type { Job, Measure, ProcessId, RunSoFar, TrueTime, Wait, Work, World } from '../../toolkit.ts';
import { countMeasure, harmMeasure, operationJobs, stateIn } from '../../toolkit.ts';
import { ackCounts, broker, brokerStorage, heldBy } from '../algorithm/broker.ts';
import { brokerOf, serverOf } from '../algorithm/cast.ts';
import { client, keyOf, openPayments } from '../algorithm/client.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import * as strings from '../strings.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  const confirmed = bookingJobs(run);
  const isLost = isLostIn(world);
  const areAllLost = confirmed.every((job) => job.status === 'done' || isLost(job));
  const bookings = areAllLost ? confirmed.map((job) => ({ ...job, reason: strings.nobodyHolds })) : confirmed;
  return [
    {
      id: 'replies',
      jobs: operationJobs(run),
      tell: ({ planned, done }) => (done === planned ? strings.allAnswered() : strings.withoutReply(planned - done)),
      wait: strings.waitForReply,
    },
    {
      id: 'bookings',
      jobs: bookings,
      tell: ({ planned, done }) => (done === planned ? strings.allBooked : strings.confirmedNotBooked(planned - done)),
      wait: strings.waitForBooking,
    },
  ];
}

/** Whether a confirmed payment is neither booked, nor queued at the broker, nor under way at the server. */
function isLostIn(world: World): (job: Job) => boolean {
  const held = world.processes.flatMap(({ id, status }) => {
    const keeper = stateIn(broker, world, id);
    if (keeper) return keeper.messages.slice((status === 'crashed' ? brokerStorage(keeper) : keeper).taken);
    const jobs = status === 'crashed' ? undefined : stateIn(server, world, id)?.jobs;
    return jobs?.entries().map(([, job]) => job) ?? [];
  });
  const keys = new Set(held.map((one) => keyOf(one.client, one.payment.request)));
  return ({ id = '', status }) => status !== 'done' && !keys.has(id);
}

/** The entries that are still in the ledger. */
function ledgerOf(run: RunSoFar) {
  const wipe = wipedAt(run, serverOf(run.scenario.processes));
  return stepsIn('book', run.trace)
    .filter(({ at }) => at >= wipe)
    .map(({ at, detail }) => ({ at, key: keyOf(detail.client, detail.request) }));
}

/** One for each confirmed payment. A client that has lost its disk uses a number again, so an entry counts only once. */
export function bookingJobs(run: RunSoFar): readonly Job[] {
  const { processes } = run.scenario;
  const entries = new Map<string, TrueTime[]>();
  for (const { key, at } of ledgerOf(run)) entries.set(key, [...(entries.get(key) ?? []), at]);
  return stepsIn('answered', run.trace).map(({ process, at: from, detail }): Job => {
    const job = { id: keyOf(process, detail.request), process: brokerOf(processes) ?? serverOf(processes), from };
    const booked = entries.get(job.id)?.shift();
    return booked === undefined
      ? { ...job, status: 'waiting' }
      : { ...job, status: 'done', until: Math.max(from, booked) };
  });
}

export function extraEntries(run: RunSoFar): number {
  const keys = ledgerOf(run).map(({ key }) => key);
  const confirmed = bookingJobs(run)
    .filter(({ status }) => status === 'done')
    .map(({ id }) => id);
  const reused = confirmed.length - new Set(confirmed).size;
  return keys.length - new Set(keys).size - reused;
}

export function measures(world: World, run: RunSoFar): readonly Measure[] {
  const lost = bookingJobs(run).filter(isLostIn(world)).length;
  const extra = extraEntries(run);
  return [
    harmMeasure('extra-entries', strings.extraEntries, extra),
    harmMeasure('lost-payments', strings.lostPayments, lost),
    countMeasure('retries', strings.clientRetries, stepsIn('retry', run.trace).length),
  ];
}

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const keeper = stateIn(broker, world, who);
  if (keeper && heldBy(keeper) > 0)
    return {
      text: strings.waitsForAck(who, keeper.consumer, keeper.taken + 1),
      needs: [keeper.consumer],
      assumes: [ackCounts],
    };
  const payer = stateIn(client, world, who);
  const payment = payer && openPayments(payer.open)[0];
  return payment && { text: strings.waitsForReply(who, payment.request), needs: [payer.to] };
}
