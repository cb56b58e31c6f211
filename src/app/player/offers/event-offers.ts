/** The faults that a message or an event offers: right after it, or on all messages like it. */
import * as strings from '#strings/staging.ts';
import type { Fault, Micros } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { passingWorld, type Simulation } from '../../../core/sim/engine/simulation.ts';
import { toUnresolvedLine } from '../../../core/sim/staging/written.ts';
import { endsOf, fateOf } from '../../../story/find-messages.ts';
import { withNames } from '../../../story/names.ts';
import { likeMessage } from '../../../story/staging/name-event.ts';
import { type EditPoint, faultOffer, type Offer } from './offer.ts';

/** A fault of the event's own process. */
export function afterOffer(
  run: Simulation,
  event: EventId,
  title: string,
  kind: 'crash' | 'pause' | 'isolate' = 'crash',
): Offer {
  const point = pointAt(run, event);
  const process = run.trace.lanes[run.trace.lane(event)] ?? '';
  return faultOffer(point, withNames(run, title), { kind, process, at: point.at + 1, afterEvent: event });
}

export function crashOffers(run: Simulation, send: EventId): readonly Offer[] {
  const fate = fateOf(run.trace, send);
  const sender = afterOffer(run, send, strings.crashTheSender);
  return fate !== undefined && run.trace.kind(fate) === 'receive'
    ? [sender, afterOffer(run, fate, strings.crashTheReceiver)]
    : [sender];
}

/** From this message's step on: all like it, those of its sender, and those to its receiver. */
export function likeOffers(
  run: Simulation,
  send: EventId,
  action: { readonly kind: 'drop' } | { readonly kind: 'delay'; readonly by: Micros },
): readonly Offer[] {
  const text = likeMessage(run, send);
  const { from, to } = endsOf(run.trace, send);
  const point = pointAt(run, send);
  const offer = (title: string, message: string): Offer => {
    const fault = toUnresolvedLine<Fault>({ line: { ...action, message, at: point.at } }, run.scenario);
    return faultOffer(point, withNames(run, title), fault);
  };
  const title = action.kind === 'drop' ? strings.dropAll : strings.delayAll;
  return [
    offer(title, text),
    offer(strings.onlyFrom(title, from), `${text} from ${from}`),
    offer(strings.onlyTo(title, to), `${text} to ${to}`),
  ];
}

function pointAt(run: Simulation, event: EventId): EditPoint {
  const at = run.trace.at(event);
  return { protocol: run.protocol, scenario: run.scenario, trace: run.trace, world: passingWorld(run, at), at };
}
