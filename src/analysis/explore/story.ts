/** Picks the events that explain a failure: its chain of causes, plus the relevant faults and roles. */
import type { Fault } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId, EventKind } from '../../core/model/trace/trace-event.ts';

/** Maximum causes in a story, and maximum faults. The oldest are dropped. */
const MAX_EVENTS = 24;

/** Events that change a process's status. */
const STATUS_EVENTS: ReadonlySet<EventKind> = new Set(['crash', 'restart', 'pause', 'resume']);
/** Faults that already appear as an event of their process, or only fix the order. */
const SHOWN_AS_EVENTS: ReadonlySet<Fault['kind']> = new Set([
  'crash',
  'restart',
  'pause',
  'trigger',
  'hold',
  'deliver',
]);
/** More delay faults than this only fix the order of messages, which the story shows anyway. */
const MAX_DELAYS = 2;

/**
 * Follows the direct causes of `events` backwards: the message that made a process act, the reason it was sent, the
 * step that set a timer. Adds the indirect context, in time order: earlier faults, and each acting process's role.
 */
export function storyOf(trace: Trace, faults: readonly Fault[], events: readonly EventId[]): readonly EventId[] {
  const causes = new Set<EventId>();
  for (const event of events)
    for (let id = event; id >= 0 && !causes.has(id) && trace.kind(id) !== 'fault'; id = trace.cause(id)) causes.add(id);
  const chain = [...causes].sort((a, b) => a - b).slice(-MAX_EVENTS);
  const before = trace.landmarks(0, chain.at(-1) ?? 0);
  const showsDelays = faults.filter(({ kind }) => kind === 'delay').length <= MAX_DELAYS;
  const isFault = (id: EventId) => {
    const kind = trace.kind(id) === 'fault' ? faults[trace.subject(id)]?.kind : undefined;
    if (kind === undefined) return STATUS_EVENTS.has(trace.kind(id));
    // The first hit of a fault on a kind of message stands for all, which would push the other faults out.
    if (trace.number(id) > 0) return false;
    return kind === 'delay' ? showsDelays : !SHOWN_AS_EVENTS.has(kind);
  };
  // The only steps among landmarks are role changes. Initial roles, which have no cause, are skipped.
  const roles = before.filter((id) => trace.kind(id) === 'step' && trace.cause(id) >= 0);
  const roleAt = (event: EventId) => roles.findLast((id) => id < event && trace.lane(id) === trace.lane(event)) ?? [];
  return [...new Set([...chain, ...before.filter(isFault).slice(-MAX_EVENTS), ...chain.flatMap(roleAt)])].sort(
    (a, b) => a - b,
  );
}
