/** Applies the faults that name a message, by its address or its kind, as it is sent. */

import type { Address, Fault, Scenario } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { type Journal, recordWorld } from '../engine/record.ts';
import type { Script } from '../engine/script.ts';
import type { Sent } from '../selection/match-messages.ts';
import type { MessageFaults } from './message.ts';

/** The part of the simulation state that is used here. */
export interface FaultedState extends Journal {
  readonly scenario: Pick<Scenario, 'faults'>;
  readonly script: Pick<Script, 'onMessage' | 'filters'>;
  readonly resolver: { atSend(send: EventId): void; noteFirstHit(fault: Fault, message: Address): void } | undefined;
  appliedFaults: ReadonlySet<number>;
  counted: ReadonlyMap<number, number>;
  furtherHits: number;
}

export const NO_FAULTS: MessageFaults = { extraCopies: 0, drops: [], delays: [] };

/** Collects the faults that target this message and records them as applied. */
export function faultsOn(state: FaultedState, sent: Sent): MessageFaults {
  const filters = filtersOn(state, sent);
  if (filters.length + state.script.onMessage.size === 0) return NO_FAULTS;
  const address = `${sent.from}-${sent.to}.${sent.number}`;
  const indices = [...(state.script.onMessage.get(address) ?? []), ...filters];
  // In the order of the resolved form, where further hits come after all written faults.
  indices.sort((a, b) => Number(state.appliedFaults.has(a)) - Number(state.appliedFaults.has(b)) || a - b);
  let faults = NO_FAULTS;
  for (const index of indices) {
    const fault = state.scenario.faults[index];
    if (fault?.kind === 'drop') faults = { ...faults, drops: [...faults.drops, fault] };
    else if (fault?.kind === 'duplicate') faults = { ...faults, extraCopies: faults.extraCopies + 1 };
    else if (fault?.kind === 'delay') faults = { ...faults, delays: [...faults.delays, fault] };
    const isFurther = state.appliedFaults.has(index);
    const number = isFurther ? state.scenario.faults.length + state.furtherHits++ : 0;
    recordWorld(state, 'fault', sent.id, { subject: index, number, word: 'begin' });
    if (isFurther) continue;
    state.appliedFaults = new Set([...state.appliedFaults, index]);
    if (fault?.staged) state.resolver?.noteFirstHit(fault, address);
  }
  return faults;
}

function filtersOn(state: FaultedState, sent: Sent): readonly number[] {
  const indices: number[] = [];
  // A message to oneself does not use the network.
  for (const { fault, until, nth, matches } of sent.from === sent.to ? [] : state.script.filters) {
    const count = (state.counted.get(fault) ?? 0) + 1;
    if (state.now >= until || count > (nth ?? count) || !matches(sent)) continue;
    if (nth !== undefined) state.counted = new Map(state.counted).set(fault, count);
    if (count === (nth ?? count)) indices.push(fault);
  }
  return indices;
}
