/** The events and messages of a clock's run that the user can redraw: those that `trigger` lines ask for. */

import type { ProcessId, Scenario, TrueTime } from '../../model/scenario.ts';
import { stampOf } from '../../model/trace/logical-clock.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { type ProtocolRuntime, promptNamed, promptsOf } from '../protocol/runtime.ts';

/** A point on a lane. */
export interface Spot {
  readonly process: ProcessId;
  readonly at: TrueTime;
}

/** A local event, or with `to` a message, which may go to its sender. Messages from one spot are a broadcast. */
export interface Stroke {
  readonly from: Spot;
  readonly to?: Spot | undefined;
}

/** A stroke as it happened. If a message never arrives, `to` is where it was bound. */
export interface TracedStroke extends Stroke {
  /** The index of its `trigger` line. */
  readonly fault: number;
  /** The `stamp` step at each end. The strokes of a broadcast share `from`. */
  readonly stamps: { readonly from: EventId; readonly to?: EventId };
  readonly timer: EventId;
  readonly send: EventId | undefined;
}

/**
 * Removes the strokes whose lines have the indices `erased`, and draws `stroke` in place of the first. A message from
 * the spot of a send joins that event. A new `from` for one stroke of a broadcast moves them all.
 */
export interface Redrawing {
  readonly erased: readonly number[];
  readonly stroke?: Stroke | undefined;
  /** A further change in the same edit. This one must not renumber the lines. */
  readonly next?: Redrawing | undefined;
  /** A bar then joins the events at these spots. */
  readonly bar?: readonly [Spot, Spot];
}

/** A message that is drawn from a receipt leaves this much later, µs. */
export const AT_ONCE = 1;

interface Run {
  readonly trace: Trace;
  readonly protocol: Pick<ProtocolRuntime, 'prompts'>;
  readonly scenario: Pick<Scenario, 'faults' | 'processes' | 'network'>;
}

/** In the order of their starts. */
export function strokesOf({ trace, protocol, scenario }: Run): readonly TracedStroke[] {
  const strokes = new Map<number, TracedStroke>();
  for (let timer = trace.next('timer', 0); timer < trace.length; timer = trace.next('timer', timer + 1)) {
    const stamp = stampOf(trace, timer);
    if (stamp === undefined) continue;
    const fault = triggerLineOf(trace, timer + 1);
    const line = scenario.faults[fault];
    if (line?.kind !== 'trigger') continue;
    const prompt = promptNamed(promptsOf(protocol, line.process, scenario.processes), line.timer);
    if (prompt === undefined) continue;
    const at = trace.at(timer);
    const { delay = scenario.network.delay[1] } = prompt;
    const to = prompt.to === undefined ? undefined : { process: prompt.to, at: at + delay };
    const send = to && trace.next('send', timer);
    strokes.set(fault, { fault, from: { process: line.process, at }, to, stamps: { from: stamp }, timer, send });
  }
  for (let id = trace.next('receive', 0); id < trace.length; id = trace.next('receive', id + 1)) {
    const sent = strokes.get(triggerLineOf(trace, trace.cause(id)));
    const stamp = stampOf(trace, id);
    if (sent?.to !== undefined && sent.stamps.to === undefined && stamp !== undefined)
      strokes.set(sent.fault, { ...sent, to: { ...sent.to, at: trace.at(id) }, stamps: { ...sent.stamps, to: stamp } });
  }
  return [...strokes.values()];
}

/** The strokes that start in the same event as `stroke`, with itself. */
export function strokesOfEvent(
  strokes: readonly TracedStroke[],
  stroke: TracedStroke | undefined,
): readonly TracedStroke[] {
  return strokes.filter(({ stamps }) => stamps.from === stroke?.stamps.from);
}

/** Its arrival stays in place. A lost message has none, so it keeps its delay. */
export function startingAt(from: Spot, stroke: TracedStroke): Stroke {
  const { to, stamps } = stroke;
  const shift = stamps.to === undefined ? from.at - stroke.from.at : 0;
  return { from, to: to && { ...to, at: Math.max(to.at + shift, from.at) } };
}

export function isSameSpot(a: Spot, b: Spot | undefined): boolean {
  return a.process === b?.process && a.at === b.at;
}

/** The index of the `trigger` line that caused a step or a send, or −1. */
export function triggerLineOf(trace: Trace, event: EventId): number {
  const timer = trace.cause(event);
  const cause = timer >= 0 && trace.kind(timer) === 'timer' ? trace.cause(timer) : -1;
  return cause >= 0 && trace.kind(cause) === 'fault' ? trace.subject(cause) : -1;
}
