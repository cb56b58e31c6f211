/**
 * Sequences of calls from Resilience4j's CircuitBreakerStateMachineTest, under their names there. Its window holds five
 * seconds and ours five calls, which are the same calls in these cases.
 */
import { describe, expect, it } from 'vitest';
import { defaultsOf } from '../../../src/core/sim/define/options.ts';
import {
  type Breaker,
  breakerAfter,
  createBreaker,
  permits,
} from '../../../src/protocols/load-balancer/algorithm/breaker.ts';
import { stepsIn } from '../../../src/protocols/load-balancer/algorithm/messages.ts';
import { options } from '../../../src/protocols/load-balancer/algorithm/options.ts';
import { runText } from '../../support/gallery-run.ts';

/** `x` is a failed call, and `.` a successful one. */
function afterCalls(start: Breaker, calls: string): Breaker {
  return [...calls].reduce((breaker, call) => {
    expect([permits(breaker), breaker.phase]).toEqual([true, start.phase]);
    const asked = breakerAfter(breaker, { type: 'request' });
    return breakerAfter(asked, { type: 'result', failed: call === 'x', probe: start.phase === 'half-open' });
  }, start);
}

const settings = { ...defaultsOf(options), slidingWindowSize: 5, permittedNumberOfCallsInHalfOpenState: 4 };
const closed = (minimumNumberOfCalls = 5) =>
  createBreaker({ rules: {}, options: { ...settings, minimumNumberOfCalls } });
const halfOpen = (minimum = 5) => breakerAfter(afterCalls(closed(minimum), 'x'.repeat(minimum)), { type: 'waitOver' });
const metrics = ({ phase, results }: Breaker) => [phase, results.filter(({ failed }) => failed).length, results.length];

describe('Resilience4j’s tests', () => {
  it.each([
    ['shouldOpenAfterFailureRateThresholdExceeded', closed, 'xxx..', ['open', 3, 5]],
    ['shouldOpenAfterFailureRateThresholdExceeded2', closed, '...xxx', ['open', 3, 5]],
    ['shouldTransitionBackToOpenStateWhenFailureRateIsAboveThreshold', halfOpen, 'xx.x', ['open', 3, 4]],
    ['shouldTransitionBackToClosedStateWhenFailureIsBelowThreshold', halfOpen, 'x...', ['closed', 0, 0]],
  ])('%s', (_, start, calls, expected) => {
    expect(metrics(afterCalls(start(), calls))).toEqual(expected);
  });

  it('shouldOnlyPermitFourCallsInHalfOpenState', () => {
    let breaker = halfOpen();
    for (const isPermitted of [true, true, true, true, false, false]) {
      expect(permits(breaker)).toBe(isPermitted);
      breaker = breakerAfter(breaker, { type: 'request' });
    }
  });

  it('shouldTransitionToHalfOpenAfterWaitDuration', () => {
    const { trace } = runText('load-balancer processes=3 duration=6s\nset failing=true waitDurationInOpenState=5s');
    const [opened, next] = stepsIn('breaker', trace);
    expect([next.detail.phase, next.at - opened.at]).toEqual(['half-open', 5_000_000]);
    expect(trace.steps('forward', opened.id, next.id)).toEqual([]);
    expect(metrics(halfOpen())).toEqual(['half-open', 0, 0]);
  });
});

describe('as in Resilience4j’s source, a half-open breaker', () => {
  it('opens at exactly the threshold', () => {
    expect(afterCalls(halfOpen(), 'xx..').phase).toBe('open');
  });

  it('decides before its last probe if the minimum is smaller', () => {
    expect(afterCalls(halfOpen(2), '..').phase).toBe('closed');
  });

  it('counts the result of an older request', () => {
    expect(metrics(breakerAfter(halfOpen(), { type: 'result', failed: true, probe: false }))).toEqual([
      'half-open',
      1,
      1,
    ]);
  });
});
