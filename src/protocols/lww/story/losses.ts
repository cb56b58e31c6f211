/** Tells a write that is lost from one that is knowingly replaced. */
import type { Trace } from '../../../core/sim/define.ts';
import type { stepsIn, Version } from '../algorithm/messages.ts';

export type Accepted = ReturnType<typeof stepsIn<'accept'>>[number];

/** The scene and the sentences search only so many of the latest writes. */
export const LOOKED_AT = 100;

export function happenedBefore({ id }: Accepted, later: Accepted, trace: Trace): boolean {
  return trace.vector(later.id, trace.lane(id)) >= trace.vector(id, trace.lane(id));
}

export function writeText({ key, value }: Pick<Version, 'key' | 'value'>): string {
  return `${key}=${value}`;
}

/** Events after a write that are searched for the loss of its copy. */
const MAX_READ = 200;

/** Whether a partition stopped the first copy of a write for one replica. */
export function wasCutOff(write: Accepted, to: string, trace: Trace): boolean {
  const end = Math.min(trace.length, write.id + MAX_READ);
  for (let id = trace.next('lost', write.id, end); id < end; id = trace.next('lost', id + 1, end)) {
    const send = trace.cause(id);
    if (trace.word(id) === 'cut' && trace.cause(send) === trace.cause(write.id) && trace.lanes[trace.to(send)] === to)
      return true;
  }
  return false;
}
