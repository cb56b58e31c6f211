/** Sentences and titles for the events that a protocol does not tell itself, as with code of one's own. */

import { fromTrace, type Words } from '#say';
import * as strings from '#strings/moments.ts';
import * as scene from '#strings/scene.ts';
import { asSentence } from '../../core/base/words.ts';
import { holdAt } from '../../core/hand/play.ts';
import { operationText, resultText } from '../../core/model/trace/operation-text.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { TraceEvent } from '../../core/model/trace/trace-event.ts';
import { isNarrated } from '../../core/sim/changes/changed-protocol.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { topicsOf } from '../../core/sim/goal/goal-situation.ts';
import { isTransportStep } from '../../core/sim/network/transport/steps.ts';
import type { Telling } from '../../core/sim/protocol/telling.ts';
import { endsOf, handlerOf } from '../find-messages.ts';
import { beginsFact } from '../history/facts.ts';
import { faultOccurrencesAt } from './fault-occurrences.ts';
import { fittingAt } from './fit.ts';
import { causeText, tellHandler, tellRestart } from './handler-telling.ts';
import { isOwnCall } from './own-calls.ts';
import { tellFault, tellLoss } from './tell-fault.ts';

const MAX_STEPS = 2;
/** The first queue of this length is told. */
const LONG_QUEUE = 5;

export function defaultTelling(simulation: Simulation, event: TraceEvent): Telling | undefined {
  const { scenario, protocol, trace } = simulation;
  const { process = '' } = event;
  const isUntold = !isNarrated(protocol);
  const isOwn = () => isOwnCall(simulation, event.id);
  // Under a hold nothing is routine: each move gets a sentence.
  const isMove = holdAt(scenario, event.at) !== undefined;
  switch (event.kind) {
    case 'step': {
      const sentence = isUntold ? protocol.sentence(event) : undefined;
      if (sentence === undefined) {
        const fact = beginsFact(simulation, event.id) && protocol.sentence(event);
        return fact ? { text: fromTrace(asSentence(fact)), weight: 'detail' } : undefined;
      }
      // A changed disk is the news of a restart, and not the role.
      const { cause } = event;
      if (cause !== undefined && trace.kind(cause) === 'restart' && tellRestart(simulation, trace.seen(cause)))
        return undefined;

      return {
        ...tellHandler(simulation, event, fromTrace(asSentence(sentence))),
        weight: event.at === 0 ? 'detail' : takesLead(protocol, event) ? 'key' : 'turn',
      };
    }
    case 'invoke':
    case 'respond': {
      const isAnswer = event.kind === 'respond';
      const text = () => (isAnswer ? answerText : requestText)(trace, event.operation);
      if (isUntold || isOwn()) return { text: text(), weight: isAnswer ? 'key' : 'turn' };
      const isInGoal = protocol.situations.some(({ goal }) => goal && topicsOf(goal).includes(event.kind));
      return isInGoal || (!isAnswer && beginsFact(simulation, event.id))
        ? { text: text(), weight: 'detail' }
        : undefined;
    }
    case 'restart':
      return isUntold ? tellRestart(simulation, event) : undefined;
    case 'queued':
      return isFirst(trace, event, (id) => trace.extra(id) === LONG_QUEUE)
        ? { text: strings.queueHas(endsOf(trace, event.id).to, LONG_QUEUE), title: strings.queueGrows, weight: 'turn' }
        : undefined;
    case 'lost': {
      const isFault = faultOccurrencesAt(simulation, event.at).some((occurrence) => occurrence.event === event.id);
      if (isFirst(trace, event, (id) => trace.word(id) === 'overflow'))
        return { text: tellLoss(simulation, event.id), weight: 'turn' };
      if (!isMove || isFault) return undefined;
      const { from, to } = endsOf(trace, event.id);
      return { text: scene.isLost(from, to) };
    }
    case 'timer':
    case 'receive': {
      const isRoutine =
        event.kind === 'receive' && isUntold && protocol.isRoutine?.(event.type, event.payload) === true;
      if (isUntold && !isRoutine) return tellHandler(simulation, event);
      if (!isMove || (event.kind === 'receive' && event.from === process)) return undefined;
      const cause = causeText(simulation, event.id, process);
      return {
        text: fittingAt(simulation, event.at, [cause, ...stepTexts(simulation, event)], [cause]),
        weight: 'detail',
      };
    }
    default:
      return undefined;
  }
}

/** Whether the event is the first of its kind that matches. */
function isFirst(trace: Trace, { id: event, kind }: TraceEvent, matches: (id: number) => boolean): boolean {
  if (!matches(event)) return false;
  let id = trace.next(kind, 0);
  while (!matches(id)) id = trace.next(kind, id + 1);
  return id === event;
}

/** What the process does on a message or a timeout. Any other step says more than a change of role. */
export function stepTexts({ trace, protocol }: Simulation, { id, at }: TraceEvent): readonly Words[] {
  const later = Array.from({ length: trace.countAt(at) - id - 1 }, (_, place) => id + 1 + place);
  const steps = later.filter(
    (one) => trace.kind(one) === 'step' && handlerOf(trace, one) === id && !isTransportStep(trace, one),
  );
  const others = steps.filter((one) => trace.word(one) !== 'role');
  return (others.length > 0 ? others : steps)
    .slice(0, MAX_STEPS)
    .map((one) => fromTrace(asSentence(protocol.sentence(trace.seen(one)) ?? '')));
}

export function takesLead({ roles }: Simulation['protocol'], event: TraceEvent): boolean {
  return (
    event.kind === 'step' &&
    event.name === 'role' &&
    roles.some(({ id, tone }) => id === event.detail.role && tone === 'leading')
  );
}

function requestText(trace: Trace, operation: number): Words {
  const asked = trace.asked(operation);
  const request = operationText(asked);
  return asked.via ? strings.asksServer(asked.client, request, asked.via) : strings.asks(asked.client, request);
}

function answerText(trace: Trace, operation: number): Words {
  const asked = trace.asked(operation);
  const answer = trace.answered(operation);
  const request = operationText(asked);
  if (answer?.status === 'fail') return strings.fails(asked.client, request);
  if (answer?.status !== 'ok') return strings.staysUnknown(asked.client, request);
  if (answer.result === null && asked.op !== 'read') return strings.isConfirmed(asked.client, request);
  return strings.getsAnswer(asked.client, request, answer.result === null ? scene.nothing : resultText(answer.result));
}

export function defaultTitle(simulation: Simulation, event: TraceEvent): Words {
  const { trace } = simulation;
  const { process = '' } = event;
  const occurrence = faultOccurrencesAt(simulation, event.at).find(({ events }) => events.includes(event.id));
  if (occurrence !== undefined) return tellFault(simulation, occurrence).title;
  switch (event.kind) {
    case 'lost':
      return strings.messageLost;
    case 'invoke':
      return operationText(trace.asked(event.operation));
    case 'respond':
      return (trace.answered(event.operation)?.status === 'ok' ? strings.answerTo : strings.noSuccess)(
        operationText(trace.asked(event.operation)),
      );
    case 'step':
      return `${process}: ${event.name === 'role' ? event.detail.role : event.name}`;
    default:
      return trace.word(event.id) || process;
  }
}
