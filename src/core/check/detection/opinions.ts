/** Tracks who suspects whom, from the `suspect` and `trust` steps that all failure detectors record. */
import type { ProcessId, TrueTime } from '../../model/scenario.ts';
import type { EventId, TraceEvent } from '../../model/trace/trace-event.ts';

/** The time and step at which a suspicion began. */
export interface Suspicion {
  readonly at: TrueTime;
  readonly event: EventId;
}

/** Keyed by observer, then by suspected process. */
export type Opinions = Readonly<Record<ProcessId, Readonly<Record<ProcessId, Suspicion>>>>;

/** Applies one event. A crash clears that process's suspicions. Returns the same object for an irrelevant event. */
export function opinionsAfter(opinions: Opinions, event: TraceEvent): Opinions {
  const { process } = event;
  if (process === undefined) return opinions;
  const own = opinions[process] ?? {};
  if (event.kind === 'crash') return { ...opinions, [process]: {} };
  if (event.kind !== 'step' || typeof event.detail.process !== 'string') return opinions;
  const subject = event.detail.process;
  if (event.name === 'suspect')
    return { ...opinions, [process]: { ...own, [subject]: own[subject] ?? { at: event.at, event: event.id } } };
  if (event.name !== 'trust') return opinions;
  const { [subject]: _, ...others } = own;
  return { ...opinions, [process]: others };
}
