/** The outlines of two runs on one axis. A stretch is folded only if neither run draws a message in it. */

import { range } from 'd3';
import type { Trace } from '../../../core/model/trace/trace.ts';
import { firstFrom } from '../messages/endings.ts';
import { flightsIn } from '../messages/flights.ts';
import { eventsOf, type Outline, type OutlineOptions, outlineOf } from './outline.ts';
import type { Story } from './parts.ts';

/** The share of the width that the first run may fill before the second chooses. Parts that both have count once. */
const FIRST_SHARE = 0.7;

/** The axis covers the chapter of `first`. If that is its last one, it goes on to the end of the other's. */
export function pairedOutlines(first: Story, second: Story, options: OutlineOptions): readonly [Outline, Outline] {
  const { from, to } = first.span;
  const span = { from, to: to < first.run.reached ? to : Math.max(to, second.span.to) };
  const plan = (story: Story, { run }: Story, needs: Outline['needs'], share = 1) =>
    outlineOf({ ...story, span }, { ...options, room: options.room * share, other: { run, needs } });
  const draft = plan(first, second, [], FIRST_SHARE);
  const other = plan(second, first, draft.needs);
  const own = plan(first, second, other.needs);
  return [
    withCommon(first, own, second.run.trace, other),
    { ...withCommon(second, other, first.run.trace, own), spacing: own.spacing, folds: own.folds },
  ];
}

/** Adds the events and messages that the other outline draws and this run has too. They would look like differences. */
function withCommon({ run }: Story, outline: Outline, theirs: Trace, drawn: Outline): Outline {
  const { trace } = run;
  const keyOf = (of: Trace, id: number) =>
    [of.kind(id), of.word(id), of.lanes[of.lane(id)], of.kind(id) === 'send' && of.lanes[of.to(id)]].join();
  const common = drawn.events.flatMap((id) => {
    const simultaneous = range(firstFrom(trace, theirs.at(id)), trace.countAt(theirs.at(id)));
    const alike = simultaneous.filter((one) => keyOf(trace, one) === keyOf(theirs, id));
    return alike.includes(id) ? id : alike.slice(0, 1);
  });
  const missing = new Set(common.filter((id) => !outline.events.includes(id)));
  const flights = [...outline.flights, ...(flightsIn(run, outline.span, Infinity, (send) => missing.has(send)) ?? [])];
  return { ...outline, flights, events: eventsOf([{ flights, events: [...outline.events, ...missing] }]) };
}
