/** One fault and what followed it, as the conditions and sentences of a `reasonTable` read them. */
import { memoize } from '../../base/memoize.ts';
import type { Fault, ProcessId, TrueTime } from '../../model/scenario.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { FaultedRun, FinishedRun } from '../protocol/tolerance.ts';
import type { DetailOf, MessageSpecs, PayloadOf, StepSpecs } from './messages.ts';
import { type FoundMessage, type FoundStep, readerOf } from './reader.ts';
import { eventsOfKind } from './work.ts';

/** The send or the arrival of a message. */
export interface MessageSendOrArrival<
  Messages extends MessageSpecs = MessageSpecs,
  Type extends keyof Messages = keyof Messages,
> extends FoundMessage<PayloadOf<Messages[Type]>> {
  readonly id: EventId;
  readonly type: Type;
}

type StepQuery<Steps extends StepSpecs> = <Name extends keyof Steps & string>(
  name: Name,
  process?: ProcessId,
) => readonly FoundStep<DetailOf<Steps[Name]>>[];

/** Finds the messages of the given types, or all messages if no type is given. */
type MessageQuery<Messages extends MessageSpecs> = <Type extends keyof Messages & string = keyof Messages & string>(
  ...types: Type[]
) => readonly MessageSendOrArrival<Messages, Type>[];

export interface Incident<Messages extends MessageSpecs = MessageSpecs, Steps extends StepSpecs = StepSpecs>
  extends FinishedRun {
  readonly fault: Fault;
  /** The process that the fault names, or ''. */
  readonly process: ProcessId;
  /** The time at which the fault first has an effect. */
  readonly at: TrueTime;
  /** The end of the fault, or Infinity. */
  readonly until: TrueTime;
  /** The first message that the fault hits. If there is none, `send` is -1, and `type`, `from` and `to` are ''. */
  readonly send: EventId;
  readonly type: (keyof Messages & string) | '';
  readonly from: ProcessId;
  readonly to: ProcessId;
  /** The payload of that message, if it has one of these types. */
  payload<Type extends keyof Messages & string>(...types: Type[]): PayloadOf<Messages[Type]> | undefined;
  /** `hit` finds the messages that the fault loses, delays or duplicates. `arrivals` lists their arrivals. */
  readonly hit: MessageQuery<Messages>;
  readonly arrivals: readonly MessageSendOrArrival<Messages>[];
  /** `sent`, `received` and `steps` search the whole run. */
  readonly sent: MessageQuery<Messages>;
  readonly received: MessageQuery<Messages>;
  readonly steps: StepQuery<Steps>;
  /** `earlier` finds the steps before `at`, `later` those after it, and `meanwhile` those between `at` and `until`. */
  readonly earlier: StepQuery<Steps>;
  readonly later: StepQuery<Steps>;
  readonly meanwhile: StepQuery<Steps>;
  /** The first restart event of the fault's process after `at`. */
  readonly restart: EventId | undefined;
}

const { stepsIn } = readerOf<MessageSpecs, StepSpecs>({}, {});

export const incidentOf = memoize(({ start, hit, ...run }: FaultedRun): Incident => {
  const { fault, trace } = run;
  const process = 'process' in fault ? fault.process : '';
  const until = ('until' in fault ? fault.until : undefined) ?? Infinity;
  const query =
    (ids: readonly EventId[]) =>
    <Type extends string>(...types: Type[]) =>
      ids
        .filter((id) => types.length === 0 || types.some((type) => type === trace.word(id)))
        .map((id) => passageAt<Type>(trace, id));
  const steps: Incident['steps'] = (name, process) => stepsIn(name, trace, process === undefined ? {} : { process });
  const later: Incident['later'] = (name, process) => steps(name, process).filter(({ id }) => id > start);
  const [first] = query(hit.slice(0, 1))();
  const { send = -1, type = '', from = '', to = '' } = first ?? {};
  const receives = eventsOfKind(trace, 'receive');
  const isHit = new Set(hit);
  return {
    ...run,
    process,
    at: trace.at(start),
    until,
    send,
    type,
    from,
    to,
    payload: (...types) => query(hit.slice(0, 1))(...types)[0]?.payload,
    hit: query(hit),
    arrivals: query(receives.filter((id) => isHit.has(trace.cause(id))))(),
    sent: query(eventsOfKind(trace, 'send')),
    received: query(receives),
    steps,
    earlier: (name, process) => steps(name, process).filter(({ id }) => id < start),
    later,
    meanwhile: (name, process) => later(name, process).filter(({ at }) => at < until),
    restart: eventsOfKind(trace, 'restart').find((id) => id > start && trace.lanes[trace.lane(id)] === process),
  };
});

function passageAt<Type extends string>(trace: Trace, id: EventId): MessageSendOrArrival<MessageSpecs, Type> {
  const [from = '', to = ''] = [trace.lanes[trace.from(id)], trace.lanes[trace.to(id)]];
  const send = trace.kind(id) === 'send' ? id : trace.cause(id);
  // The caller has selected the event by its type.
  return { id, send, at: trace.at(id), from, to, type: trace.word(id), payload: trace.extra(id) } as never;
}
