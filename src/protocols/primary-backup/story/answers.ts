/** Which answers to clients have turned out false. The figure, the sentences and the outcome agree on it. */
import { count, type EventId, listOf, statesIn, type Trace, type World } from '../../toolkit.ts';
import { contains } from '../algorithm/log.ts';
import { type Answer, misses, pairText, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';

/** How many of the latest answers are searched for a write that a read misses. */
const RECALLED = 32;

/** The server with the log of the newest primary, which may be down or fenced by now. */
export function newestLog(world: World): Server | undefined {
  return statesIn(server, world).sort(
    (one, other) => other.logEpoch - one.logEpoch || other.log.length - one.log.length || other.commit - one.commit,
  )[0];
}

/** The writes that got an ok and that this server lacks. */
export function lostWrites({ log }: Server, trace: Trace): readonly Answer[] {
  return stepsIn('seen', trace)
    .filter(({ process, detail }) => detail.op === 'write' && !contains(log, { ...detail, client: process }))
    .map(({ detail }) => detail);
}

/** A write that got its ok before the read began, and that the read misses. */
export function missedWrite(read: { readonly id: EventId; readonly detail: Answer }, trace: Trace): Answer | undefined {
  const isStart = (call: EventId) => trace.lane(call) === trace.lane(read.id) && trace.kind(call) === 'invoke';
  return stepsIn('seen', trace, { latest: RECALLED }).findLast(
    ({ id, detail }) =>
      detail.op === 'write' && misses(read.detail, detail) && id < read.id && trace.calls(id, read.id).some(isStart),
  )?.detail;
}

export function writesText(writes: readonly Answer[]): string {
  return writes.length > 3 ? count(writes.length, 'write') : listOf(writes.map(pairText));
}
