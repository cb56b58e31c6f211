/** A protocol's sentences as a table, with one entry for each step, arrival or other event that it tells. */

import { own } from '../../base/own.ts';
import type { ProcessId } from '../../model/scenario.ts';
import type { EventKind, TraceEvent } from '../../model/trace/trace-event.ts';
import type { Occasion, Telling } from '../protocol/telling.ts';
import type { DetailOf, MessageSpecs, PayloadOf, StepSpecs } from './messages.ts';
import { isProtocolStep } from './reader.ts';

export interface AtStep<Detail> extends Occasion {
  readonly detail: Detail;
}

export interface AtArrival<Payload> extends Occasion {
  readonly from: ProcessId;
  readonly payload: Payload;
}

export interface AtEvent<Kind extends EventKind> extends Occasion {
  readonly event: TraceEvent & { readonly kind: Kind };
}

/** Returns undefined for a routine event. */
type Teller<At> = (at: At) => Telling | undefined;

export interface Narration<Messages extends MessageSpecs, Steps extends StepSpecs> {
  readonly steps?: { readonly [Name in keyof Steps]?: Teller<AtStep<DetailOf<Steps[Name]>>> };
  /** By the role that the process takes. The kernel records this step for a new epoch too. */
  readonly roles?: Readonly<Record<string, Teller<Occasion>>>;
  readonly arrivals?: { readonly [Type in keyof Messages]?: Teller<AtArrival<PayloadOf<Messages[Type]>>> };
  /** Rules on which no sentence rests, such as the length of a timer that every step sets. */
  readonly despite?: Telling['despite'];
  /** By kind, for the events that the other parts leave untold. */
  readonly events?: { readonly [Kind in EventKind]?: Teller<AtEvent<Kind>> };
}

/** The protocol's `tell`. */
export function narration<Messages extends MessageSpecs, Steps extends StepSpecs>(
  table: Narration<Messages, Steps>,
): Teller<Occasion> {
  const { steps = {}, roles = {}, arrivals = {}, events = {}, despite } = table;
  // An entry is found by the name of its step, message or kind, so it gets the data that it declares.
  const tell = (part: Readonly<Record<string, Teller<never> | undefined>>, name: string, at: Occasion, data = {}) =>
    own(part, name)?.({ ...at, ...data } as never);
  const tellByName = (at: Occasion) => {
    const { event } = at;
    if (event.kind === 'receive') return tell(arrivals, event.type, at, { from: event.from, payload: event.payload });
    if (!isProtocolStep(event)) return undefined;
    const { name, detail } = event;
    return name === 'role' ? tell(roles, String(detail.role), at) : tell(steps, name, at, { detail });
  };
  return (at) => {
    const told = tellByName(at) ?? tell(events, at.event.kind, at);
    return told && despite ? { ...told, despite: [...despite, ...(told.despite ?? [])] } : told;
  };
}
