/** Where a crash or a pause can be dragged. The axis is phases, not time, so only some places stand for a time. */
import type { Box } from '../../../core/base/geometry.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { fateOf } from '../../../story/find-messages.ts';
import type { DrawnFocus } from '../elements/focus.ts';
import type { FaultHandle, FaultStop } from '../picture.ts';
import type { Story } from './story.ts';

/** The stops are looked for among this many events on either side. */
const REACH = 800;
const MS = 1000;

/** `xBefore`: where the symbol would be drawn if it came just before that event. Empty if no fault began with `event`. */
export function handlesOf(
  story: Story,
  event: EventId,
  boxes: readonly Box[],
  xBefore: (event: EventId) => number,
): readonly FaultHandle[] {
  const { trace } = story.input.run;
  const cause = trace.cause(event);
  if (cause < 0 || trace.kind(cause) !== 'fault' || trace.word(cause) !== 'begin') return [];
  return [{ index: trace.subject(cause), boxes, stops: () => stopsOf(story, event, xBefore) }];
}

/** A message that finds its receiver down ends in a cross like the crash's own, so that cross moves the crash too. */
export function withLostMessages(handle: FaultHandle, story: Story, arrows: readonly DrawnFocus[]): FaultHandle {
  const { trace, scenario } = story.input.run;
  const fault = scenario.faults[handle.index];
  if (fault?.kind !== 'crash') return handle;
  const crosses = arrows.flatMap(({ fate, to, message, cross }) => {
    const end = fate === 'crashed' && to === fault.process && message ? fateOf(trace, message.send) : undefined;
    const isDuring = end !== undefined && trace.at(end) >= fault.at && trace.at(end) <= (fault.until ?? Infinity);
    return isDuring && cross ? [cross] : [];
  });
  return { ...handle, boxes: [...handle.boxes, ...crosses] };
}

/** Of the times that share a place, the nearest to the present one. */
function stopsOf(story: Story, event: EventId, xBefore: (event: EventId) => number): readonly FaultStop[] {
  const { trace } = story.input.run;
  const present = trace.at(event);
  const times = new Map([[xBefore(event), present]]);
  for (let id = Math.max(story.first, event - REACH, 1); id < Math.min(trace.length, event + REACH); id += 1) {
    const after = trace.at(id - 1);
    const before = trace.at(id);
    if (before - after < 2) continue;
    const round = (id > event ? Math.floor(after / MS) + 1 : Math.ceil(before / MS) - 1) * MS;
    const at = round > after && round < before ? round : after + 1;
    const x = xBefore(id);
    if (Math.abs(at - present) < Math.abs((times.get(x) ?? Number.POSITIVE_INFINITY) - present)) times.set(x, at);
  }
  return [...times].map(([x, at]) => ({ x, at }));
}
