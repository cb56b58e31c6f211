/**
 * A circuit breaker with the rules of Resilience4j's CircuitBreakerStateMachine, for a count-based window and the
 * automatic transition to half-open. The balancer runs one copy of the chart for each server.
 */
import { chart, type Reaction, rulesOver, type Snapshot, transition } from '../../toolkit.ts';
import type { Phase } from './messages.ts';
import type { Settings } from './options.ts';

export type CallResult = { readonly type: 'result'; readonly failed: boolean; readonly probe: boolean };
export type BreakerEvent = CallResult | { readonly type: 'request' } | { readonly type: 'waitOver' };

export interface Breaker extends Settings {
  /** The state of the chart. */
  readonly phase: Phase;
  /** The latest results, oldest first. An open breaker keeps those that opened it. */
  readonly results: readonly CallResult[];
  /** The requests let through since it became half-open. */
  readonly probes: number;
}

export function createBreaker({ options, rules }: Settings): Breaker {
  return { options, rules, phase: 'closed', results: [], probes: 0 };
}

export const rule = rulesOver(({ rules }: Settings) => rules, {
  probes: ['number', 'the probes let through so far'],
  limit: ['number', 'the permitted number of probes', ({ options }) => options.permittedNumberOfCallsInHalfOpenState],
  result: ['text', 'how the request ended: ok, error or timeout'],
  results: ['number', 'the results in the window'],
  failures: ['number', 'the failures in the window'],
  window: ['number', 'the size of the window; when half-open, the number of probes'],
  minimum: ['number', 'the minimum number of results', ({ options }) => options.minimumNumberOfCalls],
  threshold: ['number', 'the failure threshold in %', ({ options }) => options.failureRateThreshold],
  closed: ['number', 'the breakers that are closed'],
  servers: ['number', 'the number of servers'],
  panic: ['number', 'the panic threshold in %', ({ options }) => options.panicThreshold],
});

export const mayProbe = rule('may-probe', {
  says: 'A half-open breaker lets it through if it has a probe left.',
  source: 'Resilience4j, HalfOpenState',
  facts: ['probes', 'limit'],
  is: 'probes < limit',
});

/** Resilience4j's `tryAcquirePermission`. A probe that has ended does not make room for another. */
export function permits(state: Breaker): boolean {
  return state.phase === 'half-open' ? mayProbe(state, state) : state.phase === 'closed';
}

function windowSize({ phase, options }: Breaker): number {
  return phase === 'half-open' ? options.permittedNumberOfCallsInHalfOpenState : options.slidingWindowSize;
}

/** As in Resilience4j, a result counts in the phase in which it arrives, even if its request is older. */
export function windowWith(state: Breaker, result: CallResult): readonly CallResult[] {
  return [...state.results, result].slice(-windowSize(state));
}

export const hasEnoughResults = rule('enough-results', {
  says: 'The breaker has enough results to decide.',
  source: 'Resilience4j, CircuitBreakerMetrics',
  facts: ['results', 'minimum', 'window'],
  is: 'results >= min(minimum, window)',
});

function enoughResults(state: Breaker, result: CallResult): boolean {
  return hasEnoughResults(state, { results: windowWith(state, result).length, window: windowSize(state) });
}

export const opens = rule('opens', {
  says: 'The share of failures among them has reached the threshold.',
  source: 'Resilience4j, CircuitBreakerMetrics',
  facts: ['failures', 'results', 'threshold'],
  is: 'failures >= results * threshold / 100',
});

/** The last result may be a success. */
function tooManyFailures(state: Breaker, result: CallResult): boolean {
  const results = windowWith(state, result);
  const failures = results.filter(({ failed }) => failed).length;
  return enoughResults(state, result) && opens(state, { failures, results: results.length });
}

function fewFailures(state: Breaker, result: CallResult): boolean {
  return enoughResults(state, result) && !tooManyFailures(state, result);
}

function record(state: Breaker, result: CallResult): Reaction<Breaker> {
  return [{ ...state, results: windowWith(state, result) }, []];
}

function countProbe(state: Breaker): Reaction<Breaker> {
  return [{ ...state, probes: state.probes + 1 }, []];
}

function reset(state: Breaker): Reaction<Breaker> {
  return [{ ...state, results: [], probes: 0 }, []];
}

export const breakerChart = chart<Breaker, BreakerEvent>(createBreaker)({
  id: 'breaker',
  guards: { tooManyFailures, fewFailures, permits },
  actions: { record, countProbe, reset },
  initial: 'closed',
  states: {
    closed: {
      on: { result: [{ guard: 'tooManyFailures', target: 'open', actions: 'record' }, { actions: 'record' }] },
    },
    open: { on: { waitOver: { target: 'half-open', actions: 'reset' } } },
    'half-open': {
      on: {
        request: { guard: 'permits', actions: 'countProbe' },
        result: [
          { guard: 'tooManyFailures', target: 'open', actions: 'record' },
          { guard: 'fewFailures', target: 'closed', actions: 'reset' },
          { actions: 'record' },
        ],
      },
    },
  },
});

const resolved = (value: Phase): Snapshot => breakerChart.resolveState({ value, context: {} });
const SNAPSHOTS = { closed: resolved('closed'), open: resolved('open'), 'half-open': resolved('half-open') };

/** The balancer stores a breaker as plain data, so that its state can be shown and compared. */
export function snapshotOf(breaker: Breaker): Snapshot {
  return { ...SNAPSHOTS[breaker.phase], context: breaker };
}

export function breakerAfter(breaker: Breaker, event: BreakerEvent): Breaker {
  const [{ context, value }] = transition(breakerChart, snapshotOf(breaker), event);
  return value === breaker.phase ? context : { ...context, phase: value };
}
