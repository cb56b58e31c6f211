/** The round of an event, as far as it has come. */
import type { EventId, FoundStep, Occasion, ProcessId, Trace, TrueTime } from '../../toolkit.ts';
import { endOf } from '../../toolkit.ts';
import { type Route, stepsIn } from '../algorithm/messages.ts';
import { roundAt, startOfRound } from '../algorithm/options.ts';

export interface Round {
  readonly number: number;
  readonly since: TrueTime;
  readonly learners: readonly FoundStep<{ readonly from: ProcessId; readonly by: Route }>[];
  readonly sent: number;
  /** Pushes and answers that have arrived. */
  readonly rumors: number;
  readonly lost: number;
  /** Messages that wait for a paused node. */
  readonly unread: number;
  readonly isOver: boolean;
}

/** Undefined if a late or repeated message, a lost disk or a node out of step would make its totals misleading. */
export function regularRound(at: Occasion): Round | undefined {
  const { event, scenario, past, world } = at;
  const number = roundAt(scenario, event.at);
  const since = startOfRound(scenario, number);
  const counts = { sent: 0, rumors: 0, questions: 0, lost: 0 };
  for (let id = past.countAt(since - 1); id < past.length; id += 1) {
    const kind = past.kind(id);
    if (kind === 'send') counts.sent += 1;
    if (kind !== 'lost' && kind !== 'receive') continue;
    if (past.copy(id) > 1 || past.at(past.cause(id)) < since) return undefined;
    counts[kind === 'lost' ? kind : past.word(id) === 'Pull' ? 'questions' : 'rumors'] += 1;
  }
  const learners = stepsIn('learn', past, { since }).filter((step) => step.at >= since);
  if (learners.some(({ id }) => hasLearnedBefore(id, past))) return undefined;
  if (!isInStep(at, startOfRound(scenario, number + 1))) return undefined;
  const { processes, flights, undelivered } = world();
  const unread = processes.flatMap(({ inbox }) => inbox.filter(({ sentAt }) => sentAt >= since)).length;
  const underWay = counts.sent - counts.rumors - counts.questions - counts.lost;
  const isOver = underWay === unread && flights.length + undelivered.length === 0;
  return { ...counts, number, since, learners, unread, isOver };
}

export function hasLearnedBefore(step: EventId, trace: Trace): boolean {
  return trace.steps('learn', 0, step).some((id) => trace.lane(id) === trace.lane(step));
}

/** Whether the event's process does nothing more in this instant, such as learning from an arrival. */
export function isLastOfStep({ event, past, world }: Occasion): boolean {
  const lane = past.lane(event.id);
  return (world().processes[lane]?.vector[lane] ?? 0) <= past.vector(event.id, lane);
}

/** Whether no node can still act before the round's `end`, as one does after a restart or with a drifting clock. */
function isInStep({ event, scenario, world }: Occasion, end: TrueTime): boolean {
  const isAhead = (time = end) => time > event.at && time < end;
  return (
    !world().processes.some(({ timers }) => timers.some(({ dueAt, ofTransport }) => !ofTransport && isAhead(dueAt))) &&
    !scenario.faults.some(
      (fault) =>
        'process' in fault &&
        (isAhead(endOf(fault)) || (['restart', 'trigger', 'drift', 'wipe'].includes(fault.kind) && isAhead(fault.at))),
    )
  );
}
