/** A server takes time for each message, one at a time, and the rest wait (docs/dev/adr/system-model.md). */
import { present } from '../../base/assert.ts';
import type { Micros, Scenario, TrueTime } from '../../model/scenario.ts';
import type { MessageInFlight } from '../network/message.ts';
import { drawExponential } from '../randomness.ts';
import type { ProcessRecord } from './process-record.ts';
import { recordWorld } from './record.ts';
import type { SimulationState } from './simulation-state.ts';
import { refreshNext } from './timers.ts';

/** With every queue full, a run stays below `MAX_WAITING`. */
export const DEFAULT_QUEUE = 1_000;

/** Whether a queue or a long tail can have kept a message beyond the network's delay, up to this time. */
export function mayBeLate({ model, network, faults }: Scenario, until: TrueTime = Infinity): boolean {
  return Boolean(model.service || network.tail) || faults.some(({ kind, at }) => kind === 'slow' && at <= until);
}

/** If not, the process handles a message as it arrives. */
export function mustQueue(state: SimulationState, record: ProcessRecord): boolean {
  return record.queue.length > 0 || serviceTime(state, record) > 0;
}

export function isFull({ scenario }: SimulationState, { queue }: ProcessRecord): boolean {
  return queue.length >= (scenario.model.queue ?? DEFAULT_QUEUE);
}

export function enqueue(state: SimulationState, record: ProcessRecord, message: MessageInFlight): void {
  const { from, to, number, copy, send } = message;
  record.queue = record.queue.push(message);
  const { length } = record.queue;
  recordWorld(state, 'queued', send, { subject: from * state.lanes.length + to, number, copy, extra: length });
  if (length === 1) beginService(state, record);
}

/** Takes out the message whose service has ended. */
export function dequeue(state: SimulationState, record: ProcessRecord): MessageInFlight {
  const message = present(record.queue.first, 'message in service');
  record.queue = record.queue.rest();
  beginService(state, record);
  return message;
}

/** Sets the time at which the first message of the queue is handled. */
export function beginService(state: SimulationState, record: ProcessRecord): void {
  const { first } = record.queue;
  record.service = first && { dueAt: state.now + timeFor(state, record, first), sequence: state.sequence++ };
  refreshNext(record);
}

/** After a pause, the work goes on where it stopped. */
export function resumeService(state: SimulationState, record: ProcessRecord): void {
  const { service, pausedAt } = record;
  if (service === undefined || state.holds > 0) return beginService(state, record);
  record.service = { ...service, dueAt: service.dueAt + state.now - pausedAt };
  refreshNext(record);
}

function timeFor(state: SimulationState, record: ProcessRecord, { from, number, copy }: MessageInFlight): Micros {
  const { model, seed } = state.scenario;
  const mean = serviceTime(state, record);
  return mean > 0 && model.serviceTimes === 'random'
    ? drawExponential(seed, `${state.lanes[from]}-${record.id}.${number}/copy${copy}/service`, mean)
    : mean;
}

/** Under a `hold` the moves decide the order, so service takes no time. */
function serviceTime({ scenario, holds }: SimulationState, { lane, slowness }: ProcessRecord): Micros {
  return holds > 0 ? 0 : slowness + (lane < scenario.processes.length ? (scenario.model.service ?? 0) : 0);
}
