/** Finds the stroke that a selected event, message or clip belongs to. */

import type { Trace } from '../../../core/model/trace/trace.ts';
import type { TracedStroke } from '../../../core/sim/strokes/strokes.ts';
import type { Selection } from '../../../story/view/selection.ts';

export function selectedStroke(
  trace: Trace,
  strokes: readonly TracedStroke[],
  selection: Selection,
): TracedStroke | undefined {
  return strokes.find(({ fault, send, stamps }) => {
    if (selection?.kind === 'fault') return selection.fault === fault;
    if (selection?.kind === 'message') return send !== undefined && trace.address(send) === selection.message;
    if (selection?.kind !== 'event') return false;
    const event = selection.other ?? selection.event;
    return event === send || Object.values(stamps).some((stamp) => event === stamp || event === trace.cause(stamp));
  });
}
