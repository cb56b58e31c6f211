/** Why one message may be lost, late or duplicated. */
import type { Words } from '#say';
import * as strings from '#strings/why.ts';
import { isSame } from '../../core/base/is-same.ts';
import { timeText } from '../../core/base/words.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Need } from '../../core/sim/protocol/tolerance.ts';
import { endsOf, handlerOf, sendsOf, triggeringMessage } from '../find-messages.ts';
import { isRoutine } from '../notable.ts';
import { captionOf } from '../path/message-words.ts';

export function tellMadeUp(
  run: Simulation,
  send: EventId,
  kind: 'drop' | 'delay',
  needs: readonly Need[],
): Words | undefined {
  const { trace } = run;
  const [arrival] = arrivalsOf(trace, send);
  const byOthers = isRoutine(run, send) ? undefined : needs.map((need) => tellOthers(trace, send, need)).find(Boolean);
  if (byOthers || kind === 'drop') return byOthers ?? tellRepeat(run, send);
  if (arrival !== undefined && trace.count('timer', send, arrival) === 0)
    return strings.isOnlyLate(captionOf(run, send), endsOf(trace, send).to);
  return trace.streams ? undefined : tellRepeat(run, send);
}

/** The message is a request to many, or an answer to one, and enough other answers of one type arrive before it. */
function tellOthers(trace: Trace, send: EventId, { among, count, by = among, noun, rule }: Need): Words | undefined {
  const trigger = triggeringMessage(trace, send);
  const roundOf = (request: EventId) => sendsOf(trace, request).filter((id) => trace.word(id) === trace.word(request));
  const isAnswer = roundOf(send).length === 1 && trigger !== undefined && trace.from(trigger) === trace.to(send);
  const request = isAnswer ? trigger : send;
  const { from: asker, to } = endsOf(trace, request);
  if (!by.includes(asker) || !among.includes(to)) return undefined;
  const others = roundOf(request).filter((id) => id !== request && among.includes(endsOf(trace, id).to));
  const answers = eventsOfKind(trace.prefix(arrivalsOf(trace, send)[0] ?? trace.length), 'receive').filter(
    (id) => trace.to(id) === trace.from(request) && others.includes(triggeringMessage(trace, trace.cause(id)) ?? -1),
  );
  const isPeer = among.includes(asker);
  const heard = new Set(answers.map((id) => trace.from(id))).size + Number(isPeer);
  if (heard < count || new Set(answers.map((id) => trace.word(id))).size !== 1) return undefined;
  return (isPeer ? strings.peersAnswer : strings.othersAnswer)(asker, heard, among.length, noun, rule);
}

/** The same message arrives in its place, or the next of a routine. A client may ask another server. */
export function tellRepeat(run: Simulation, send: EventId, since = 0): Words | undefined {
  const { trace } = run;
  const [own] = arrivalsOf(trace, send);
  if (trace.streams && own !== undefined)
    return strings.linkSendsAgain(captionOf(run, send), endsOf(trace, send).to, timeText(trace.at(own)));
  const isRegular = isRoutine(run, send);
  // A later answer to something else need not make up for this one.
  const isPeriodic = isRegular && trace.kind(Math.max(handlerOf(trace, send), 0)) !== 'receive';
  const arrival = eventsOfKind(trace.prefix(own ?? trace.length), 'receive').find(
    (id) =>
      trace.at(id) >= since &&
      trace.at(trace.cause(id)) > trace.at(send) &&
      trace.word(id) === trace.word(send) &&
      trace.from(id) === trace.from(send) &&
      (trace.to(id) === trace.to(send) ||
        (trace.from(send) >= trace.serverCount && sendsOf(trace, send).length === 1)) &&
      (isPeriodic || isSame(trace.extra(id), trace.extra(send))),
  );
  if (arrival === undefined) return undefined;
  const { from, to } = endsOf(trace, arrival);
  const request = triggeringMessage(trace, trace.cause(arrival));
  if (request !== undefined && trace.from(request) === trace.to(arrival) && !isRoutine(run, request))
    return strings.asksAgain(to, captionOf(run, request), captionOf(run, send), timeText(trace.at(arrival)));
  const tell = isRegular ? strings.nextArrives : strings.sendsAgain;
  return tell(from, captionOf(run, isRegular ? trace.cause(arrival) : send), to, timeText(trace.at(arrival)));
}

/** Its sender sends nothing of this type later, and so nothing that could stand in for it. */
export function tellNoRepeat(run: Simulation, send: EventId): Words | undefined {
  const { trace } = run;
  const isRepeat = (id: EventId) =>
    trace.at(id) > trace.at(send) && trace.from(id) === trace.from(send) && trace.word(id) === trace.word(send);
  if (trace.streams || arrivalsOf(trace, send).length > 0 || eventsOfKind(trace, 'send').some(isRepeat))
    return undefined;
  const { from, to } = endsOf(trace, send);
  return strings.isNotRepeated(from, captionOf(run, send), to);
}

export function tellCopy(run: Simulation, send: EventId): Words | undefined {
  const { trace } = run;
  const { to } = endsOf(trace, send);
  const [first, copy, ...more] = arrivalsOf(trace, send);
  if (trace.streams && first !== undefined && copy === undefined) return strings.linkDropsCopy(to);
  // The state of a user's code is not in its snapshot.
  if (copy === undefined || more.length > 0 || run.scenario.code) return undefined;
  const lane = trace.to(send);
  const end = trace.countAt(trace.at(copy));
  const later = Array.from({ length: end - copy - 1 }, (_, index) => copy + 1 + index).filter(
    (id) => trace.lane(id) === lane,
  );
  if (later.some((id) => trace.kind(id) !== 'send' || trace.to(id) !== trace.from(send))) return undefined;
  const state = passingWorld(run, trace.at(copy)).processes[lane];
  if (!isSame(state?.snapshotBefore?.context, state?.snapshot.context)) return undefined;
  return (later.length > 0 ? strings.answersCopy : strings.ignoresCopy)(to, captionOf(run, send));
}

function arrivalsOf(trace: Trace, send: EventId): readonly EventId[] {
  return eventsOfKind(trace, 'receive').filter((id) => trace.cause(id) === send);
}
