/**
 * Who can still count as loyal. The algorithms promise something only while at most m generals are traitors, and a
 * general whose word does not come in time is as bad as one: so whoever was corrupt when it spoke, was down or paused,
 * ended a round at the wrong time, or sent what was lost or late counts among the m.
 */
import { type Address, type EventId, type LiveWorld, type ProcessId, stateOf, type TraceEvent } from '../../toolkit.ts';
import { general } from '../algorithm/machine.ts';
import { messageOf, stepOf } from '../algorithm/messages.ts';

export interface Loyalty {
  readonly suspects: ReadonlySet<ProcessId>;
  /** Sent and not received yet: by address, the sender. */
  readonly underway: ReadonlyMap<Address, ProcessId>;
  readonly decisions: readonly Decision[];
}

export interface Decision {
  readonly process: ProcessId;
  readonly value: string;
  readonly event: EventId;
}

export const NOTHING_KNOWN: Loyalty = { suspects: new Set(), underway: new Map(), decisions: [] };

/** What `follow` must be shown. */
export const FOLLOWED = ['relay', 'decide', 'send', 'receive', 'lost', 'timer', 'crash', 'pause'] as const;

export function follow(memory: Loyalty, world: LiveWorld, event: TraceEvent): Loyalty {
  const { process } = event;
  switch (event.kind) {
    case 'send':
      return { ...memory, underway: new Map([...memory.underway, [event.message, String(process)]]) };
    case 'receive': {
      const round = stateOf(general, world.snapshotOf(String(process)))?.round ?? 0;
      const isLate = (messageOf(event)?.payload.path.length ?? 0) <= round;
      return suspect({ ...memory, underway: without(memory.underway, event.message) }, isLate ? event.from : undefined);
    }
    case 'lost':
      return suspect({ ...memory, underway: without(memory.underway, event.message) }, senderOf(event.message));
    case 'crash':
    case 'pause':
      return suspect(memory, process);
    case 'timer':
      return endedInTime(world, event) ? memory : suspect(memory, process);
    case 'step': {
      const step = stepOf(event);
      if (step?.name === 'relay') return world.isCorrupt(step.process) ? suspect(memory, process) : memory;
      if (step?.name !== 'decide') return memory;
      const decision = { process: step.process, value: step.detail.value, event: step.id };
      const overdue = world.processes.filter((other) => isOverdue(world, other));
      return { ...overdue.reduce(suspect, memory), decisions: [...memory.decisions, decision] };
    }
    default:
      return memory;
  }
}

/** What loyal generals have decided; undefined where more than m were not loyal and nothing is promised. */
export function loyalDecisions(memory: Loyalty, world: LiveWorld): readonly Decision[] | undefined {
  const suspects = new Set([...memory.suspects, ...memory.underway.values()]);
  if (suspects.size > Number(world.option('traitors'))) return undefined;
  return memory.decisions.filter(({ process }) => !suspects.has(process));
}

/** Rounds of a general whose clock runs true end at multiples of their length. */
function endedInTime(world: LiveWorld, { at, process }: TraceEvent): boolean {
  const state = stateOf(general, world.snapshotOf(String(process)));
  return state !== undefined && at === state.round * state.roundLength;
}

/** Its round should have ended by now: its clock is slow, or its timer is held. */
function isOverdue(world: LiveWorld, process: ProcessId): boolean {
  const state = stateOf(general, world.snapshotOf(process));
  return state !== undefined && state.decision === undefined && (state.round + 1) * state.roundLength < world.now;
}

function suspect(memory: Loyalty, process: ProcessId | undefined): Loyalty {
  return process === undefined || memory.suspects.has(process)
    ? memory
    : { ...memory, suspects: new Set([...memory.suspects, process]) };
}

function without(underway: Loyalty['underway'], message: Address): Loyalty['underway'] {
  if (!underway.has(message)) return underway;
  const left = new Map(underway);
  left.delete(message);
  return left;
}

function senderOf(message: Address): ProcessId {
  return message.slice(0, message.indexOf('-'));
}
