/** A node's virtual clock, and waiting on it. Times are in ns from the start of the run. */
import type { HostCall } from './engine.ts';
import { ERRNO, type Guest } from './guest.ts';
import type { InputStream } from './streams.ts';

/** Thrown through the program when it has nothing to do. */
export const IDLE = Symbol('idle');

/** Each reading takes this long, so that a loop that watches the clock ends. */
const READING_NS = 100;
/** 1 January 2025, 0:00 UTC. */
const EPOCH_NS = 1_735_689_600_000_000_000n;
const WALL_CLOCK = 0;
const EVENT = { clock: 0, read: 1 } as const;
const SUBSCRIPTION_BYTES = 48;
const EVENT_BYTES = 32;

/**
 * The nodes of a run share it, as on one machine, and no two readings are equal. Otherwise nodes that seed a generator
 * with the time would all draw the same numbers.
 */
export class WallClock {
  private readonly start: bigint;
  private latest = 0;

  constructor(seed: number) {
    this.start = EPOCH_NS + BigInt((seed >>> 0) % 1_000_000);
  }

  read(now: number): bigint {
    this.latest = Math.max(now, this.latest + READING_NS);
    return this.start + BigInt(this.latest);
  }
}

export interface Clock {
  now: number;
  /** Set while the program is idle. `until` is infinite if it has no timer. */
  wait?: { readonly since: number; readonly until: number } | undefined;
}

export function clockCalls(guest: Guest, clock: Clock, wall: WallClock, stdin: InputStream): Record<string, HostCall> {
  return {
    clock_time_get: (id, _precision, result) => {
      clock.now += READING_NS;
      guest.view().setBigUint64(result, id === WALL_CLOCK ? wall.read(clock.now) : BigInt(clock.now), true);
      return ERRNO.ok;
    },
    sched_yield: () => ERRNO.ok,
    // The host repeats this call until an event is due. Go's timeouts are relative, so they count from the first try.
    poll_oneoff: (subscriptions, events, count, result) => {
      const since = clock.wait?.since ?? clock.now;
      let until = Infinity;
      let due = 0;
      for (let index = 0; index < count; index += 1) {
        const view = guest.view();
        const at = subscriptions + index * SUBSCRIPTION_BYTES;
        const type = view.getUint8(at + 8);
        let dueAt = 0;
        if (type === EVENT.clock) dueAt = since + Number(view.getBigUint64(at + 24, true));
        if (type === EVENT.read && stdin.unreadBytes === 0) dueAt = Infinity;
        until = Math.min(until, dueAt);
        if (dueAt > clock.now) continue;
        // An event has the subscription's user data and type, and no error.
        const event = events + due * EVENT_BYTES;
        guest.bytes(event, EVENT_BYTES).fill(0);
        view.setBigUint64(event, view.getBigUint64(at, true), true);
        view.setUint8(event + 10, type);
        due += 1;
      }
      clock.wait = due === 0 ? { since, until } : undefined;
      if (due === 0) throw IDLE;
      return guest.answer(result, due);
    },
  };
}
