/** φ against time, and what drew it: one observer's view of one peer. */

import type { EventId, ProcessId, Scan, Scenario, Trace, TrueTime } from '../../toolkit.ts';
import { stepAt } from '../algorithm/messages.ts';

export interface Course {
  readonly observer: ProcessId;
  /** The silence that φ was last computed from, µs. */
  readonly silence: number;
  readonly points: readonly (readonly [at: TrueTime, phi: number])[];
  /** When heartbeats arrived. */
  readonly arrivals: readonly TrueTime[];
  /** Where each suspicion began. */
  readonly suspicions: Course['points'];
}

interface Draft extends Course {
  readonly points: [TrueTime, number][];
  readonly arrivals: TrueTime[];
  silence: number;
  readonly suspicions: [TrueTime, number][];
}

function jump(draft: Draft, at: TrueTime, phi: number, silence = 0): void {
  const { points } = draft;
  draft.silence = silence;
  points.push([at, points.at(-1)?.[1] ?? 0], [at, phi]);
}

/** The process that the plot watches: the last one that a fault has stopped, else the next, else the last of all. */
export function subjectAt({ faults, processes }: Scenario, at: TrueTime): ProcessId {
  const stops = faults
    .flatMap((fault) => (fault.kind === 'crash' || fault.kind === 'pause' || fault.kind === 'isolate' ? [fault] : []))
    .filter(({ process }) => processes.includes(process))
    .sort((a, b) => a.at - b.at);
  return (stops.findLast((fault) => fault.at <= at) ?? stops[0])?.process ?? processes.at(-1) ?? '';
}

/** Above this, more digits say nothing. */
const HIGHEST = 100;

export function levelText(level: number): string {
  return level > HIGHEST ? `φ > ${HIGHEST}` : `φ = ${level.toFixed(1)}`;
}

export function scanCourses(processes: readonly ProcessId[], subject: ProcessId): Scan<readonly Course[]> {
  const drafts = new Map<string, Draft>();
  for (const observer of processes)
    if (observer !== subject)
      drafts.set(`${observer} ${subject}`, { observer, points: [], arrivals: [], silence: 0, suspicions: [] });
  const read = (trace: Trace, id: EventId) => {
    const kind = trace.kind(id);
    const observer = trace.lanes[trace.lane(id)];
    const at = trace.at(id);
    const step = stepAt(trace, id);
    if (step !== undefined) {
      const draft = drafts.get(`${observer} ${step.detail.process}`);
      if (draft === undefined) return;
      // φ keeps its value from one check to the next.
      if (step.name === 'phi') jump(draft, at, step.detail.phi, step.detail.elapsed);
      if (step.name === 'suspect') draft.suspicions.push([at, draft.points.at(-1)?.[1] ?? 0]);
    } else if (kind === 'receive') {
      // Silence ends where the heartbeat arrives, not at the next check.
      const draft = drafts.get(`${observer} ${trace.lanes[trace.from(id)]}`);
      if (draft === undefined) return;
      jump(draft, at, 0);
      draft.arrivals.push(at);
    } else if (kind === 'crash') {
      for (const draft of drafts.values()) if (draft.observer === observer) jump(draft, at, 0);
    }
  };
  return { read, result: () => [...drafts.values()] };
}
