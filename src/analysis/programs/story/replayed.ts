/** A tape's result beside its whole trace, with the indices that lead from one to the other. */
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { TestResult } from '../result.ts';
import type { TestOperation } from '../workloads/workload.ts';

export interface Replayed extends TestResult {
  readonly trace: Trace;
  /** By operation: the event that ends it, or else the one that begins it. */
  readonly eventOf: ReadonlyMap<TestOperation, EventId>;
  /** The event at which the client gets the operation's result. A poll goes on after it, to commit its offsets. */
  answerOf(operation: TestOperation): EventId;
  readonly endedBy: ReadonlyMap<EventId, TestOperation>;
  /** By node: the operations that were sent to it, in the order of their ends. */
  readonly endedAt: ReadonlyMap<string, readonly TestOperation[]>;
}

export const EVENTS_PER_PIECE = 256;

export function* indexTrace(result: TestResult, trace: Trace): Pieces<Replayed> {
  const eventOf = new Map<TestOperation, EventId>();
  const endedBy = new Map<EventId, TestOperation>();
  const endedAt = new Map(trace.lanes.map((id): [string, TestOperation[]] => [id, []]));
  const polledAt = new Map<TestOperation | undefined, EventId>();
  const open = new Map<number, TestOperation | undefined>();
  for (let id = 0; id < trace.length; id += 1) {
    if (id % EVENTS_PER_PIECE === 0) yield;
    const kind = trace.kind(id);
    if (kind === 'send' && trace.word(id) === 'commit_offsets') polledAt.set(open.get(trace.lane(id)), trace.cause(id));
    if (kind === 'invoke') open.set(trace.lane(id), result.history[trace.subject(id)]);
    else if (kind !== 'respond' && !(kind === 'step' && trace.word(id) === 'giveUp')) continue;
    const operation = open.get(trace.lane(id));
    if (operation === undefined) continue;
    eventOf.set(operation, id);
    if (kind === 'invoke') continue;
    endedBy.set(id, operation);
    endedAt.get(operation.node)?.push(operation);
  }
  const answerOf = (one: TestOperation): EventId =>
    (one.status === 'ok' ? polledAt.get(one) : undefined) ?? eventOf.get(one) ?? 0;
  return { ...result, trace, eventOf, answerOf, endedBy, endedAt };
}

export function endsOf(trace: Trace, message: EventId): { readonly from: string; readonly to: string } {
  return { from: trace.lanes[trace.from(message)] ?? '', to: trace.lanes[trace.to(message)] ?? '' };
}
