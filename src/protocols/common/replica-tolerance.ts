/** Why a fault does no harm to replicas that work alone and catch up with each other later. */
import { own } from '../../core/base/own.ts';
import {
  type EventId,
  type Fault,
  type FaultedRun,
  type ProcessId,
  type RunSoFar,
  tolerated,
  type World,
} from '../../core/sim/define.ts';
import type { Why } from '../../core/sim/protocol/tolerance.ts';
import { endsOf } from '../../story/find-messages.ts';
import { type Replication, survivors, wipeHarm } from './replication.ts';
import { isHitAgain } from './tolerance.ts';

/** How a protocol's replicas catch up, and its sentences about that. */
export interface CatchingUp {
  readonly survivorsAgree: (world: World) => boolean;
  readonly replicationOf: (run: RunSoFar) => Replication;
  /** Whether the run's rules give the same result in any order. Without it, they always do. */
  readonly mergesSafely?: (world: World) => boolean;
  /** The timer that starts an exchange, and why it may fire early. */
  readonly timer: { readonly name: string; readonly why: string };
  /** By the type of a message between replicas: why it may be late or repeated. */
  readonly anyOrder: Readonly<Record<string, string>>;
  /** Why such a message may be lost. */
  readonly afterLoss: string;
  /** A clause about a replica that restarts. */
  readonly recovery: string;
  readonly afterWipe: (process: ProcessId) => string;
}

export function ofReplicaFault(replicas: CatchingUp, fault: Fault, run: FaultedRun): Why | undefined {
  const { scenario, trace, world, hit } = run;
  const isSafe = replicas.mergesSafely?.(world) ?? true;
  if (fault.kind === 'trigger') return tolerated(fault.timer === replicas.timer.name && isSafe && replicas.timer.why);
  if (!replicas.survivorsAgree(world)) return undefined;
  if (fault.kind === 'crash') return ofIdleReplica(fault, fault.process, run, replicas.recovery);
  if (fault.kind === 'wipe')
    return tolerated(isRefilled(fault, world, replicas.replicationOf(run)) && replicas.afterWipe(fault.process));
  if (
    fault.kind === 'pause' &&
    (fault.until ?? Infinity) < world.at &&
    survivors(world).includes(fault.process) &&
    !isHitAgain(fault, fault.process, scenario)
  )
    return tolerated(`No other replica waits for ${fault.process}, and it handles its messages after the pause.`);
  const reasons = hit.map((id) => own(replicas.anyOrder, trace.word(id)));
  if (reasons.length === 0 || reasons.includes(undefined)) return undefined;
  return tolerated(fault.kind === 'delay' || fault.kind === 'duplicate' ? isSafe && reasons[0] : replicas.afterLoss);
}

/** For the crash of a replica that no client needs meanwhile. `recovery` says how it catches up after a restart. */
function ofIdleReplica(
  fault: Fault,
  process: ProcessId,
  { scenario, trace, world, hit }: FaultedRun,
  recovery: string,
): Why | undefined {
  if (!scenario.processes.includes(process)) return undefined;
  const isOfClient = (id: EventId) => Object.values(endsOf(trace, id)).some((end) => scenario.clients.includes(end));
  if (hit.some(isOfClient) || isHitAgain(fault, process, scenario)) return undefined;
  if (survivors(world).includes(process))
    return tolerated(`No request reaches ${process} while it is down; ${recovery}.`);
  const text = `No request reaches ${process} after the crash, and no other replica waits for it.`;
  return { text, isTolerated: true, isOnlyIfHarmless: true };
}

/** The disk held something, and nothing is lost with it. */
function isRefilled(
  { process, at }: Extract<Fault, { kind: 'wipe' }>,
  world: World,
  replication: Replication,
): boolean {
  const left = survivors(world);
  const hadData = [...replication.updates, ...replication.arrivals].some(
    (one) => one.process === process && one.at < at,
  );
  return hadData && left.includes(process) && left.length > 1 && wipeHarm(world, replication) === undefined;
}
