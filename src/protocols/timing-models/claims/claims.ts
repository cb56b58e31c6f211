/** A suspicion is false where the suspected process was up all the while. Whether that may happen depends on the timing model. */
import type { Claim, EventId, LiveWorld, Situation, TraceEvent } from '../../toolkit.ts';
import { boundedFrom, broken } from '../../toolkit.ts';
import { stepOf } from '../algorithm/messages.ts';
import { hasCollector } from '../algorithm/options.ts';

interface Exchange {
  readonly asked: { readonly at: number; readonly event: EventId } | undefined;
  /** A crash or a loss since then: the suspicion is right, or a matter of links. */
  readonly excused: boolean;
  /** On streams one loss delays all that comes after it. */
  readonly streamBroken: boolean;
  /** The last fault, and the last timer that one made run out early: that timer has not waited for the bound. */
  readonly fault: EventId;
  readonly triggered: EventId;
}

const START: Exchange = { asked: undefined, excused: false, streamBroken: false, fault: -1, triggered: -1 };
const ON = ['ask', 'suspect', 'crash', 'lost'];

export const noFalseSuspicion: Claim<Exchange> = {
  id: 'no-false-suspicion',
  claim: 'While delays are bounded and no message is lost, S1 never suspects a process that is up.',
  source: 'Dwork, Lynch, Stockmeyer 1988; Cachin, Guerraoui, Rodrigues 2011, §2.5',
  on: [...ON, 'fault', 'timer'],
  start: START,
  observe(memory, world, event) {
    const { asked } = memory;
    const suspected = falselySuspected(memory, world, event);
    const isPromised =
      !world.option('realTime') &&
      !world.mayBeLate &&
      !memory.streamBroken &&
      asked !== undefined &&
      asked.at >= boundedFrom(world.model);
    if (suspected === undefined || !isPromised || event.cause === memory.triggered)
      return [follow(memory, world, event), undefined];
    const message = `${event.process} suspects ${suspected}, which was up all the while`;
    return [memory, broken([asked.event, event.id], message)];
  },
  inapplicable: ({ triggered }, { scenario, hasSeen }) => {
    if (scenario.model.timing === 'asynchronous' || scenario.model.service) return 'delays have no bound.';
    if (hasCollector(scenario)) return 'the timing model does not bound garbage collection.';
    if (!hasSeen('false-suspicion')) return undefined;
    return triggered < 0 ? 'the false suspicion came while delays had no bound.' : 'a timer was made to run out early.';
  },
};

export const falseSuspicion: Situation<Exchange> = {
  id: 'false-suspicion',
  title: 'A process that is up is suspected',
  on: ON,
  start: START,
  observe: (memory, world, event) => [
    follow(memory, world, event),
    memory.asked === undefined || falselySuspected(memory, world, event) === undefined
      ? undefined
      : [memory.asked.event, event.id],
  ],
};

/** The process that this event suspects although it is up and nothing was lost. */
function falselySuspected({ excused }: Exchange, world: LiveWorld, event: TraceEvent): string | undefined {
  const step = stepOf(event);
  if (step?.name !== 'suspect' || excused) return undefined;
  const { process } = step.detail;
  return world.statusOf(process) === 'crashed' ? undefined : process;
}

function follow(memory: Exchange, world: LiveWorld, event: TraceEvent): Exchange {
  if (event.kind === 'fault') return { ...memory, fault: event.id };
  if (event.kind === 'timer' && event.cause === memory.fault) return { ...memory, triggered: event.id };
  if (event.kind === 'crash') return { ...memory, excused: true };
  if (event.kind === 'lost')
    return { ...memory, excused: true, streamBroken: memory.streamBroken || world.transport !== 'datagram' };
  if (stepOf(event)?.name !== 'ask') return memory;
  return { ...memory, asked: { at: event.at, event: event.id }, excused: false };
}
