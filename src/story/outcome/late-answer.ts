/** Finds a timeout that is shorter than the wait for its answer. */
import type { Words } from '#say';
import * as strings from '#strings/work.ts';
import { roundedLength } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import { endsOf, sendsOf } from '../find-messages.ts';
import { isRoutine } from '../notable.ts';
import { captionOf, timerWords } from '../path/message-words.ts';

interface RoundTrip {
  readonly request: EventId;
  /** The first to arrive. */
  readonly answer: EventId;
  /** A timer that was set with the request, and fired before the answer. */
  readonly timer: EventId | undefined;
}

const MAX_READ = 4_000;

/** A type of request whose answers mostly come after a timeout, and never lead to anything. Empty if there is none. */
export function tellLateAnswer(run: Simulation, { from, until = run.reached }: Job): Words {
  const { trace } = run;
  const isUsed = ({ answer }: RoundTrip) =>
    sendsOf(trace, answer).length > 0 || trace.calls(answer).some((id) => trace.cause(id) === answer);
  const isDisturbed = trace
    .landmarks(0, trace.countAt(until))
    .some((id) => trace.kind(id) === 'crash' || (trace.kind(id) === 'lost' && trace.at(id) >= from));
  if (isDisturbed) return '';
  // A timer that sends the next message of a series sets a pace, and waits for nothing.
  const isTimeout = ({ timer, request }: RoundTrip) =>
    timer !== undefined &&
    sendsOf(trace, timer).every(
      (id) =>
        trace.word(id) !== trace.word(request) ||
        captionOf(run, id) === captionOf(run, request) ||
        trace.kind(timer + 1) === 'step',
    );
  const firstSent = (type: string) => eventsOfKind(trace, 'send').findIndex((id) => trace.word(id) === type);
  const all = roundTripsSince(run, from).filter(({ request }) => trace.at(request) < until);
  for (const type of new Set(all.map(({ request }) => trace.word(request)))) {
    const trips = all.filter(({ request }) => trace.word(request) === type);
    const late = trips.filter(isTimeout);
    if (late[0]?.timer === undefined || 2 * late.length <= trips.length || trips.some(isUsed)) continue;
    const { request, timer, answer } = late[0];
    // A client's next request follows a reply, but does not answer it.
    if (firstSent(trace.word(answer)) < firstSent(type)) continue;
    const after = (id: EventId) => roundedLength(trace.at(id) - trace.at(request));
    return strings.answersTooLate(
      endsOf(trace, request).from,
      captionOf(run, request),
      after(answer),
      timerWords(run, trace.word(timer)),
      after(timer),
    );
  }
  return '';
}

function roundTripsSince(run: Simulation, from: TrueTime): readonly RoundTrip[] {
  const { trace } = run;
  const first = trace.countAt(from - 1);
  /** For a send, by lane: the last send of that process in the chain of messages that led to it. */
  const chains = new Map<EventId, ReadonlyMap<number, EventId>>();
  /** Both by the event whose handling sent the request. */
  const timers = new Map<EventId, EventId>();
  const trips = new Map<EventId, RoundTrip>();
  for (let id = first; id < Math.min(trace.length, first + MAX_READ); id += 1) {
    const cause = trace.cause(id);
    const kind = trace.kind(id);
    if (kind === 'timer') timers.set(cause, id);
    if (kind === 'send' && trace.to(id) !== trace.lane(id))
      chains.set(id, new Map(chains.get(trace.cause(Math.max(cause, 0)))).set(trace.lane(id), id));
    const request = kind === 'receive' ? chains.get(cause)?.get(trace.lane(id)) : undefined;
    if (request === undefined || trips.has(trace.cause(request)) || isRoutine(run, request)) continue;
    trips.set(trace.cause(request), { request, answer: id, timer: timers.get(trace.cause(request)) });
  }
  return [...trips.values()];
}
