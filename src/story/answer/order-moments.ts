/** Chooses the moments that tell what became of a request or an action. */

import type { EventId } from '../../core/model/trace/trace-event.ts';
import { operationJobs } from '../../core/sim/define/work.ts';
import { timesOf } from '../../core/sim/staging/lines.ts';
import { handlerOf } from '../find-messages.ts';
import { WEIGHTS } from '../moments/moment.ts';
import type { Aligned } from '../path/alignment.ts';
import { setOffBy, startOf, waitedFor } from './causal-chains.ts';
import { Selection } from './choose-moments.ts';
import type { Orders } from './edits.ts';
import type { EventMoment, News } from './new-moments.ts';
import { beginOf } from './other-lines.ts';

/** Other requests have moments like these, so they need not be new. */
export function momentsOfOrders(side: Aligned, { all, fresh }: News, orders: Orders): readonly EventMoment[] {
  const { trace } = side.run;
  const { events, end } = eventsOf(side, orders);
  const own = all.filter(({ event }) => events.has(event) || events.has(handlerOf(trace, event)));
  const byWeight = own.toSorted((a, b) => WEIGHTS.indexOf(b.weight) - WEIGHTS.indexOf(a.weight));
  // The moment of the order itself mostly repeats its name.
  const turns = byWeight.filter(({ weight, at }) => weight !== 'detail' && (weight !== 'turn' || at !== own[0]?.at));
  const selection = new Selection();
  selection.take([fresh.find(({ result }) => result === 'broken') ?? fresh.find(({ weight }) => weight === 'harm')]);
  selection.take(own.filter(({ at }) => end !== undefined && at === trace.at(end)));
  selection.take(turns.filter(({ weight }) => weight !== 'turn'));
  selection.take([...turns.filter((one) => fresh.includes(one)), ...fresh.filter(({ weight }) => weight === 'key')], 1);
  selection.take(turns);
  selection.take([...own.slice(0, 1), ...own.toReversed()], 2, 2);
  return selection.chosen;
}

/** Of the first order: all that it sets off or waits for, and its answer. */
function eventsOf(side: Aligned, { requests, actions }: Orders): { events: ReadonlySet<EventId>; end?: EventId } {
  const { run } = side;
  const { trace, reached } = run;
  const [request] = requests;
  const job =
    request &&
    operationJobs(run).find(
      ({ process, from, input }) =>
        process === request.client && input.op === request.op && from >= timesOf(request)[0],
    );
  const root = job ? startOf(trace, job) : beginOf(run, actions[0] ?? -1);
  if (root === undefined) return { events: new Set() };
  const end = trace
    .calls(root)
    .find((id) => trace.kind(id) === 'respond' && trace.lane(id) === trace.lane(root) && trace.at(id) === job?.until);
  // A request may be answered before the other processes have heard of it.
  const events = setOffBy(side, root, job?.until === undefined || job.until === trace.at(root) ? reached : job.until);
  if (end === undefined) return { events };
  const awaited = [...waitedFor(trace, end, trace.at(root)).keys()].filter((id) => id > root);
  return { events: new Set([...events, ...awaited]), end };
}
