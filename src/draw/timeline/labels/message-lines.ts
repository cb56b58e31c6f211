/** The lines of message arrows, which labels either name or avoid. */

import type { TrueTime } from '../../../core/model/scenario.ts';
import { shown } from '../axes/scale.ts';
import { isHit } from '../faults/fault-words.ts';
import { linesOf } from '../messages/captions.ts';
import type { Flight } from '../messages/endings.ts';
import { flightsIn } from '../messages/flights.ts';
import { linesAhead } from '../messages/under-way.ts';
import { withWaits } from '../messages/waiting.ts';
import { isLit } from '../moment/spotlight.ts';
import type { AnnotationInput } from './annotation-input.ts';

/** If more than these are in view, no captions are drawn: few would fit, and placing them would be slow. */
const MAX = { events: 3000, arrows: 160 } as const;

/** `lines` are the messages sent by `now`. Of those, `ahead` are still in flight, and `others` are not highlighted. */
export function messagesOf(input: AnnotationInput, now: TrueTime) {
  const { trace } = input;
  const isSent = ({ send }: Flight) => trace.at(send) <= now;
  const isUnderWay = ({ end }: Flight) =>
    (input.hidesFuture || input.until < Infinity) && (end < 0 || trace.at(end) > now);
  const flights = flightsOf(input).filter((one) => isSent(one) && !isUnderWay(one));
  const { say, spotlight } = withWaits(input, input.excerpt?.flights ?? flights);
  const travelling = (input.excerpt?.flights ?? []).filter(
    (one) => isSent(one) && isUnderWay(one) && !isLit(spotlight, one.send),
  );
  const ahead = input.isAsked ? [] : linesAhead(input, travelling, now);
  const lines = [...linesOf(input, flights), ...ahead];
  const others = lines.filter(({ sends }) => !sends.some((send) => isLit(spotlight, send)));
  return { say, spotlight, lines, ahead, others };
}

function flightsOf(input: AnnotationInput): readonly Flight[] {
  const { trace, scale, excerpt, reached, say } = input;
  const view = shown(scale);
  const isFew = say && trace.countAt(view.to) - trace.countAt(view.from) <= MAX.events;
  const all = excerpt?.flights ?? (isFew ? flightsIn(input, view, MAX.arrows, () => true) : undefined) ?? [];
  const flights = all.filter(({ send, end, ink }) => {
    const at = trace.at(Math.max(send, end));
    return (ink !== 'faint' || isHit(input, send)) && at <= reached && at >= view.from && trace.at(send) <= view.to;
  });
  return flights.length > MAX.arrows ? [] : flights;
}
