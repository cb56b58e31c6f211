/** The two states that a replica merged last. The trace records only the one that arrived, so the other is rebuilt. */
import type { ProcessId, Trace } from '../../../core/sim/define.ts';
import { type Data, emptyData, merge } from '../algorithm/data.ts';
import { payloadAt, stepAt } from '../algorithm/messages.ts';
import type { Replica } from '../algorithm/replica.ts';

export interface Merge {
  readonly own: Data;
  readonly arrived: Data;
}

/** Only so many of the latest events are searched. */
const LOOKED_AT = 400;

/** undefined: it has made an update since, or has not merged lately. */
export function lastMerge(process: ProcessId, { data, setup }: Replica, trace: Trace): Merge | undefined {
  const merged: Data[] = [];
  let start = trace.length > LOOKED_AT ? undefined : emptyData(Object.keys(data.seen));
  for (let id = trace.length - 1; id >= Math.max(0, trace.length - LOOKED_AT); id -= 1) {
    if (trace.lanes[trace.lane(id)] !== process) continue;
    const name = stepAt(trace, id)?.name;
    if (name === 'update') return undefined;
    const state = name === 'merge' ? payloadAt('State', trace, trace.cause(id)) : undefined;
    if (state !== undefined) merged.push(state);
    // A replica sends its state after each update, so only merges have changed it since.
    const sent = merged.length > 0 && trace.kind(id) === 'send' ? payloadAt('State', trace, id) : undefined;
    if (sent !== undefined) {
      start = sent;
      break;
    }
  }
  const [arrived, ...earlier] = merged;
  return arrived && start && { arrived, own: earlier.reduceRight((own, one) => merge(own, one, setup.flaws), start) };
}
