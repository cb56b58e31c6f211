/** At a timeout, a sentence names only the obstacles that have kept a message of that wait away. */

import type { Words } from '#say';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { tellObstacles, withStatus } from '../../core/sim/define/obstacles.ts';
import type { Occasion } from '../../core/sim/protocol/telling.ts';
import type { World } from '../../core/sim/world.ts';

/** A wait that lasts until the end of `past`. */
interface Waiting {
  readonly past: Trace;
  readonly since: EventId;
  /** Tells its messages from others on the same link. */
  readonly isOwn?: (send: EventId) => boolean;
}

/** The wait that a timer ends. The event is that timer, or part of its handler. */
export function timedWait({ past, event: { id } }: Occasion): Waiting {
  const trigger = past.kind(id) === 'timer' ? id : past.cause(id);
  return { past, since: Math.max(0, past.cause(trigger)) };
}

/** Like `tellObstacles`, without those that played no part in the wait. */
export function tellHeldUp(world: World, who: ProcessId, among: readonly ProcessId[], wait: Waiting): Words {
  const involved = among.filter((peer) => !hasStoppedSince(world, who, peer, wait));
  return tellObstacles(withFeltCuts(world, wait), who, involved);
}

/** The world with only those cuts that have stopped a message, in either direction. */
export function withFeltCuts(world: World, wait: Waiting): World {
  const { past } = wait;
  const lost = lossesIn(wait).filter((id) => past.word(id) === 'cut');
  const held = world.undelivered.map(({ send }) => send).filter((send) => send < past.length - 1);
  const sends = [...lost.map((id) => past.cause(id)), ...held];
  const links = world.links.map((link) =>
    link.cut && !sends.some((send) => isBetween(past, send, link.from, link.to)) ? { ...link, cut: false } : link,
  );
  return { ...world, links };
}

/** The peer is down or paused now, but it was the network that lost the last message. */
export function hasStoppedSince(world: World, who: ProcessId, peer: ProcessId, wait: Waiting): boolean {
  if (withStatus(world, 'up', [peer]).length > 0) return false;
  const { past, since } = wait;
  const loss = lossesIn(wait).findLast((id) => isBetween(past, past.cause(id), who, peer));
  if (loss === undefined || past.cause(loss) < since || past.word(loss) === 'crashed') return false;
  return past
    .landmarks(loss, past.length)
    .some((id) => ['crash', 'pause'].includes(past.kind(id)) && past.lanes[past.lane(id)] === peer);
}

function lossesIn({ past, since, isOwn = () => true }: Waiting): readonly EventId[] {
  const losses: EventId[] = [];
  for (let id = past.next('lost', since); id < past.length; id = past.next('lost', id + 1))
    if (past.cause(id) >= 0 && isOwn(past.cause(id))) losses.push(id);
  return losses;
}

function isBetween(trace: Trace, send: EventId, one: ProcessId, other: ProcessId): boolean {
  const ends = [trace.lanes[trace.from(send)], trace.lanes[trace.to(send)]];
  return ends.includes(one) && ends.includes(other);
}
