/** Finds the `trigger` line that has the author's words for a message or an event of a sheet. */

import { linesOfLabel } from '../../model/mark.ts';
import type { Fault, Scenario } from '../../model/scenario.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { triggerLineOf } from './strokes.ts';

export type StrokeLine = Extract<Fault, { readonly kind: 'trigger' }>;

interface Run {
  readonly trace: Trace;
  readonly scenario: Pick<Scenario, 'faults'>;
}

/** `event` is a stamp, a send, a receipt or a loss. */
export function strokeLine(run: Run, event: EventId): StrokeLine | undefined {
  const { trace, scenario } = run;
  const cause = trace.cause(event);
  if (cause < 0) return undefined;
  if (trace.kind(cause) === 'send' || (trace.kind(event) === 'step' && trace.kind(cause) === 'receive'))
    return strokeLine(run, cause);
  const line = scenario.faults[triggerLineOf(trace, event)];
  return line?.kind === 'trigger' ? line : undefined;
}

export function localLine(run: Run, stamp: EventId): StrokeLine | undefined {
  const line = strokeLine(run, stamp);
  return line?.timer === 'local' ? line : undefined;
}

/** On one line. */
export function strokeWords(run: Run, event: EventId): string | undefined {
  const label = strokeLine(run, event)?.label;
  return label && linesOfLabel(label).join(' ');
}

/** Such a sheet pictures another system, of which the lab knows only the order of events. */
export function isWordedSheet({ faults }: Run['scenario']): boolean {
  return faults.some((line) => line.kind === 'trigger' && line.label !== undefined);
}
