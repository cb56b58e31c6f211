/** The steps that are written at their events: decisions, and those that the protocol labels. */

import * as strings from '#strings/timeline-labels.ts';
import { own } from '../../../core/base/own.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { isTransportStep } from '../../../core/sim/network/transport/steps.ts';
import type { StepLabel } from '../../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { eventsAtSpot, spotOf } from '../messages/endings.ts';

export interface EventLabel extends StepLabel {
  readonly event: EventId;
  /** Written where `text` has no room. */
  readonly short?: string | undefined;
}

type WithStepLabels = Pick<ProtocolDefinition, 'stepLabels'>;

export function labelledSteps({ stepLabels = {} }: WithStepLabels): readonly string[] {
  return ['decide', ...Object.keys(stepLabels)];
}

/** The labels at the points of `events`. Those of one point and tone are merged in order. */
export function stepLabelsAt(
  { trace, protocol }: { readonly trace: Trace; readonly protocol: WithStepLabels },
  events: readonly EventId[],
): readonly EventLabel[] {
  const joined = new Map<string, EventLabel>();
  for (const event of new Set(events.flatMap((id) => eventsAtSpot(trace, id)))) {
    const label = trace.kind(event) === 'step' && !isTransportStep(trace, event) && stepLabelOf(trace, protocol, event);
    if (!label) continue;
    const key = `${spotOf(trace, event)} ${label.tone}`;
    const before = joined.get(key);
    joined.set(
      key,
      before ? { ...before, text: joinLabels(before.text, label.text), short: before.text } : { ...label, event },
    );
  }
  return [...joined.values()];
}

export function stepLabelOf(
  trace: Trace,
  { stepLabels = {} }: WithStepLabels,
  id: EventId,
): Omit<EventLabel, 'event'> | undefined {
  // The detail is that of the step for which the label is declared.
  if (trace.word(id) !== 'decide' || trace.timeless) return own(stepLabels, trace.word(id))?.(trace.extra(id) as never);
  const short = decidedIn(trace, id);
  return { tone: 'leading', text: strings.decides(short).trim(), short };
}

/** Joins two labels. A shared verb appears once (`delivers a · b`). So does a shared object (`sends, delivers a`). */
export function joinLabels(first: string, second: string): string {
  const verb = second.slice(0, second.indexOf(' ') + 1);
  if (verb !== '' && first !== second && verb + first.slice(first.indexOf(' ') + 1) === second)
    return `${first.slice(0, first.indexOf(' '))}, ${second}`;
  return `${first} · ${first.startsWith(verb) ? second.slice(verb.length) : second}`;
}

/** The step's `value` or `outcome`; empty where it has neither. */
function decidedIn(trace: Trace, id: number): string {
  const detail = new Map(Object.entries(trace.extra(id) ?? {}));
  const decided: unknown = detail.get('value') ?? detail.get('outcome') ?? '';
  return typeof decided === 'string' ? decided : JSON.stringify(decided);
}
