/**
 * A circuit breaker with the rules of Resilience4j's CircuitBreakerStateMachine, for a count-based window and the
 * automatic transition to half-open. The balancer runs one copy of the chart for each server.
 */
import { chart, type Reaction, type Snapshot } from '../../../core/sim/define.ts';
import { transition } from '../../../core/sim/statechart/actor.ts';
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

export function createBreaker({ options, flaws }: Settings): Breaker {
  return { options, flaws, phase: 'closed', results: [], probes: 0 };
}

/** Resilience4j's `tryAcquirePermission`. A probe that has ended does not make room for another. */
export function permits({ phase, probes, options, flaws }: Breaker): boolean {
  if (phase !== 'half-open') return phase === 'closed';
  return probes < options.permittedNumberOfCallsInHalfOpenState || flaws.includes('unlimited-probes');
}

function windowSize({ phase, options }: Breaker): number {
  return phase === 'half-open' ? options.permittedNumberOfCallsInHalfOpenState : options.slidingWindowSize;
}

/** As in Resilience4j, a result counts in the phase in which it arrives, even if its request is older. */
export function windowWith(state: Breaker, result: CallResult): readonly CallResult[] {
  return [...state.results, result].slice(-windowSize(state));
}

/** CircuitBreakerMetrics: the size of the window caps the minimum. */
function enoughResults(state: Breaker): boolean {
  return state.results.length + 1 >= Math.min(state.options.minimumNumberOfCalls, windowSize(state));
}

/** `checkIfThresholdsExceeded`: reaching the threshold is enough, and the last result may be a success. */
function tooManyFailures(state: Breaker, result: CallResult): boolean {
  const results = windowWith(state, result);
  const failures = results.filter(({ failed }) => failed).length;
  return enoughResults(state) && 100 * failures >= state.options.failureRateThreshold * results.length;
}

function fewFailures(state: Breaker, result: CallResult): boolean {
  return enoughResults(state) && !tooManyFailures(state, result);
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
