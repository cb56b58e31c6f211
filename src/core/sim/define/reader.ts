/** Typed access to a protocol's messages and steps in a trace, for claims, sentences and figures. */

import type { Json, ProcessId, TrueTime } from '../../model/scenario.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId, TraceEvent } from '../../model/trace/trace-event.ts';
import { isTransportDetail, isTransportStep } from '../network/transport/steps.ts';
import type { DetailOf, MessageSpecs, PayloadOf, StepSpecs } from './messages.ts';

/** A union with one member per message type. */
export type MessagesOf<Messages extends MessageSpecs> = {
  [Type in keyof Messages & string]: { readonly type: Type; readonly payload: PayloadOf<Messages[Type]> };
}[keyof Messages & string];

/** A union with one member per step name. */
export type StepsOf<Steps extends StepSpecs> = {
  [Name in keyof Steps & string]: {
    readonly id: EventId;
    readonly at: TrueTime;
    readonly process: ProcessId;
    readonly name: Name;
    readonly detail: DetailOf<Steps[Name]>;
  };
}[keyof Steps & string];

/** The event type for a claim whose `on` lists only these step names, by default all. */
export type Step<Steps extends StepSpecs, Name extends keyof Steps & string = keyof Steps & string> = Pick<
  TraceEvent,
  'cause' | 'clock' | 'lamport' | 'vector'
> & { readonly kind: 'step' } & StepsOf<Pick<Steps, Name>>;

export interface FoundStep<Detail> {
  readonly id: EventId;
  readonly at: TrueTime;
  readonly process: ProcessId;
  readonly detail: Detail;
}

export interface FoundMessage<Payload> {
  /** The event that sent it. */
  readonly send: EventId;
  /** When it was sent, or for a search of arrivals when it arrived. */
  readonly at: TrueTime;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly payload: Payload;
}

/** A search for something recent reads at most so many events, so that its cost does not grow with the run. */
export const MAX_LOOK_BACK = 4_000;

/** Restricts a search of the trace. The default is the whole trace. */
interface StepFilter {
  readonly events?: number;
  readonly process?: ProcessId;
  /** Starts at the last match before this time. */
  readonly since?: TrueTime;
  /** Returns at most this many matches, the latest ones. */
  readonly latest?: number;
}

/** Events searched per block, going backwards from the end. */
const BLOCK = 256;

function idsIn(
  name: string,
  trace: Trace,
  { events = trace.length, process, since = 0, latest = Infinity }: StepFilter,
  fits?: (id: EventId) => boolean,
): EventId[] {
  const found: EventId[] = [];
  for (let end = Math.min(events, trace.length); end > 0; end -= BLOCK) {
    for (const id of trace.steps(name, Math.max(0, end - BLOCK), end).reverse()) {
      if (isTransportStep(trace, id) || (process !== undefined && trace.lanes[trace.lane(id)] !== process)) continue;
      if (fits?.(id) === false) continue;
      if (found.push(id) === latest || trace.at(id) < since) return found.reverse();
    }
  }
  return found.reverse();
}

function lastMessage<Payload>(
  kind: 'send' | 'receive',
  type: string,
  trace: Trace,
  where: (message: FoundMessage<Payload>) => boolean = () => true,
): FoundMessage<Payload> | undefined {
  for (let id = trace.length - 1; id >= Math.max(0, trace.length - MAX_LOOK_BACK); id -= 1) {
    if (trace.kind(id) !== kind || trace.word(id) !== type) continue;
    const send = kind === 'send' ? id : trace.cause(id);
    const ends = { from: trace.lanes[trace.from(id)] ?? '', to: trace.lanes[trace.to(id)] ?? '' };
    const found = { send, at: trace.at(id), ...ends, payload: trace.extra(id) as Payload };
    if (where(found)) return found;
  }
  return undefined;
}

/** Excludes transport steps, which may have the same names. */
export function isProtocolStep(event: TraceEvent): event is TraceEvent & { readonly kind: 'step' } {
  return event.kind === 'step' && !isTransportDetail(event.detail);
}

