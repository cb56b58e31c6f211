/** The writes of a run with their timestamps, read off its trace. */
import type { EventId, ProcessId, Scan, Trace, TrueTime } from '../../sim/define.ts';
import { type Interval, stepAt } from './messages.ts';

export interface Write extends Interval {
  /** Where it got its timestamp. */
  readonly event: EventId;
  readonly name: string;
  /** `x=1`. */
  readonly label: string;
  readonly server: ProcessId;
  readonly at: TrueTime;
  readonly timestamp: number;
  /** Where and when the wait was over and clients could see it; undefined: never. */
  readonly commit: EventId | undefined;
  readonly known: TrueTime | undefined;
  /** When its server crashed while it waited: nobody will ever see it. */
  readonly failed: TrueTime | undefined;
}

/** All of them, what comes after the playhead too: a drawing keeps its scale while the run plays. */
export function scanWrites(): Scan<readonly Write[]> {
  const writes = new Map<string, Write>();
  const read = (trace: Trace, id: EventId) => {
    if (trace.kind(id) === 'crash') {
      const [server, failed] = [trace.lanes[trace.lane(id)], trace.at(id)];
      for (const [name, write] of writes)
        if (write.server === server && write.known === undefined) writes.set(name, { ...write, failed });
    }
    const step = stepAt(trace, id);
    if (step?.name !== 'prepare' && step?.name !== 'commit') return;
    const { at, process: server, detail } = step;
    const name = `${detail.client}/${detail.request}`;
    const before = writes.get(name);
    if (step.name === 'prepare') {
      const label = `${detail.key}=${detail.value}`;
      const open = { commit: undefined, known: undefined, failed: undefined };
      writes.set(name, { ...detail, event: id, name, label, server, at, ...open });
    } else if (before !== undefined) writes.set(name, { ...before, commit: id, known: at });
  };
  return { read, result: () => [...writes.values()] };
}

/** A write that began after another was `known`, and has the lower timestamp all the same. */
export function inversionOf(writes: readonly Write[], known: readonly Write[]): readonly [Write, Write] | undefined {
  const byTime = known.toSorted((a, b) => (a.known ?? 0) - (b.known ?? 0)).values();
  let next = byTime.next().value;
  /** Of those known so far, the one with the highest timestamp. */
  let early: Write | undefined;
  for (const late of writes.toSorted((a, b) => a.at - b.at)) {
    for (; next?.known !== undefined && next.known < late.at; next = byTime.next().value)
      if (next.timestamp > (early?.timestamp ?? -Infinity)) early = next;
    if (early !== undefined && early.timestamp >= late.timestamp) return [early, late];
  }
  return undefined;
}
