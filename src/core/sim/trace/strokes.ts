/** The events and messages of a clock's run that the user can redraw: those that `trigger` lines ask for. */
import { type ProtocolRuntime, promptNamed, promptsOf } from '../protocol/runtime.ts';
import type { ProcessId, Scenario, TrueTime } from '../scenario.ts';
import { isStamp } from './logical-clock.ts';
import type { Trace } from './trace.ts';
import type { EventId } from './trace-event.ts';

/** A point on a lane. */
export interface Spot {
  readonly process: ProcessId;
  readonly at: TrueTime;
}

/** A local event, or with `to` a message. */
export interface Stroke {
  readonly from: Spot;
  readonly to?: Spot | undefined;
}

/** A stroke as it happened. If a message never arrives, `to` is where it was bound. */
export interface TracedStroke extends Stroke {
  /** The index of its `trigger` line. */
  readonly fault: number;
  /** The `stamp` step at each end. */
  readonly stamps: { readonly from: EventId; readonly to?: EventId };
  readonly send: EventId | undefined;
}

/** Removes the strokes whose lines have the indices `erased`, and draws `stroke` in place of the first. */
export interface Redrawing {
  readonly erased: readonly number[];
  readonly stroke?: Stroke | undefined;
}

interface Run {
  readonly trace: Trace;
  readonly protocol: Pick<ProtocolRuntime, 'prompts'>;
  readonly scenario: Pick<Scenario, 'faults' | 'processes' | 'network'>;
}

/** In the order of their starts. */
export function strokesOf({ trace, protocol, scenario }: Run): readonly TracedStroke[] {
  const strokes = new Map<number, TracedStroke>();
  for (let id = trace.next('step', 0); id < trace.length; id = trace.next('step', id + 1)) {
    if (!isStamp(trace, id)) continue;
    const cause = trace.cause(id);
    const isReceipt = trace.kind(cause) === 'receive';
    const fault = triggerOf(trace, isReceipt ? trace.cause(cause) : id);
    const line = scenario.faults[fault];
    if (line?.kind !== 'trigger') continue;
    const at = trace.at(id);
    if (isReceipt) {
      const sent = strokes.get(fault);
      if (sent?.to !== undefined && sent.stamps.to === undefined)
        strokes.set(fault, { ...sent, to: { ...sent.to, at }, stamps: { ...sent.stamps, to: id } });
      continue;
    }
    const prompt = promptNamed(promptsOf(protocol, line.process, scenario.processes), line.timer);
    if (prompt === undefined) continue;
    const { delay = scenario.network.delay[1] } = prompt;
    const to = prompt.to === undefined ? undefined : { process: prompt.to, at: at + delay };
    const send = to && trace.next('send', id);
    strokes.set(fault, { fault, from: { process: line.process, at }, to, stamps: { from: id }, send });
  }
  return [...strokes.values()];
}

/** The index of the `trigger` line that caused a step or a send, or −1. */
export function triggerOf(trace: Trace, event: EventId): number {
  const timer = trace.cause(event);
  const cause = timer >= 0 && trace.kind(timer) === 'timer' ? trace.cause(timer) : -1;
  return cause >= 0 && trace.kind(cause) === 'fault' ? trace.subject(cause) : -1;
}
