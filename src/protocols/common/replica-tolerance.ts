/** Why a fault does no harm to replicas that work alone and catch up with each other later. */

import { say, type Words } from '#say';
import { own } from '../../core/base/own.ts';
import type { Fault, FaultedRun, ProcessId, RunSoFar, Scenario, Why, World } from '../../core/sim/define.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { type Replication, survivors, wipeHarm } from './replication.ts';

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
  readonly afterWipe: (process: ProcessId) => Words;
}

export function ofReplicaFault(replicas: CatchingUp, fault: Fault, run: FaultedRun): Why {
  const { scenario, trace, world, hit } = run;
  const isSafe = replicas.mergesSafely?.(world) ?? true;
  if (fault.kind === 'trigger') return fault.timer === replicas.timer.name && isSafe && replicas.timer.why;
  if (!replicas.survivorsAgree(world)) return undefined;
  if (fault.kind === 'crash') return undefined;
  if (fault.kind === 'wipe')
    return isRefilled(fault, world, replicas.replicationOf(run)) && replicas.afterWipe(fault.process);
  if (fault.kind === 'pause') {
    const isBack = (fault.until ?? Infinity) < world.at && survivors(world).includes(fault.process);
    return (
      isBack &&
      !isHitAgain(fault, fault.process, scenario) &&
      say`No other replica waits for ${fault.process}, and it handles its messages after the pause.`
    );
  }
  const reasons = hit.map((id) => own(replicas.anyOrder, trace.word(id)));
  if (reasons.length === 0 || reasons.includes(undefined)) return undefined;
  return fault.kind === 'delay' || fault.kind === 'duplicate' ? isSafe && reasons[0] : replicas.afterLoss;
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

/** Another fault stops the process or takes its disk while this one lasts. */
function isHitAgain(fault: Fault, process: ProcessId, { faults }: Scenario): boolean {
  return faults.some(
    (one) =>
      one !== fault &&
      (one.kind === 'crash' || one.kind === 'pause' || one.kind === 'wipe') &&
      one.process === process &&
      one.at <= (endOf(fault) ?? Infinity) &&
      fault.at <= (one.kind === 'wipe' ? one.at : (one.until ?? Infinity)),
  );
}
