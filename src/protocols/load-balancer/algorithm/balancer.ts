/** The balancer forwards each request to one server, and reports the result to that server's breaker. */
import type { ProcessId, Reaction, World } from '../../toolkit.ts';
import { andThen, cancelTimer, PersistentMap, present, reducer, startTimer, stateIn } from '../../toolkit.ts';
import { type BreakerEvent, breakerAfter, createBreaker, permits, rule, windowWith } from './breaker.ts';
import { BALANCER, CLIENT, serversOf } from './cast.ts';
import { beginDrain, collectIfDrained, endDrain } from './drain.ts';
import { hasLeaders, leaderFor } from './leaders.ts';
import { type Of, type Result, send, step } from './messages.ts';
import type { Input } from './options.ts';
import { avoidingDrained, backendOf, candidatesOf, choose, type Pool, phasesOf, withBackend } from './policy.ts';

export interface Balancer extends Pool {
  readonly seed: number;
  /** The index after that of the latest choice. */
  readonly turn: number;
  /** The unanswered requests, by number. */
  readonly calls: PersistentMap<{ readonly server: ProcessId; readonly probe: boolean }>;
}

type Timer =
  | { readonly type: 'timeout'; readonly request: number }
  | { readonly type: 'breakerWait'; readonly server: ProcessId }
  | { readonly type: 'gcTimeout'; readonly server: ProcessId };

function create(input: Input): Balancer {
  const { seed, options, rules } = input;
  const breaker = createBreaker(input);
  const backends = serversOf(input).map((server) => ({
    server,
    breaker,
    unanswered: 0,
    lastResult: null,
    drain: null,
  }));
  return { seed, options, rules, backends, turn: 0, calls: PersistentMap.empty() };
}

function forward(state: Balancer, { payload: { request } }: Of<'Request'>): Reaction<Balancer> {
  const { backends, calls, options } = state;
  const key = String(request);
  if (calls.get(key) !== undefined) return [state, []];
  const leader = hasLeaders(state) ? leaderFor(state, request) : undefined;
  const permitted = candidatesOf(backends, state.turn, state);
  const candidates =
    leader === undefined ? avoidingDrained(permitted) : permitted.filter(({ server }) => server === leader);
  const chosen = choose(candidates, options, state.seed, request);
  if (chosen === undefined)
    return [
      state,
      [
        step('reject', { request, ...(leader !== undefined && { leader }) }),
        send(CLIENT, 'Reply', { request, ok: false }),
      ],
    ];
  const { server, breaker, unanswered } = chosen;
  const probe = breaker.phase === 'half-open' && permits(breaker);
  const idle = candidates.find((one) => one.unanswered === 0)?.server ?? null;
  const next = {
    ...withBackend(state, server, { unanswered: unanswered + 1, breaker: breakerAfter(breaker, { type: 'request' }) }),
    turn: backends.indexOf(chosen) + 1,
    calls: calls.set(key, { server, probe }),
  };
  const effects = [
    step('forward', { request, server, policy: options.policy, probe, ahead: unanswered, idle }),
    send(server, 'Request', { request }),
    startTimer('timeout', options.timeout, { request }, key),
  ];
  return [next, effects];
}

/** A reply after the timeout is ignored: its request has already failed. */
function handleReply(state: Balancer, { from, payload: { request, ok } }: Of<'Reply'>): Reaction<Balancer> {
  return state.calls.get(String(request))?.server === from ? finish(state, request, ok ? 'ok' : 'error') : [state, []];
}

export const isFailure = rule('is-failure', {
  says: 'An error and a timeout both count as a failure.',
  source: 'Resilience4j, CircuitBreakerMetrics',
  facts: ['result'],
  is: "result != 'ok'",
});

function finish(state: Balancer, request: number, result: Result): Reaction<Balancer> {
  const key = String(request);
  const { server, probe } = present(state.calls.get(key), 'call');
  const { unanswered, lastResult } = backendOf(state, server);
  const failed = isFailure(state, { result });
  const next = {
    ...withBackend(state, server, { unanswered: unanswered - 1, lastResult: result }),
    calls: state.calls.delete(key),
  };
  const effects = [
    cancelTimer('timeout', key),
    step('finish', { request, server, result, isChange: result !== lastResult }),
    send(CLIENT, 'Reply', { request, ok: result === 'ok' }),
  ];
  return andThen<Balancer>(
    [next, effects],
    [(now) => informBreaker(now, server, { type: 'result', failed, probe }), (now) => collectIfDrained(now, server)],
  );
}

export const halfOpens = rule('half-opens', {
  says: 'It becomes half-open after a wait.',
  source: 'Resilience4j, OpenState',
  is: 'true',
});

function informBreaker(state: Balancer, server: ProcessId, event: BreakerEvent): Reaction<Balancer> {
  const before = backendOf(state, server).breaker;
  const breaker = breakerAfter(before, event);
  const next = withBackend(state, server, { breaker });
  if (breaker.phase === before.phase) return [next, []];
  const results = event.type === 'result' ? windowWith(before, event) : [];
  const change = step('breaker', {
    server,
    was: before.phase,
    phase: breaker.phase,
    phases: phasesOf(next.backends),
    results: results.length,
    failures: results.filter(({ failed }) => failed).length,
    probes: results.filter(({ probe }) => probe).length,
  });
  if (breaker.phase !== 'open' || !halfOpens(state)) return [next, [change]];
  return [next, [change, startTimer('breakerWait', state.options.waitDurationInOpenState, { server }, server)]];
}

export const balancer = reducer<Balancer, Of<'Request' | 'Reply' | 'GcWarning' | 'Collected'> | Timer>({
  id: 'balancing',
  create,
  on: {
    Request: forward,
    Reply: handleReply,
    timeout: (state, { request }) => finish(state, request, 'timeout'),
    breakerWait: (state, { server }) => informBreaker(state, server, { type: 'waitOver' }),
    GcWarning: (state, { from }) => beginDrain(state, from),
    Collected: (state, { from }) => endDrain(state, from, true),
    gcTimeout: (state, { server }) => endDrain(state, server, false),
  },
});

export function balancerIn(world: World): Balancer {
  return present(stateIn(balancer, world, BALANCER), 'balancer');
}
