/** Classifies faults by their target and by whether they have a duration. */
import type { Fault, FaultKind } from '../../core/model/scenario.ts';
import { hitsAllOfKind } from '../../core/sim/staging/written.ts';

/** The kind of target, which determines the fault's colour. */
export type FaultGroup = 'network' | 'process' | 'clock' | 'lie';

const GROUPS: Readonly<Record<FaultKind, FaultGroup>> = {
  cut: 'network',
  partition: 'network',
  isolate: 'network',
  degrade: 'network',
  drop: 'network',
  duplicate: 'network',
  delay: 'network',
  hold: 'network',
  deliver: 'network',
  lose: 'network',
  pause: 'process',
  slow: 'process',
  crash: 'process',
  restart: 'process',
  wipe: 'process',
  trigger: 'process',
  snooze: 'clock',
  skew: 'clock',
  drift: 'clock',
  corrupt: 'lie',
};

export function groupOf(fault: Fault): FaultGroup {
  return GROUPS[fault.kind];
}

export type LastingFault = Extract<Fault, { readonly until?: number }>;

const LASTING: ReadonlySet<FaultKind> = new Set([
  'cut',
  'partition',
  'isolate',
  'degrade',
  'pause',
  'slow',
  'crash',
  'drift',
  'snooze',
  'hold',
  'corrupt',
]);

/** Whether the fault has a length. */
export function isLasting(fault: Fault): fault is LastingFault {
  return LASTING.has(fault.kind) || hitsAllOfKind(fault);
}
