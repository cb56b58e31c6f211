/** Replicas work alone, and their timestamps never go back. */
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
import { options } from '../algorithm/options.ts';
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
  ofClock: (_, { scenario }) =>
    tolerated(
      (scenario.options.stamps ?? options.stamps.fallback) === 'lamport'
        ? 'Lamport timestamps are counters, and do not depend on the time.'
        : 'A new timestamp is above all that its replica has seen, whatever the clock says.',
    ),
};

/** `types`: those of the messages that the fault hits. */
function whyTolerated(fault: Fault, types: readonly string[], world: World): string | undefined {
  if (fault.kind === 'trigger')
    return fault.timer === 'gossip'
      ? 'Gossip may come at any time: a replica takes only writes with a higher timestamp than its own.'
      : undefined;
  if (!survivorsAgree(world)) return undefined;
  if (fault.kind === 'wipe')
    return hasData(world, fault.process)
      ? `Another replica still has the data, and gossip brings it back to ${fault.process}.`
      : undefined;
  if (fault.kind === 'pause' && fault.until !== undefined && survivors(world).includes(fault.process))
    return `No other replica waits for ${fault.process}, and it handles its messages after the pause.`;
  if (types.length === 0 || !types.every((type) => type === 'Spread')) return undefined;
  if (fault.kind === 'delay' || fault.kind === 'duplicate')
    return 'A replica keeps the write with the highest timestamp, however late or often each write arrives.';
  return fault.kind === 'crash'
    ? undefined
    : 'Each round of gossip sends all of a replica’s data again, so no single message is needed.';
}

function hasData(world: World, process: ProcessId): boolean {
  const state = stateIn(replica, world, process);
  return (
    state !== undefined && survivors(world).includes(process) && survivors(world).length > 1 && state.store.size > 0
  );
}
