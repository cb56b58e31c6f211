/** Tells a write that is lost from one that is knowingly replaced. */
import type { Trace } from '../../core/sim/define.ts';
import type { stepsIn, Version } from './messages.ts';

export type Accepted = ReturnType<typeof stepsIn<'accept'>>[number];

/** The scene and the sentences search only so many of the latest writes. */
export const LOOKED_AT = 100;

export function happenedBefore({ id }: Accepted, later: Accepted, trace: Trace): boolean {
  return trace.vector(later.id, trace.lane(id)) >= trace.vector(id, trace.lane(id));
}

export function writeText({ key, value }: Pick<Version, 'key' | 'value'>): string {
  return `${key}=${value}`;
}
