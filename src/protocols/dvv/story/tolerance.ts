/** Replicas work alone, and gossip repeats all that they hold. */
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

/** `types`: those of the messages that the fault hits. */
function whyTolerated(fault: Fault, types: readonly string[], world: World): string | undefined {
  if (fault.kind === 'trigger')
    return fault.timer === 'gossip'
      ? 'Gossip may come at any time: a merge drops only values that a later write has replaced.'
      : undefined;
  if (!survivorsAgree(world)) return undefined;
  if (fault.kind === 'wipe')
    return hasData(world, fault.process)
      ? `Another replica still has the values, and gossip brings them back to ${fault.process}.`
      : undefined;
  if (fault.kind === 'pause' && fault.until !== undefined && survivors(world).includes(fault.process))
    return `No other replica waits for ${fault.process}, and it handles its messages after the pause.`;
  if (types.length === 0 || !types.every((type) => type === 'Sync')) return undefined;
  if (fault.kind === 'delay' || fault.kind === 'duplicate')
    return 'Dots and vectors show which values are already replaced, however late or often a message arrives.';
  return fault.kind === 'crash'
    ? undefined
    : 'Each round of gossip sends all of a replica’s values again, so no single message is needed.';
}

function hasData(world: World, process: ProcessId): boolean {
  const state = stateIn(replica, world, process);
  return (
    state !== undefined &&
    survivors(world).includes(process) &&
    survivors(world).length > 1 &&
    Object.keys(state.keys).length > 0
  );
}
