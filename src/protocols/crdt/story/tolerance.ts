/** Replicas work alone, and each sync brings what one of them lacks. */

import { own } from '../../../core/base/own.ts';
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
import { mergedCounts } from '../algorithm/types/counter.ts';
import { comparesTags } from '../algorithm/types/or-set.ts';
import { ofSetting } from './tolerance-settings.ts';
import { replicationOf, survivorsAgree } from './work.ts';

export const tolerance: Tolerance = {
  despite: ['merge-by-union', 'merge-by-sum'],
  ofSetting,
  ...independentReplicas,
  ofFault: (fault, run) => ofCrash(fault, run) ?? tolerated(whyTolerated(fault, run)),
};

/** By message type: why it may be late or repeated. */
const ANY_ORDER: Readonly<Record<string, string>> = {
  State: 'A merge gives the same result however late or often a state arrives.',
  Operations: 'A replica applies each operation once, and only after all that it depends on.',
  Sync: 'A sync only asks for missing updates, so it can come late or twice.',
};

function ofCrash(fault: Fault, run: FaultedRun): Why | undefined {
  const recovery = 'it keeps its updates on disk, and a sync brings anything it missed';
  return survivorsAgree(run.world) ? ofIdleReplica(fault, run, recovery) : undefined;
}

function whyTolerated(fault: Fault, run: FaultedRun): string | undefined {
  const { scenario, trace, world, hit } = run;
  const types = hit.map((id) => trace.word(id));
  if (fault.kind === 'trigger')
    return fault.timer === 'sync' && mergesSafely(world)
      ? 'A sync only asks for missing updates, so it can come at any time.'
      : undefined;
  if (!survivorsAgree(world)) return undefined;
  if (fault.kind === 'wipe')
    return isRefilled(fault, run)
      ? `Another replica still has the updates, and a sync brings them back to ${fault.process}.`
      : undefined;
  if (
    fault.kind === 'pause' &&
    (fault.until ?? Infinity) < world.at &&
    survivors(world).includes(fault.process) &&
    !isHitAgain(fault, fault.process, scenario)
  )
    return `No other replica waits for ${fault.process}, and it handles its messages after the pause.`;
  if (types.length === 0 || !types.every((type) => Object.hasOwn(ANY_ORDER, type))) return undefined;
  if (fault.kind === 'delay' || fault.kind === 'duplicate')
    return mergesSafely(world) ? own(ANY_ORDER, types[0] ?? '') : undefined;
  return fault.kind === 'crash'
    ? undefined
    : 'Replicas regularly tell each other which updates they have, and are then sent the missing ones.';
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

function mergesSafely(world: World): boolean {
  return statesIn(replica, world).every(
    ({ setup: { rules } }) => comparesTags(rules) && mergedCounts(rules, { mine: [1], theirs: [1] })[0] === 1,
  );
}
