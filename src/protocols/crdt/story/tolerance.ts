/** Replicas work alone, and each sync brings what one of them lacks. */
import { own } from '../../../core/base/own.ts';
import {
  type Fault,
  independentReplicas,
  type ProcessId,
  stateIn,
  type Tolerance,
  tolerated,
  type World,
} from '../../../core/sim/define.ts';
import { survivors } from '../../common/replication.ts';
import { replica } from '../algorithm/replica.ts';
import { survivorsAgree } from './work.ts';

export const tolerance: Tolerance = {
  ...independentReplicas,
  ofFault: (fault, { trace, world, hit }) =>
    tolerated(
      whyTolerated(
        fault,
        hit.map((id) => trace.word(id)),
        world,
      ),
    ),
};

/** By message type: why it may be late or repeated. */
const ANY_ORDER: Readonly<Record<string, string>> = {
  State: 'A merge gives the same result however late or often a state arrives.',
  Operations: 'A replica applies each operation once, and only after all that it depends on.',
  Sync: 'A sync only asks for missing updates, so it can come late or twice.',
};

/** `types`: those of the messages that the fault hits. */
function whyTolerated(fault: Fault, types: readonly string[], world: World): string | undefined {
  if (fault.kind === 'trigger')
    return fault.timer === 'sync' ? 'A sync only asks for missing updates, so it can come at any time.' : undefined;
  if (!survivorsAgree(world)) return undefined;
  if (fault.kind === 'wipe')
    return hasData(world, fault.process)
      ? `Another replica still has the updates, and a sync brings them back to ${fault.process}.`
      : undefined;
  if (fault.kind === 'pause' && fault.until !== undefined && survivors(world).includes(fault.process))
    return `No other replica waits for ${fault.process}, and it handles its messages after the pause.`;
  if (types.length === 0 || !types.every((type) => Object.hasOwn(ANY_ORDER, type))) return undefined;
  if (fault.kind === 'delay' || fault.kind === 'duplicate') return own(ANY_ORDER, types[0] ?? '');
  return fault.kind === 'crash'
    ? undefined
    : 'Replicas regularly tell each other which updates they have, and are then sent the missing ones.';
}

function hasData(world: World, process: ProcessId): boolean {
  const state = stateIn(replica, world, process);
  return (
    state !== undefined && survivors(world).includes(process) && survivors(world).length > 1 && state.data.time > 0
  );
}
