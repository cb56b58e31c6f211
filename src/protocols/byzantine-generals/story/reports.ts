/** Who told whom what, as it really was: what the scene shows and no general can see. */
import type { EventId, ProcessId, Trace } from '../../toolkit.ts';
import { keyOf, messageOf, type Path, stepOf, type Value } from '../algorithm/messages.ts';

export interface Passed {
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly path: Path;
  /** undefined: a traitor kept silent. */
  readonly value: Value | undefined;
  /** Not what an honest general would have said. */
  readonly isLie: boolean;
  readonly outcome: 'sent' | 'heard' | 'late' | 'rejected' | 'lost';
  /** The event of its arrival; -1: it has not arrived. */
  readonly heard: EventId;
}

/** Among the first `events`, by path and receiver. */
export function reportsOf(trace: Trace, events: number): ReadonlyMap<string, Passed> {
  const all = new Map<string, Passed>();
  const addresses = new Map<string, string>();
  const change = (key: string, changed: Partial<Passed>, cause?: EventId) => {
    const told = all.get(key);
    // The first arrival decides: a late or lost copy changes nothing.
    if (told !== undefined && (told.heard < 0 || told.heard === cause)) all.set(key, { ...told, ...changed });
  };
  for (let id = 0; id < events; id += 1) {
    const event = trace.event(id);
    const { process = '' } = event;
    const step = stepOf(event);
    if (step?.name === 'relay') {
      const { path, to, value } = step.detail;
      all.set(reportKey(path, to), { from: process, to, path, value, isLie: false, outcome: 'sent', heard: -1 });
    } else if (step?.name === 'late') change(reportKey(step.detail.path, process), { outcome: 'late' }, event.cause);
    else if (step?.name === 'refuse')
      change(reportKey(step.detail.path, process), { outcome: 'rejected' }, event.cause);
    else if (event.kind === 'lost') change(addresses.get(event.message) ?? '', { outcome: 'lost' });
    if (event.kind !== 'send' && event.kind !== 'receive') continue;
    const report = messageOf(event)?.payload;
    if (report === undefined) continue;
    const { path, value } = report;
    if (event.kind === 'receive') change(reportKey(path, process), { outcome: 'heard', heard: id });
    else {
      const key = reportKey(path, event.to);
      addresses.set(event.message, key);
      change(key, { value, isLie: value !== all.get(key)?.value });
    }
  }
  const sent = new Set(addresses.values());
  for (const key of all.keys()) if (!sent.has(key)) change(key, { value: undefined, isLie: true });
  return all;
}

export function reportKey(path: Path, to: ProcessId): string {
  return `${keyOf(path)}>${to}`;
}

/** Whether lies are all that went wrong: every report arrived in time, and no general stopped before it decided. */
export function hasOnlyLies(trace: Trace): boolean {
  const decided = trace.steps('decide')[0] ?? trace.length;
  if (trace.next('crash', 0) < decided || trace.next('pause', 0) < decided) return false;
  const reports = [...reportsOf(trace, trace.length).values()];
  return reports.every(({ value, outcome }) => value === undefined || outcome === 'heard' || outcome === 'rejected');
}
