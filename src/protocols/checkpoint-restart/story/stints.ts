/** The nodes' work, read from the trace. */
import type { ProcessId, Trace, TrueTime } from '../../toolkit.ts';
import { type Order, stepAt } from '../algorithm/messages.ts';
import { COORDINATOR } from '../algorithm/options.ts';

/** The time that a node spent on one order. */
export interface Stint extends Order {
  readonly node: ProcessId;
  readonly from: TrueTime;
  readonly until: TrueTime | undefined;
  /** It is a task that was cut short, or whose result was given up. */
  readonly isLost: boolean;
}

export function stintsSince(trace: Trace, since: TrueTime): readonly Stint[] {
  // These change only within this call.
  const stints: Stint[] = [];
  const running = new Map<ProcessId, number>();
  const losses: ((stint: Stint) => boolean)[] = [];
  const stop = (node: ProcessId, until: TrueTime, isLost: boolean) => {
    const place = running.get(node) ?? -1;
    const stint = stints[place];
    if (stint !== undefined) stints[place] = { ...stint, until, isLost };
    running.delete(node);
  };
  for (let id = trace.countAt(since - 1); id < trace.length; id += 1) {
    const node = trace.lanes[trace.lane(id)] ?? COORDINATOR;
    const found = stepAt(trace, id);
    if (trace.kind(id) === 'crash' || found?.name === 'begin') stop(node, trace.at(id), true);
    if (found?.name === 'finish') stop(node, found.at, false);
    if (found?.name === 'begin')
      running.set(node, stints.push({ ...found.detail, node, from: found.at, until: undefined, isLost: false }) - 1);
    if (found?.name === 'rollback')
      losses.push(({ number, step }) => number <= found.detail.number && (step ?? 0) > found.detail.to);
    if (found?.name === 'exclude')
      losses.push((one) => one.number === found.detail.number && one.node === found.detail.node);
  }
  return stints.map((one) => ({
    ...one,
    isLost: one.activity === 'compute' && (one.isLost || losses.some((hits) => hits(one))),
  }));
}
