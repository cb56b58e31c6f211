/** Computes the message that a process under a `corrupt` fault sends instead of the honest one. */

import type { Json, ProcessId, Scenario } from '../../model/scenario.ts';
import type { NetworkState } from '../network/network.ts';
import type { HonestMessage, ProtocolRuntime } from '../protocol/runtime.ts';

interface LieContext extends Pick<NetworkState, 'lanes' | 'sent'> {
  readonly scenario: Pick<Scenario, 'seed' | 'processes' | 'faults'>;
  readonly protocol: Pick<ProtocolRuntime, 'lie' | 'impersonate'>;
  readonly laneOf: ReadonlyMap<ProcessId, number>;
}

interface Liar {
  readonly id: ProcessId;
  readonly lane: number;
  /** Indices of the active `corrupt` faults, oldest first. */
  readonly corrupting: readonly number[];
}

/** The payload to send (undefined to send nothing) and the lane of the claimed sender. */
export interface Lie {
  readonly payload: Json | undefined;
  readonly claimedSender: number;
}

/** If `corrupt` faults overlap, the most recent one applies. */
export function lieOf(context: LieContext, liar: Liar, to: number, type: string, payload: Json): Lie {
  const fault = context.scenario.faults[liar.corrupting.at(-1) ?? -1];
  if (fault?.kind !== 'corrupt') return { payload, claimedSender: liar.lane };
  const { protocol, laneOf } = context;
  const honest = honestMessage(context, liar, to, type, payload);
  const forged = protocol.impersonate?.(fault.behaviour, honest);
  return {
    payload: protocol.lie === undefined ? payload : protocol.lie(fault.behaviour, honest),
    claimedSender: forged === undefined ? liar.lane : (laneOf.get(forged) ?? liar.lane),
  };
}

function honestMessage(
  context: LieContext,
  { id, lane }: Liar,
  to: number,
  type: string,
  payload: Json,
): HonestMessage {
  const { scenario, lanes, sent } = context;
  return {
    seed: scenario.seed,
    from: id,
    to: lanes[to] as ProcessId,
    number: (sent[lane * lanes.length + to] as number) + 1,
    type,
    payload,
    processes: scenario.processes,
  };
}
