/**
 * The narrowest link on the way to an end: its queue empties at its bandwidth, and a segment that finds it full is dropped.
 * It delays nothing, as a policer does, so that a round trip stays what the network's delay makes it.
 */
import type { Micros } from '../../toolkit.ts';
import type { Segment } from './segment.ts';
import type { TcpContext } from './state.ts';

const SECOND = 1_000_000;

/** The end after the segment has passed; undefined: it was dropped. */
export function passBottleneck(context: TcpContext, { data }: Segment, now: Micros): TcpContext | undefined {
  const { bandwidth, queue } = context.settings;
  if (bandwidth === 0 || data === '') return context;
  const { queued, at } = context.bottleneck;
  const waiting = Math.max(0, queued - (now - at)) + Math.round((data.length * SECOND) / bandwidth);
  return waiting > queue ? undefined : { ...context, bottleneck: { queued: waiting, at: now } };
}
