/** Messages that wait at a paused process. The trace tells only when they are read, so their arrows end there. */

import { waitingMessage } from '#strings/scene.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { AnnotationInput } from '../labels/annotation-input.ts';
import { spanAt } from '../lanes/lane-spans.ts';
import type { Flight } from './endings.ts';

type Lanes = Pick<AnnotationInput, 'trace' | 'spans'>;

/** Whether the message ends just as its receiver's pause does, or neither has ended. `end` is −1 for none. */
export function isWaiting({ trace, spans }: Lanes, send: EventId, end: EventId): boolean {
  const at = end < 0 ? Infinity : trace.at(end);
  const outages = spans.lanes[trace.to(send)]?.outages ?? [];
  const outage = end < 0 ? outages.at(-1) : spanAt(outages, at - 1);
  return outage?.kind === 'paused' && outage.to === at && trace.at(send) < at;
}

/** The captions and the lit labels of waiting messages say that they wait. */
export function withWaits(
  input: AnnotationInput,
  flights: readonly Flight[],
): Pick<AnnotationInput, 'say' | 'spotlight'> {
  const { say, spotlight } = input;
  const waiting = new Set(flights.filter(({ send, end }) => isWaiting(input, send, end)).map(({ send }) => send));
  if (waiting.size === 0) return input;
  const worded = (send: EventId, words: string) => (words && waiting.has(send) ? waitingMessage(words) : words);
  return {
    say: say && ((send) => worded(send, say(send))),
    spotlight: spotlight && {
      ...spotlight,
      messages: spotlight.messages.map((one) => ({ ...one, words: worded(one.send, one.words) })),
    },
  };
}
