import {
  type Fault,
  type FaultedRun,
  independentReplicas,
  statesIn,
  type Tolerance,
  tolerated,
  type World,
} from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { survivors, wipeHarm } from '../../common/replication.ts';
import { isHitAgain, ofIdleReplica } from '../../common/tolerance.ts';
import { replica } from '../algorithm/replica.ts';
import { countsByReplica, keepsDot, vectorPerValue } from '../algorithm/schemes.ts';
import { replicationOf, survivorsAgree } from './work.ts';

export const tolerance: Tolerance = {
  despite: ['no-dot', 'replica-vectors', 'client-vectors', 'ignore-context'],
  ...independentReplicas,
  ofFault: (fault, run) => ofCrash(fault, run) ?? tolerated(whyTolerated(fault, run)),
};

function ofCrash(fault: Fault, run: FaultedRun): Why | undefined {
  const recovery = 'it keeps its values on disk, and gossip brings anything it missed';
  return survivorsAgree(run.world) ? ofIdleReplica(fault, run, recovery) : undefined;
}

function whyTolerated(fault: Fault, run: FaultedRun): string | undefined {
  const { scenario, trace, world, hit } = run;
  const types = hit.map((id) => trace.word(id));
  if (fault.kind === 'trigger')
    return fault.timer === 'gossip' && hasDots(world)
      ? 'Gossip may come at any time: a merge drops only values that a later write has replaced.'
      : undefined;
  if (!survivorsAgree(world)) return undefined;
  if (fault.kind === 'wipe')
    return isRefilled(fault, run)
      ? `Another replica still has the values, and gossip brings them back to ${fault.process}.`
      : undefined;
  if (
    fault.kind === 'pause' &&
    (fault.until ?? Infinity) < world.at &&
    survivors(world).includes(fault.process) &&
    !isHitAgain(fault, fault.process, scenario)
  )
    return `No other replica waits for ${fault.process}, and it handles its messages after the pause.`;
  if (types.length === 0 || !types.every((type) => type === 'Sync')) return undefined;
  if (fault.kind === 'delay' || fault.kind === 'duplicate')
    return hasDots(world)
      ? 'Dots and vectors show which values are already replaced, however late or often a message arrives.'
      : undefined;
  return fault.kind === 'crash'
    ? undefined
    : 'A replica that misses a write gets it with a later round of gossip, which sends all values again.';
}

/** The disk held something, and nothing is lost with it. */
function isRefilled({ process, at }: Extract<Fault, { kind: 'wipe' }>, run: FaultedRun): boolean {
  const replication = replicationOf(run);
  const left = survivors(run.world);
  const hadData = [...replication.updates, ...replication.arrivals].some(
    (one) => one.process === process && one.at < at,
  );
  return hadData && left.includes(process) && left.length > 1 && wipeHarm(run.world, replication) === undefined;
}

function hasDots(world: World): boolean {
  return statesIn(replica, world).every(
    ({ rules }) => keepsDot(rules) && vectorPerValue(rules) && countsByReplica(rules),
  );
}
