/** What breakers promise. A cascade breaks none of it. A crash of the balancer resets its breakers, and these memories. */
import type { Claim, EventId, LiveWorld, TraceEvent, TrueTime } from '../../toolkit.ts';
import {
  broken,
  count,
  HELD,
  lengthText,
  PersistentMap,
  roundedLength,
  situationAt,
  undecided,
  upheld,
} from '../../toolkit.ts';
import { BALANCER, serversOf } from '../algorithm/cast.ts';
import { stepOf, steps } from '../algorithm/messages.ts';

function isReset({ kind, process }: TraceEvent): boolean {
  return kind === 'crash' && process === BALANCER;
}

/** Memory: by server, its failures in a row while its breaker is closed. */
export const failingIsEjected: Claim<PersistentMap<number | 'ejected'>> = {
  id: 'failing-is-ejected',
  claim: 'A breaker does not stay closed after a whole window of requests has failed.',
  source: 'Resilience4j, CircuitBreakerMetrics',
  on: ['finish', 'breaker', 'forward', 'crash'],
  start: PersistentMap.empty(),
  observe(streaks, world, event) {
    if (isReset(event)) return [PersistentMap.empty(), undefined];
    const step = stepOf(event);
    if (step?.name === 'breaker')
      return [streaks.set(step.detail.server, step.detail.phase === 'closed' ? 0 : 'ejected'), undefined];
    if (step?.name !== 'finish' && step?.name !== 'forward') return [streaks, undefined];
    const { server } = step.detail;
    const streak = streaks.get(server) ?? 0;
    if (streak === 'ejected') return [streaks, undefined];
    if (step.name === 'finish') return [streaks.set(server, step.detail.result === 'ok' ? 0 : streak + 1), undefined];
    if (streak < Number(world.option('slidingWindowSize'))) return [streaks, undefined];
    const message = `${server} gets another request after ${count(streak, 'failure')} in a row: its breaker is still closed.`;
    return [streaks, broken([event.id], message)];
  },
};

/** By ejected server: how many requests it may get in this phase, and how many were sent to it. */
type Allowances = PersistentMap<{ readonly since: EventId; readonly allowed: number; readonly sent: number }>;

export const onlyProbes: Claim<Allowances> = {
  id: 'only-probes',
  claim: 'Outside panic mode, an open breaker lets no request through, and a half-open one only its probes.',
  source: 'Resilience4j, OpenState and HalfOpenState',
  on: ['breaker', 'send', 'crash'],
  start: PersistentMap.empty(),
  observe(ejected, world, event) {
    if (isReset(event)) return [PersistentMap.empty(), undefined];
    const step = stepOf(event);
    if (step?.name === 'breaker') {
      const { server, phase } = step.detail;
      if (phase === 'closed') return [ejected.delete(server), undefined];
      const allowed = phase === 'open' ? 0 : Number(world.option('permittedNumberOfCallsInHalfOpenState'));
      return [ejected.set(server, { since: event.id, allowed, sent: 0 }), undefined];
    }
    if (event.kind !== 'send' || event.type !== 'Request') return [ejected, undefined];
    const allowance = ejected.get(event.to);
    if (allowance === undefined || mayPanic(ejected, world)) return [ejected, undefined];
    const { since, allowed, sent } = allowance;
    if (sent < allowed) return [ejected.set(event.to, { since, allowed, sent: sent + 1 }), undefined];
    const message =
      allowed === 0
        ? `${event.to} gets a request although its breaker is open.`
        : `The breaker for ${event.to} has let ${count(sent + 1, 'probe')} through, but its limit is ${allowed}.`;
    return [ejected, broken([since, event.id], message)];
  },
};

function mayPanic(ejected: Allowances, world: LiveWorld): boolean {
  const servers = serversOf(world);
  const closed = servers.filter((id) => ejected.get(id) === undefined);
  return 100 * closed.length < Number(world.option('panicThreshold')) * servers.length;
}

interface Waits {
  /** By server, the step at which its breaker opened. */
  readonly open: PersistentMap<{ readonly id: EventId; readonly at: TrueTime }>;
  /** When the balancer last resumed, or its clock changed. */
  readonly disturbedAt: TrueTime;
}

export const anotherChance: Claim<Waits> = {
  id: 'another-chance',
  claim: 'An ejected server gets another chance: after the wait, its breaker allows probes.',
  source: 'Resilience4j, OpenState',
  on: ['breaker', 'crash', 'resume', 'clock'],
  start: { open: PersistentMap.empty(), disturbedAt: 0 },
  observe(waits, _, event) {
    const { id, at, process } = event;
    if (process !== BALANCER) return [waits, undefined];
    if (isReset(event)) return [{ ...waits, open: PersistentMap.empty() }, undefined];
    const step = stepOf(event);
    if (step?.name !== 'breaker') return [{ ...waits, disturbedAt: at }, undefined];
    const { server, phase } = step.detail;
    const open = phase === 'open' ? waits.open.set(server, { id, at }) : waits.open.delete(server);
    return [{ ...waits, open }, undefined];
  },
  conclude({ open, disturbedAt }, world) {
    const [oldest] = serversOf(world)
      .flatMap((server) => {
        const opened = open.get(server);
        return opened === undefined ? [] : [{ server, ...opened }];
      })
      .sort((a, b) => a.at - b.at);
    if (oldest === undefined) return upheld();
    if (world.wasHeld) return HELD;
    if (world.statusOf(BALANCER) !== 'up') return undecided(`${BALANCER} is not running.`);
    if (world.driftOf(BALANCER) < 0) return undecided(`The clock of ${BALANCER} is slow.`);
    const { server, id, at } = oldest;
    const wait = Number(world.option('waitDurationInOpenState'));
    if (world.duration - Math.max(at, disturbedAt) <= wait) return undecided(`The breaker for ${server} still waits.`);
    const length = roundedLength(world.duration - at);
    return broken([id], `The breaker for ${server} has been open for ${length}, but its wait is ${lengthText(wait)}.`);
  },
};

export const allEjected = situationAt(steps, 'breaker', {
  id: 'all-ejected',
  title: 'The last closed breaker opens',
  when: ({ was, phases }) => was === 'closed' && !phases.includes('closed'),
});

export const heldByGc = situationAt(steps, 'collected', {
  id: 'held-by-gc',
  title: 'A request waits for a GC pause',
  when: ({ waiting }) => waiting > 0,
});
