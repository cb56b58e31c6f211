/** How claims written as code get at the states of processes, whatever protocol those belong to. */

import type { ProcessId } from '../../core/model/scenario.ts';
import { visibleFields } from '../../core/sim/goal/names.ts';
import type { LiveWorld } from '../../core/sim/protocol/claims.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Snapshot } from '../../core/sim/statechart/machine.ts';
import type { Fields, ProcessStates } from '../shared/calls.ts';
import type { ProcessContext } from './process.ts';
import type { Sandbox } from './sandbox.ts';
import type { Version } from './version.ts';

/** A state in the claim's own interpreter, an encoded state from another one, or the fields of a built-in protocol. */
export type VisibleState = Version | string | Fields;

export interface StateAccess {
  /** Where the claims run. */
  readonly sandbox: Sandbox;
  /** The states are in another interpreter. */
  readonly isRemote?: true;
  /** undefined if an error has stopped the process: claims treat it as down. */
  liveState(snapshot: Snapshot): VisibleState | undefined;
  /** The state of a process that is down, of which claims see the durable fields. */
  crashedState(snapshot: Snapshot): VisibleState | undefined;
}

/** For claims about the processes of their own module. */
export function ownStates(sandbox: Sandbox): StateAccess {
  return { sandbox, liveState: liveVersion, crashedState: ({ context }) => (context as ProcessContext).version };
}

/** For the claims of an exercise about an answer. The two never share an interpreter. */
export function answerStates(exercise: Sandbox, answer: Sandbox): StateAccess {
  const texts = new WeakMap<Version, string>();
  return {
    sandbox: exercise,
    isRemote: true,
    liveState: (snapshot) => {
      const version = liveVersion(snapshot);
      if (version === undefined) return undefined;
      const text = texts.get(version) ?? answer.encodeState(version);
      if (text !== undefined) texts.set(version, text);
      return text;
    },
    crashedState: ({ context }) => {
      const { version } = context as ProcessContext;
      const durable = version && answer.encodeDurable(version);
      return typeof durable === 'string' ? durable : undefined;
    },
  };
}

/** For claims about a built-in protocol. They see a process as a goal does, but with its last role while it is down. */
export function protocolStates(sandbox: Sandbox, protocol: ProtocolDefinition): StateAccess {
  const fieldsOf = (snapshot: Snapshot): Fields => visibleFields(protocol, snapshot, true);
  return { sandbox, liveState: fieldsOf, crashedState: fieldsOf };
}

function liveVersion({ context }: Snapshot): Version | undefined {
  const { version, failure } = context as ProcessContext;
  return failure === undefined ? version : undefined;
}

export function isVersion(state: VisibleState | undefined): state is Version {
  return typeof state === 'object' && typeof state.revision === 'number' && 'origin' in state;
}

/** undefined if the process is down. */
export function liveStateIn(world: LiveWorld, access: StateAccess, process: ProcessId): VisibleState | undefined {
  return world.statusOf(process) === 'crashed' ? undefined : access.liveState(world.snapshotOf(process));
}

/** The states of all processes, for a `ClaimRequest`. */
export function statesIn(world: LiveWorld, access: StateAccess): { up: ProcessStates; crashed: ProcessStates } {
  const up = group(world, access, (process) => liveStateIn(world, access, process));
  const crashed = group(world, access, (process) =>
    liveStateIn(world, access, process) === undefined ? access.crashedState(world.snapshotOf(process)) : undefined,
  );
  return { up, crashed };
}

function group(
  { processes }: LiveWorld,
  { sandbox }: StateAccess,
  stateOf: (process: ProcessId) => VisibleState | undefined,
): ProcessStates {
  const slots: Record<ProcessId, number> = {};
  const plain: Record<ProcessId, Fields> = {};
  const encoded: Record<ProcessId, string> = {};
  for (const process of processes) {
    const state = stateOf(process);
    if (isVersion(state)) slots[process] = sandbox.slotOf(state);
    else if (typeof state === 'string') encoded[process] = state;
    else if (state !== undefined) plain[process] = state;
  }
  return { slots, plain, encoded };
}