/**
 * Each reader returns undefined for an event that does not match. The casts are safe because `senderOf` and `stepperOf`
 * wrote the trace from the same tables.
 */
export function readerOf<Messages extends MessageSpecs, Steps extends StepSpecs>(messages: Messages, steps: Steps) {
  const foundStep = <Name extends keyof Steps>(trace: Trace, id: EventId): FoundStep<DetailOf<Steps[Name]>> => ({
    id,
    at: trace.at(id),
    process: trace.lanes[trace.lane(id)] ?? '',
    detail: trace.extra(id) as DetailOf<Steps[Name]>,
  });
  const latest =
    (kind: 'send' | 'receive') =>
    <Type extends keyof Messages & string>(
      type: Type,
      trace: Trace,
      where?: (message: FoundMessage<PayloadOf<Messages[Type]>>) => boolean,
    ) =>
      lastMessage(kind, type, trace, where);
  return {
    /** The latest recent message of this type that fits. Finding none does not prove that there was none. */
    lastSent: latest('send'),
    lastReceived: latest('receive'),
    /** The latest step with this name that fits, of any age. */
    lastStep: <Name extends keyof Steps & string>(
      name: Name,
      trace: Trace,
      where: (step: FoundStep<DetailOf<Steps[Name]>>) => boolean = () => true,
    ): FoundStep<DetailOf<Steps[Name]>> | undefined => {
      const [id] = idsIn(name, trace, { latest: 1 }, (one) => where(foundStep<Name>(trace, one)));
      return id === undefined ? undefined : foundStep<Name>(trace, id);
    },
    /** Takes a message in flight, or a `send` or `receive` event. */
    messageOf: (carrier: { readonly type: string; readonly payload: Json }): MessagesOf<Messages> | undefined =>
      Object.hasOwn(messages, carrier.type) ? (carrier as MessagesOf<Messages>) : undefined,
    /** The message that an event sends. Avoids building the event object, so it suits scans. */
    messageAt: (trace: Trace, id: EventId): MessagesOf<Messages> | undefined =>
      trace.kind(id) === 'send' && Object.hasOwn(messages, trace.word(id))
        ? ({ type: trace.word(id), payload: trace.extra(id) } as MessagesOf<Messages>)
        : undefined,
    stepOf: (event: TraceEvent): StepsOf<Steps> | undefined =>
      isProtocolStep(event) && Object.hasOwn(steps, event.name) ? (event as unknown as StepsOf<Steps>) : undefined,
    stepAt: (trace: Trace, id: EventId): StepsOf<Steps> | undefined => {
      if (trace.kind(id) !== 'step' || !Object.hasOwn(steps, trace.word(id)) || isTransportStep(trace, id))
        return undefined;
      const process = trace.lanes[trace.lane(id)] ?? '';
      return { id, at: trace.at(id), process, name: trace.word(id), detail: trace.extra(id) } as StepsOf<Steps>;
    },
    /** The event's detail, if it is a step with this name. */
    detailOf: <Name extends keyof Steps & string>(name: Name, event: TraceEvent): DetailOf<Steps[Name]> | undefined =>
      isProtocolStep(event) && event.name === name ? (event.detail as DetailOf<Steps[Name]>) : undefined,
    /** The steps with this name that pass the filter, oldest first. */
    stepsIn: <Name extends keyof Steps & string>(
      name: Name,
      trace: Trace,
      filter: StepFilter = {},
    ): FoundStep<DetailOf<Steps[Name]>>[] => idsIn(name, trace, filter).map((id) => foundStep<Name>(trace, id)),
    /** The payload, if the event sends or receives a message of this type. */
    payloadAt: <Type extends keyof Messages & string>(
      type: Type,
      trace: Trace,
      id: EventId,
    ): PayloadOf<Messages[Type]> | undefined => {
      // The cause of an event without one is −1.
      const kind = id < 0 ? undefined : trace.kind(id);
      if ((kind !== 'send' && kind !== 'receive') || trace.word(id) !== type) return undefined;
      return trace.extra(id) as PayloadOf<Messages[Type]>;
    },
  };
}
