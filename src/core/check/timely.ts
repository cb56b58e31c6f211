/**
 * The premise of every claim with a deadline: the network delivers most messages, and soon enough. Random loss can drop
 * any number of messages in a row, so without this premise such a claim would fail correct algorithms.
 */
import { inMs } from '../base/words.ts';
import type { Micros, TrueTime } from '../model/scenario.ts';
import type { EventId } from '../model/trace/trace-event.ts';
import type { Claim, Finding, LiveWorld, Monitor } from '../sim/protocol/claims.ts';

/** The highest loss rate allowed, ppm. At this rate, eight round trips in a row fail about once in 10⁸ times. */
export const MAX_LOSS_PPM = 50_000;
/** Timeouts use local clocks but deadlines use true time, so a clock may only run between half and double speed. */
const SLOWEST_PPM = -500_000;
const FASTEST_PPM = 1_000_000;
/** The longest backoff, in first timeouts (docs/dev/adr/transport.md). Doubled, because one try may fail. */
const MAX_BACKOFF_FACTOR = 2 * 64;

const TIMELY = 'at most 5 % of messages are lost and answers come within the timeouts';

interface Memory<Inner> {
  readonly inner: Inner;
  /** The last event at which the premise was violated. Anything already awaited then may be late. */
  readonly violatedAt: EventId;
  /** When a fault last began or ended. */
  readonly faultAt: TrueTime;
  /** Why the premise is currently violated; empty if it holds. */
  readonly reason: string;
}

/** `roundTrip` gives the longest round trip, in µs, with which the algorithm still makes progress. */
export function whileTimely<Inner>(
  monitor: Omit<Claim<Inner>, 'afterStep' | 'judgeInitial'>,
  roundTrip: (world: LiveWorld) => Micros,
): Monitor<Memory<Inner>> {
  const { conclude } = monitor;
  const judge = (memory: Memory<Inner>, world: LiveWorld, finding: Finding | undefined): Finding | undefined => {
    if (finding?.holds !== false) return finding;
    const reason = excuse(memory, world, finding, roundTrip(world));
    return reason === undefined ? finding : { holds: null, events: [], message: `Nothing is promised: ${reason}.` };
  };
  return {
    ...monitor,
    type: 'liveness',
    claim: `${monitor.claim.slice(0, -1)}, provided that ${TIMELY}.`,
    on: [...new Set([...monitor.on, 'fault', 'clock'])],
    start: { inner: monitor.start, violatedAt: -1, faultAt: Number.NEGATIVE_INFINITY, reason: '' },
    observe(before, world, event) {
      // A wait that starts while delays are unbounded may run late.
      let memory = isUnbounded(world) ? { ...before, violatedAt: event.id } : before;
      if (event.kind === 'fault' || event.kind === 'clock') {
        const reason = premiseViolation(world, roundTrip(world));
        // The event that restores the premise still counts as the end of the violation.
        const violatedAt = reason !== undefined || before.reason !== '' ? event.id : memory.violatedAt;
        memory = {
          ...memory,
          violatedAt,
          reason: reason ?? '',
          faultAt: event.kind === 'fault' ? event.at : before.faultAt,
        };
      }
      if (!monitor.on.includes(event.kind === 'step' ? event.name : event.kind)) return [memory, undefined];
      const [inner, finding] = monitor.observe(memory.inner, world, event);
      const { violatedAt, faultAt, reason } = memory;
      return [inner === memory.inner ? memory : { inner, violatedAt, faultAt, reason }, judge(memory, world, finding)];
    },
    conclude: (memory, world) => judge(memory, world, conclude?.(memory.inner, world)),
    inapplicable: (memory, run) => monitor.inapplicable?.(memory.inner, run),
  };
}

function excuse(
  { violatedAt, faultAt }: Memory<unknown>,
  world: LiveWorld,
  { events: [since = 0] }: Finding,
  roundTrip: Micros,
): string | undefined {
  const now = premiseViolation(world, roundTrip);
  if (now !== undefined) return now;
  if (since <= violatedAt) return 'the network or a clock was too bad for it meanwhile';
  const wait = world.transport === 'datagram' ? 0 : MAX_BACKOFF_FACTOR * (2 * world.delayBound + 1_000);
  return world.now - faultAt < wait ? 'after a fault reliable links may wait so long before they try again' : undefined;
}

function isUnbounded({ model: { timing, gst = 0 }, now }: LiveWorld): boolean {
  return timing === 'asynchronous' || (timing === 'partially-synchronous' && now < gst);
}

/** Why the network or clocks violate the premise now; undefined if they do not. */
function premiseViolation(world: LiveWorld, roundTrip: Micros): string | undefined {
  if (isUnbounded(world)) return 'delays have no bound';
  const { processes, clients } = world;
  const drifting = [...processes, ...clients].find((process) => {
    const drift = world.driftOf(process);
    return drift < SLOWEST_PPM || drift > FASTEST_PPM;
  });
  if (drifting !== undefined) return `the clock of ${drifting} is too far from true time`;
  for (const from of processes) {
    for (const to of [...processes, ...clients]) {
      if (from === to) continue;
      const directions = [world.figuresOf(from, to), world.figuresOf(to, from)] as const;
      const lost = Math.max(...directions.map(({ lossPpm }) => lossPpm));
      if (lost > MAX_LOSS_PPM) return `between ${from} and ${to} ${Math.round(lost / 10_000)} % of messages are lost`;
      const longest = directions[0].delay[1] + directions[1].delay[1];
      if (longest > roundTrip)
        return `an answer between ${from} and ${to} can take ${inMs(longest, 0)}, longer than the timeouts allow for`;
    }
  }
  return undefined;
}
