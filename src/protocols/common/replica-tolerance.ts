/** Why a fault does no harm to replicas that work alone and catch up with each other later. */
import type { Words } from '#say';
import { type Incident, type ProcessId, type RunSoFar, reasonTable, type Tolerance, type World } from '../toolkit.ts';
import { type Replication, survivors, wipeHarm } from './replication.ts';

/** How a protocol's replicas catch up, and its sentences about that. */
interface CatchingUp {
  readonly survivorsAgree: (world: World) => boolean;
  readonly replicationOf: (run: RunSoFar) => Replication;
  /** Whether the run's merge rules give the same result in any order. If omitted, they always do. */
  readonly mergesSafely?: (world: World) => boolean;
  /** The timer that starts an exchange, and the sentence on why firing it early is harmless. */
  readonly timer: { readonly name: string; readonly why: string };
  /** For each type of message between replicas, the sentence on why a delay or duplicate is harmless. */
  readonly anyOrder: Readonly<Record<string, string>>;
  /** The sentence on why losing such a message is harmless. */
  readonly afterLoss: string;
  readonly afterWipe: (process: ProcessId) => Words;
}

export function replicaReasons(replicas: CatchingUp): NonNullable<Tolerance['reasons']> {
  const isSafe = ({ world }: Incident) => replicas.mergesSafely?.(world) ?? true;
  return reasonTable((when) => [
    when({ timer: replicas.timer.name }).and(isSafe).tolerated(replicas.timer.why),
    { provided: ({ world }) => replicas.survivorsAgree(world) },
    when({ on: ['delay', 'duplicate'], arrives: true })
      .and(isSafe)
      .tolerated(replicas.anyOrder),
    when({
      on: ['drop', 'cut', 'partition', 'isolate'],
      types: Object.keys(replicas.anyOrder),
      isRepeated: true,
    }).tolerated(replicas.afterLoss),
    { provided: ({ world, process }) => survivors(world).includes(process) },
    when({ on: 'wipe' })
      .and((run) => isRefilled(run, replicas.replicationOf(run)))
      .tolerated(({ process }) => replicas.afterWipe(process)),
    when({ on: 'pause', resumes: true }).tolerated(
      'No other replica waits for {process}, and it handles its messages after the pause.',
    ),
    when({ on: 'pause' })
      .and(({ until, world }) => until < world.at)
      .tolerated('No other replica waits for {process}: each accepts updates by itself.'),
  ]);
}

/** Whether the wiped disk held data, and no data was lost for good. */
function isRefilled({ process, at, world }: Incident, replication: Replication): boolean {
  const { updates, arrivals } = replication;
  const hadData = [...updates, ...arrivals].some((one) => one.process === process && one.at < at);
  return hadData && survivors(world).length > 1 && wipeHarm(world, replication) === undefined;
}
