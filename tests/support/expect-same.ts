import { expect } from 'vitest';
import type { Scenario } from '../../src/core/model/scenario.ts';

/** `expect(actual).toBe(expected)` for what is asked a hundred thousand times: `expect` takes longer than most comparisons. */
export function expectSame<Value>(actual: Value, expected: Value): void {
  if (!Object.is(actual, expected)) expect(actual).toBe(expected);
}

/** A run is a pure function of its scenario: two that are the same to the order of their keys have the same run. */
export function expectSameRun(actual: Scenario, expected: Scenario): void {
  expect(actual).toEqual(expected);
  expect(JSON.stringify(actual)).toBe(JSON.stringify(expected));
}
