/** Selects the in-flight messages to draw, and computes their progress. */
import { clamp } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Flight, World } from '../../../core/sim/world.ts';

/** A drawn message, and the number of messages queued behind it. */
export interface Shown {
  readonly flight: Flight;
  readonly behind: number;
}

/** Collapses transport segments, so that each message appears once from its send to its delivery. */
export function foldedFlights(moving: readonly Flight[], waiting: readonly Flight[]): readonly Shown[] {
  const best = new Map<number, Flight>();
  for (const flight of moving) {
    if (flight.superfluous === true) continue;
    const known = best.get(flight.send);
    if (known === undefined || (known.loss !== undefined && flight.loss === undefined)) best.set(flight.send, flight);
  }
  return [...[...best.values()].map((flight) => ({ flight, behind: 0 })), ...queues(waiting)];
}

/** The messages that wait at a paused process. */
export function unreadIn({ processes }: World): readonly Flight[] {
  return processes.flatMap(({ status, inbox }) =>
    status === 'paused' ? inbox.map((flight): Flight => ({ ...flight, waitsAt: 'receiver' })) : [],
  );
}

/** The maximum number of queues drawn. More could not be told apart or clicked. */
const MAX_QUEUES = 100;

/** Groups waiting messages by link and position, and returns the head of each queue. */
function queues(waiting: readonly Flight[]): readonly Shown[] {
  const heads = new Map<string, Shown>();
  for (const flight of waiting) {
    const place = `${flight.from} ${flight.to} ${flight.waitsAt}`;
    const known = heads.get(place) ?? { flight, behind: -1 };
    heads.set(place, { flight: known.flight, behind: known.behind + 1 + (flight.behind ?? 0) });
  }
  return [...heads.values()].slice(0, MAX_QUEUES);
}

/** The fraction of its path that a message has travelled at `at`. The path of a blocked message ends at the wall. */
export function progressAt({ waitsAt, sentAt, arrivesAt, blockedAt = arrivesAt }: Way, at: TrueTime): number {
  if (waitsAt !== undefined) return WAITING_POSITIONS[waitsAt];
  return blockedAt <= sentAt ? 1 : clamp((at - sentAt) / (blockedAt - sentAt), 0, 1);
}

interface Way extends Pick<Flight, 'sentAt' | 'arrivesAt'> {
  readonly waitsAt?: Flight['waitsAt'];
  readonly blockedAt?: TrueTime | undefined;
}

/** With reduced motion, a message moves in this many discrete steps. */
const STEPS = 4;

export function inSteps(share: number, reducedMotion: boolean): number {
  return reducedMotion ? (Math.min(STEPS - 1, Math.floor(share * STEPS)) + 0.5) / STEPS : share;
}

/** The position of a waiting message, as a fraction of its link. */
const WAITING_POSITIONS = { sender: 0, link: 0.6, receiver: 0.96 } as const;
