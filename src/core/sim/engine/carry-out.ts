/** Executes the effects that a process returns: sends, steps, timers and clock changes. */
import { present, unreachable } from '../../base/assert.ts';
import type { Json, Micros, ProcessId } from '../../model/scenario.ts';
import { deduplicate } from '../../model/trace/payload.ts';
import type { EventId, Operation } from '../../model/trace/trace-event.ts';
import { send, sendToItself } from '../network/network.ts';
import { sendReliably } from '../network/transport/sending.ts';
import type { ProcessEvent } from '../statechart/actor.ts';
import type { Effect } from '../statechart/machine.ts';
import { drifting, skewed } from './clock.ts';
import { lieOf } from './lies.ts';
import { setClock } from './process-clock.ts';
import type { ProcessRecord } from './process-record.ts';
import { recordOn, tickOn } from './record.ts';
import type { SimulationState } from './simulation-state.ts';
import { cancelTimer, refreshNext, setTimer } from './timers.ts';

/** The effects that a machine can return. */
export type ProcessEffect =
  | {
      readonly type: 'send';
      readonly params: {
        readonly to: ProcessId;
        readonly type: string;
        readonly payload: Json;
        readonly delay?: Micros;
      };
    }
  | {
      readonly type: 'step';
      readonly params: { readonly name: string; readonly detail: Readonly<Record<string, Json>> };
    }
  /** Steps the process's time-of-day clock by `by` µs. */
  | { readonly type: 'stepClock'; readonly params: { readonly by: Micros } }
  /** Adds `ppm` to the clock's drift, replacing any earlier slew. 0 stops slewing. */
  | { readonly type: 'slewClock'; readonly params: { readonly ppm: number } }
  /** A client starts an operation. The `invoke` event becomes the cause of the effects after it. */
  | { readonly type: 'invoke'; readonly params: Pick<Operation, 'op' | 'key' | 'value' | 'expected'> }
  /** Completes the client's `number`th operation, counted from 1 across restarts. Defaults to the latest. */
  | {
      readonly type: 'respond';
      readonly params: { readonly result: Json; readonly status: 'ok' | 'fail'; readonly number?: number };
    }
  /** Console output of user code. Stored beside the event, outside the trace and its hash. */
  | { readonly type: 'note'; readonly params: { readonly text: string; readonly line: number } }
  | { readonly type: 'weigh'; readonly params: number }
  | {
      readonly type: 'xstate.raise';
      readonly params: { readonly event: ProcessEvent; readonly id: string; readonly delay?: number };
    }
  | { readonly type: 'xstate.cancel'; readonly params: { readonly sendId: string } };

/** `event` is the event that the process handled, or −1 at its first start. */
export function carryOut(
  state: SimulationState,
  record: ProcessRecord,
  effects: readonly Effect[],
  event: EventId,
): void {
  if (effects.length === 0) return;
  let cause = event;
  for (const effect of effects as readonly ProcessEffect[]) cause = carryOutOne(state, record, effect, event, cause);
  refreshNext(record);
}

/** Returns the cause for the next effect. */
function carryOutOne(
  state: SimulationState,
  record: ProcessRecord,
  effect: ProcessEffect,
  event: EventId,
  cause: EventId,
): EventId {
  switch (effect.type) {
    case 'send':
      sendMessage(state, record, effect.params, cause);
      break;
    case 'step':
      recordStep(state, record, effect.params, cause);
      break;
    case 'stepClock':
      setClock(state, record, skewed(record.clock, effect.params.by), 'ntp', cause);
      break;
    case 'slewClock':
      slewClock(state, record, effect.params.ppm, cause);
      break;
    case 'invoke':
      return invoke(state, record, effect.params, cause);
    case 'respond': {
      const { number = record.invoked.length, result, status } = effect.params;
      const subject = present(record.invoked.get(number - 1), 'operation that is answered');
      recordOn(state, 'respond', record, cause, '', { result, status }, subject);
      break;
    }
    case 'note':
      state.writer?.notes.add({ ...effect.params, event, process: record.id, at: state.now }, state.writer.length);
      break;
    case 'weigh':
      state.weight += effect.params;
      break;
    case 'xstate.raise':
      if (effect.params.delay !== undefined)
        setTimer(state, record, effect.params.event, effect.params.id, effect.params.delay, cause);
      break;
    case 'xstate.cancel':
      cancelTimer(record, effect.params.sendId);
      break;
    default:
      unreachable(effect);
  }
  return cause;
}

type ParamsOf<Type extends ProcessEffect['type']> = Extract<ProcessEffect, { type: Type }>['params'];

function recordStep(
  state: SimulationState,
  record: ProcessRecord,
  { name, detail }: ParamsOf<'step'>,
  cause: EventId,
): void {
  tickOn(state, record.lane);
  recordOn(state, 'step', record, cause, name, state.writer && deduplicate(state.lastDetails, name, detail));
}

function sendMessage(
  state: SimulationState,
  record: ProcessRecord,
  { to, type, payload: original, delay }: ParamsOf<'send'>,
  cause: EventId,
): void {
  const lane = present(state.laneOf.get(to), 'process that is sent to');
  const payload = deduplicate(state.lastPayloads, type, original);
  if (lane === record.lane) {
    if (delay !== undefined && state.holds === 0) return send(state, record, lane, type, payload, lane, cause, delay);
    const message = sendToItself(state, record, type, payload, cause);
    state.handovers = state.handovers.push({ kind: 'message', to: lane, message });
    return;
  }
  const sendOverLink = state.scenario.network.transport === 'datagram' ? send : sendReliably;
  if (record.corrupting.length === 0)
    return sendOverLink(state, record, lane, type, payload, record.lane, cause, delay);
  const lie = lieOf(state, record, lane, type, payload);
  if (lie.payload !== undefined) sendOverLink(state, record, lane, type, lie.payload, lie.claimedSender, cause, delay);
}

function slewClock(state: SimulationState, record: ProcessRecord, ppm: number, cause: EventId): void {
  if (ppm === record.slew) return;
  const clock = drifting(record.clock, record.clock.drift - record.slew + ppm, state.now);
  record.slew = ppm;
  setClock(state, record, clock, 'ntp', cause);
}

function invoke(state: SimulationState, record: ProcessRecord, operation: ParamsOf<'invoke'>, cause: EventId): EventId {
  const subject = state.operations++;
  record.invoked = record.invoked.push(subject);
  return recordOn(state, 'invoke', record, cause, '', operation, subject);
}
