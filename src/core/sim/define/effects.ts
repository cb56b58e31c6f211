/** Effects as data. A handler returns them with its new state, and the kernel executes them. */

import type { Json, Micros, ProcessId } from '../../model/scenario.ts';
import type { OperationInput } from '../../model/trace/trace-event.ts';
import type { Effect } from '../statechart/actor.ts';

export function send(to: ProcessId, type: string, payload: Json): Effect {
  return { type: 'send', params: { to, type, payload } };
}

/** Like `send`, with a delay in place of the network's. Only for a prompt that declares this `delay`. */
export function sendWithDelay(to: ProcessId, type: string, payload: Json, delay: Micros): Effect {
  return { type: 'send', params: { to, type, payload, delay } };
}

/** Records a local step. It appears in the timeline, and claims can subscribe to it by name. */
export function step(name: string, detail: Readonly<Record<string, Json>> = {}): Effect {
  return { type: 'step', params: { name, detail } };
}

/**
 * Raises the event `type` with `data` after `delay` local µs. Replaces a running timer with the same `type` and `key`.
 */
export function startTimer(type: string, delay: Micros, data: Readonly<Record<string, Json>> = {}, key = ''): Effect {
  return { type: 'xstate.raise', params: { event: { type, ...data }, id: timerId(type, key), delay } };
}

export function cancelTimer(type: string, key = ''): Effect {
  return { type: 'xstate.cancel', params: { sendId: timerId(type, key) } };
}

/** Steps the time-of-day clock by `by` µs. The monotonic clock is unaffected. */
export function stepClock(by: Micros): Effect {
  return { type: 'stepClock', params: { by } };
}

/** Makes the process's clocks run `ppm` faster (or slower, if negative) on top of their drift. 0 stops slewing. */
export function slewClock(ppm: number): Effect {
  return { type: 'slewClock', params: { ppm } };
}

/** Starts a client operation. It becomes the cause of the effects after it. */
export function invoke(operation: OperationInput): Effect {
  return { type: 'invoke', params: operation };
}

/** Completes the client's latest operation. */
export function respond(result: Json, status: 'ok' | 'fail' = 'ok'): Effect {
  return { type: 'respond', params: { result, status } };
}

/**
 * Reports the approximate size of a new value that grows with the run and stays in memory, such as an appended string.
 * It records no event. The run stops when the total exceeds `MAX_WEIGHT`.
 */
export function weigh(bytes: number): Effect {
  return { type: 'weigh', params: bytes };
}

function timerId(type: string, key: string): string {
  return key === '' ? type : `${type}/${key}`;
}
