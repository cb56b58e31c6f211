/**
 * The two budgets of a handler or claim. *Steps* are calls and loop iterations, which the rewritten module counts itself
 * (`host/meter.ts`). *Work* is the data that built-ins and operators go through; one unit takes about 10 ns.
 */
import { MAX_STEPS } from '../shared/limits.ts';

export const MAX_WORK = 1_000_000;
/** What the module's top level is charged for setting up the realm. It is fixed, so that the same modules always load. */
export const WORK_BEFORE_LOAD = 17_317;
const WORK_PER_STEP = 10;
/** The kernel measures effort in events: this many steps take about as long as one. */
const STEPS_PER_EVENT = 500;

export let work = 0;
/** `start`, and each of many claims, may take fewer than `MAX_STEPS`. */
let allowedSteps = MAX_STEPS;

/** Sets the module's step count and returns the previous one. */
export let swapSteps: (count: number) => number = () => 0;

export function setStepCounter(counter: typeof swapSteps): void {
  swapSteps = counter;
}

export function setWork(amount: number): void {
  work = amount;
}

/** Starts counting from these amounts. A call that starts above zero has less to spend. */
export function resetBudget(usedSteps: number, usedWork: number): void {
  work = usedWork;
  allowedSteps = MAX_STEPS - usedSteps;
  swapSteps(usedSteps);
}

export function charge(amount: number): void {
  work += amount;
  if (work > MAX_WORK) throw new RangeError('this goes through too much data at once');
}

/** The current handler or claim will fail, even if it catches every error. */
export function exhaustWork(): void {
  work = MAX_WORK + 1;
}

export function throwTooManySteps(): never {
  throw new RangeError('this does not end: it was stopped after ' + allowedSteps + ' steps');
}

export function throwOverdue(): never {
  throw new RangeError('this takes too long');
}

/** Converts steps and work to whole events. */
export function effortOf(steps: number, amount: number): number {
  const total = steps + amount / WORK_PER_STEP;
  return total < STEPS_PER_EVENT ? 0 : Math.floor(total / STEPS_PER_EVENT);
}
