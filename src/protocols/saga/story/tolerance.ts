import { say } from '#say';
import { isSame } from '../../../core/base/is-same.ts';
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  type Tolerance,
  type Trace,
  type Why,
} from '../../../core/sim/define.ts';
import { messageAt, stepsIn } from '../algorithm/messages.ts';
import { SERVICES } from '../algorithm/options.ts';
import { lostStep } from './outcome.ts';

export const tolerance: Tolerance = {
  despite: ['no-outbox', 'compensation-not-idempotent', 'no-compensation'],
  ofFault: (fault, run) => (lostStep(run) ? undefined : ofMessages(fault, run) || ofService(fault, run)),
};

function ofMessages({ kind }: Fault, { trace, hit }: FaultedRun): Why {
  const between = hit.filter((id) => trace.from(id) < trace.serverCount && trace.to(id) < trace.serverCount);
  const event = between.find((id) => trace.word(id) !== 'Ack');
  const send = event ?? between[0];
  if (send === undefined) return undefined;
  const from = trace.lanes[trace.from(send)] ?? '';
  const to = trace.lanes[trace.to(send)] ?? '';
  const ignored = trace.steps('ignore').map((id) => trace.cause(id));
  if (event === undefined) {
    const original = trace.cause(trace.cause(send));
    const isRepeated = kind !== 'duplicate' && repeatsOf(trace, original).some((id) => ignored.includes(id));
    return (
      isRepeated &&
      say`Without an ack, ${to} sends its message again, but ${from} recognizes it and takes no step twice.`
    );
  }
  const [arrival, copy] = arrivalsOf(trace, send);
  if (kind === 'duplicate')
    return (
      copy !== undefined &&
      ignored.includes(copy) &&
      say`${to} records what it did for each order, so it takes no step twice.`
    );
  const [repeat = Infinity] = repeatsOf(trace, send);
  if (repeat < (arrival ?? Infinity))
    return say`${from} keeps its message in its outbox, and sends it again until ${to} acknowledges it.`;
  const isTaken = kind === 'delay' && arrival !== undefined && !ignored.includes(arrival);
  return isTaken && say`A saga has no deadline: ${to} takes its step whenever the message arrives.`;
}

function arrivalsOf(trace: Trace, send: EventId): readonly EventId[] {
  return eventsOfKind(trace, 'receive').filter((id) => trace.cause(id) === send);
}

/** The arrivals of the same message, sent again later. */
function repeatsOf(trace: Trace, send: EventId): readonly EventId[] {
  return eventsOfKind(trace, 'receive').filter(
    (id) => trace.cause(id) > send && isSame(messageAt(trace, trace.cause(id)), messageAt(trace, send)),
  );
}

function ofService(fault: Fault, { scenario: { flaws }, trace }: FaultedRun): Why {
  if (!('process' in fault) || !SERVICES.includes(fault.process)) return undefined;
  const { process, at } = fault;
  if (fault.kind === 'trigger')
    return (
      !flaws.includes('compensation-not-idempotent') &&
      'A message may be sent early or twice: its receiver takes each step only once.'
    );
  const isBack = eventsOfKind(trace, 'restart').some(
    (id) => trace.at(id) > at && trace.lanes[trace.lane(id)] === process,
  );
  const isNeeded = stepsIn('decide', trace).some((step) => step.at > at);
  const carriesOn = eventsOfKind(trace, 'send').some(
    (id) => trace.at(id) > at && trace.lanes[trace.from(id)] === process,
  );
  return (
    fault.kind === 'crash' &&
    !flaws.includes('no-outbox') &&
    carriesOn &&
    isBack &&
    isNeeded &&
    say`${process} keeps its steps and its outbox on disk, so it carries on after its restart.`
  );
}
