/** Outboxes repeat each message, and services recognize a repetition. */
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type RunSoFar,
  type Tolerance,
  tolerated,
} from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { ORDERS, SERVICES } from '../algorithm/options.ts';
import { lostStep } from './outcome.ts';

type Run = RunSoFar & { readonly hit: readonly EventId[] };

export const tolerance: Tolerance = {
  ofFault: (fault, run) => (lostStep(run) ? undefined : (ofMessages(fault, run) ?? ofService(fault, run))),
};

function ofMessages({ kind }: Fault, { trace, hit }: Run): Why | undefined {
  const between = hit.filter((id) => trace.from(id) < trace.serverCount && trace.to(id) < trace.serverCount);
  const event = between.find((id) => trace.word(id) !== 'Ack');
  const send = event ?? between[0];
  if (send === undefined) {
    const isOrder = kind === 'duplicate' && hit.some((id) => trace.word(id) === 'PlaceOrder');
    return tolerated(isOrder && `${ORDERS} knows each request by its number, so the copy creates no second order.`);
  }
  const from = trace.lanes[trace.from(send)] ?? '';
  const to = trace.lanes[trace.to(send)] ?? '';
  if (event === undefined) {
    const isRepeated = kind !== 'duplicate' && stepsIn('ignore', trace, { process: from }).some(({ id }) => id > send);
    return tolerated(
      isRepeated && `Without an ack, ${to} sends its message again, but ${from} recognizes it and takes no step twice.`,
    );
  }
  if (kind === 'duplicate') return tolerated(`${to} records what it did for each order, so it takes no step twice.`);
  if (kind === 'delay') return tolerated(`A saga has no deadline: ${to} takes its step whenever the message arrives.`);
  return tolerated(`${from} keeps its message in its outbox, and sends it again until ${to} acknowledges it.`);
}

function ofService(fault: Fault, { trace }: Run): Why | undefined {
  if (!('process' in fault) || !SERVICES.includes(fault.process)) return undefined;
  const { process, at } = fault;
  if (fault.kind === 'wipe') return tolerated(`${process} has committed no step yet, so it has no order to forget.`);
  if (fault.kind === 'trigger')
    return tolerated('A message may be sent early or twice: its receiver takes each step only once.');
  const isBack = eventsOfKind(trace, 'restart').some(
    (id) => trace.at(id) > at && trace.lanes[trace.lane(id)] === process,
  );
  const isNeeded = stepsIn('decide', trace).some((step) => step.at > at);
  return tolerated(
    fault.kind === 'crash' &&
      isBack &&
      isNeeded &&
      `${process} keeps its steps and its outbox on disk, so it carries on after its restart.`,
  );
}
