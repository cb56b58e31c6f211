import {
  type Fault,
  type FaultedRun,
  independentReplicas,
  statesIn,
  type Tolerance,
  tolerated,
} from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { survivors, wipeHarm } from '../../common/replication.ts';
import { isHitAgain, ofIdleReplica } from '../../common/tolerance.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { options } from '../algorithm/options.ts';
import { nextTime, replica } from '../algorithm/replica.ts';
import { ofSetting } from './tolerance-settings.ts';
import { replicationOf, survivorsAgree } from './work.ts';

export const tolerance: Tolerance = {
  despite: ['wall-clock-stamps'],
  ofSetting,
  ...independentReplicas,
  ofFault: (fault, run) => ofCrash(fault, run) ?? tolerated(whyTolerated(fault, run)),
  ofClock: ({ at }, { scenario, trace, world }) =>
    tolerated(
      stepsIn('accept', trace).some((write) => write.at >= at) &&
        statesIn(replica, world).every((state) => nextTime(state, 0) > state.seen) &&
        ((scenario.options.stamps ?? options.stamps.fallback) === 'lamport'
          ? 'Lamport timestamps are counters, and do not depend on the time.'
          : 'A new timestamp is above all that its replica has seen, whatever the clock says.'),
    ),
};

function ofCrash(fault: Fault, run: FaultedRun): Why | undefined {
  const recovery = 'it keeps its data on disk, and gossip brings anything it missed';
  return survivorsAgree(run.world) ? ofIdleReplica(fault, run, recovery) : undefined;
}

function whyTolerated(fault: Fault, run: FaultedRun): string | undefined {
  const { scenario, trace, world, hit } = run;
  const types = hit.map((id) => trace.word(id));
  if (fault.kind === 'trigger')
    return fault.timer === 'gossip'
      ? 'Gossip may come at any time: a replica takes only writes with a higher timestamp than its own.'
      : undefined;
  if (!survivorsAgree(world)) return undefined;
  if (fault.kind === 'wipe')
    return isRefilled(fault, run)
      ? `Another replica still has the data, and gossip brings it back to ${fault.process}.`
      : undefined;
  if (
    fault.kind === 'pause' &&
    (fault.until ?? Infinity) < world.at &&
    survivors(world).includes(fault.process) &&
    !isHitAgain(fault, fault.process, scenario)
  )
    return `No other replica waits for ${fault.process}, and it handles its messages after the pause.`;
  if (types.length === 0 || !types.every((type) => type === 'Spread')) return undefined;
  if (fault.kind === 'delay' || fault.kind === 'duplicate')
    return 'A replica keeps the write with the highest timestamp, however late or often each write arrives.';
  return fault.kind === 'crash'
    ? undefined
    : 'A replica that misses a write gets it with a later round of gossip, which sends all data again.';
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
