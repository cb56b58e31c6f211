/** What can be selected in a run: the same for the session that keeps it and for the views that show it. */
import type { Address, ProcessId } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';

/** Something that can be selected, pressed and acted on. */
export type Target =
  | { readonly kind: 'process'; readonly process: ProcessId }
  | { readonly kind: 'link'; readonly from: ProcessId; readonly to: ProcessId }
  | { readonly kind: 'message'; readonly message: Address; readonly copy: number }
  /** `other`: a second event to compare with. */
  | { readonly kind: 'event'; readonly event: EventId; readonly other?: EventId }
  | { readonly kind: 'fault'; readonly fault: number }
  /** A single request, by its index in the workload. */
  | { readonly kind: 'workload'; readonly entry: number };

export type Selection = Target | undefined;

/** What is selected while another event waits to be compared. */
export function paired(comparing: EventId | undefined, selection: Selection): Selection {
  if (comparing === undefined || selection?.kind !== 'event' || selection.event === comparing) return selection;
  return { kind: 'event', event: comparing, other: selection.other ?? selection.event };
}
