import { say, type Words } from '#say';
import type {
  Job,
  OutcomeTelling,
  ProcessId,
  Risk,
  RunSoFar,
  Scenario,
  Tally,
  TextResult,
  TrueTime,
  Wait,
  Work,
  World,
} from '../toolkit.ts';
import { countWhile } from '../toolkit.ts';
import { isUp, serviceWork } from './store-work.ts';

/** From `at` on, a replica needs no update of `stream` up to `rank` any more. */
export interface Progress {
  readonly process: ProcessId;
  readonly at: TrueTime;
  readonly stream: string;
  readonly rank: number;
}

export interface Replication {
  readonly updates: readonly (Progress & { readonly name: string })[];
  /** What replicas have learnt from each other. */
  readonly arrivals: readonly Progress[];
  readonly scenario: Scenario;
}

/** `agree`: the survivors hold the same data. A wrong merge can receive every update and still miss that. */
export function replicationWork(world: World, replication: Replication, agree: boolean): readonly Work[] {
  const all = replicasIn(world);
  const owed = survivors(world);
  const arrivalOf = arrivalsOf(replication, world.at);
  // A replica that loses its disk later has not lagged until then.
  const firstArrivalOf = arrivalsOf(replication, 0);
  const updates = owed.length === 0 || wipeHarm(world, replication) ? [] : replication.updates;
  const jobs = updates.map((update): Job => {
    const process = owed.find((id) => firstArrivalOf(update, id) === Infinity);
    const times = all.map((id) => firstArrivalOf(update, id)).filter(Number.isFinite);
    // Lags are compared only if they cover the same replicas, or a crash would seem to help.
    const skipped = all.filter((id) => !owed.includes(id) && arrivalOf(update, id) === Infinity);
    const job = { id: `${update.process} ${update.at} ${skipped}`, process, from: update.at };
    if (process !== undefined) return { ...job, status: 'waiting' };
    return { ...job, status: 'done', until: Math.max(update.at, ...times) };
  });
  const refills = replication.scenario.faults.flatMap((fault): Job[] => {
    if (fault.kind !== 'wipe' || fault.at > world.at || !owed.includes(fault.process)) return [];
    const { process, at: from } = fault;
    const erased = updates.filter((one) => firstArrivalOf(one, process) < from);
    if (erased.length === 0) return [];
    const until = erased.reduce((latest, one) => Math.max(latest, arrivalOf(one, process)), from);
    return [until === Infinity ? { process, from, status: 'waiting' } : { process, from, until, status: 'done' }];
  });
  const isSplit = !agree && jobs.length > 0 && [...jobs, ...refills].every(({ status }) => status === 'done');
  const settled = jobs.map(
    (job, index): Job =>
      isSplit && index === jobs.length - 1 ? { ...job, status: 'waiting', until: undefined, reason: '' } : job,
  );
  const every = say`every ${owed.length < all.length ? 'remaining ' : ''}replica`;
  const tell = ({ planned, waiting }: Tally): Words => {
    if (waiting === 0) return say`No ${owed.length < all.length ? 'remaining ' : ''}replica is behind.`;
    if (isSplit) return 'The replicas hold different data.';
    const which = planned === 1 ? 'The accepted update' : say`${waiting} of ${planned} accepted updates`;
    return say`${which} ${waiting === 1 ? 'has' : 'have'} not reached ${every}.`;
  };
  return [
    { id: 'replication', jobs: settled, tell, wait: 'The replication lag of one update' },
    { id: 'refill', jobs: refills, tell: tellRefills, wait: 'The time to refill an empty disk' },
    serviceWork(world, all.some((id) => isUp(world, id)) ? undefined : { text: 'No replica is running.' }),
  ];
}

function tellRefills({ waiting }: Tally): Words {
  return say`A replica lost its disk and has ${waiting > 0 ? 'not ' : ''}got all its data back.`;
}

/** An update that went with a disk, or an id that was given twice after that. */
export function wipeHarm(world: World, replication: Replication): OutcomeTelling | undefined {
  const { updates } = replication;
  const arrivalOf = arrivalsOf(replication, world.at);
  const gone = updates.find((one) => replicasIn(world).every((id) => arrivalOf(one, id) === Infinity));
  if (gone)
    return {
      result: 'allowed',
      text: say`${gone.process} accepted ${gone.name}. After the loss of a disk, no replica has it.`,
    };
  const ids = new Set<string>();
  const reused = updates.find(({ stream, rank }) => ids.size === ids.add(`${stream} ${rank}`).size);
  return (
    reused && {
      result: 'allowed',
      text: say`${reused.process} lost its disk and accepted ${reused.name} without knowing all its earlier updates, so ids can collide.`,
    }
  );
}

/** A replica numbers its own updates, and a lost disk resets that count. `update` is the protocol's word: "a write". */
export function reuseRisk(
  run: RunSoFar,
  replicationOf: (run: RunSoFar) => Replication,
  update: Words,
): Risk | undefined {
  for (const fault of run.scenario.faults) {
    if (fault.kind !== 'wipe') continue;
    const own = replicationOf(run).updates.filter(({ process }) => process === fault.process);
    if (own.some(({ at }) => at < fault.at) && own.some(({ at }) => at > fault.at))
      return {
        text: say`${fault.process} lost its disk, so it can use an id twice if it accepts ${update} before it has its data back.`,
      };
  }
  return undefined;
}

/** The oldest update that a replica lacks, and those who could send it. */
export function replicaWait(process: ProcessId, world: World, replication: Replication): Wait | undefined {
  const all = replicasIn(world);
  const arrivalOf = arrivalsOf(replication, world.at);
  const update = all.includes(process) && replication.updates.find((one) => arrivalOf(one, process) === Infinity);
  if (!update) return undefined;
  return { text: say`${process} lacks ${update.name}.`, needs: all.filter((id) => arrivalOf(update, id) < Infinity) };
}

/** The replicas that have not crashed. Nothing is owed to the others. */
export function survivors({ processes }: World): readonly ProcessId[] {
  return processes.filter(({ client, status }) => !client && status !== 'crashed').map(({ id }) => id);
}

/** The survivors with a verb: "All replicas have" or "S2, the only replica left, has". */
export function survivorsDo(world: World, singular: string, plural: string): Words {
  const left = survivors(world);
  const areAll = left.length === replicasIn(world).length;
  if (left.length === 1) return say`${left[0]}${areAll ? '' : say`, the only replica left,`} ${singular}`;
  return say`${left.length === 2 ? 'Both' : 'All'} ${areAll ? '' : 'remaining '}replicas ${plural}`;
}

/** `values`: what each survivor holds. */
export function finalValue(values: readonly string[]): readonly TextResult[] {
  const [first, other] = new Set(values);
  const text = other === undefined ? first : 'different on different replicas';
  return text === undefined ? [] : [{ name: 'The final value', text }];
}

function replicasIn({ processes }: World): readonly ProcessId[] {
  return processes.filter(({ client }) => !client).map(({ id }) => id);
}

/** When a replica got an update; Infinity if it has not. Disks lost up to `at` erase what came before. */
function arrivalsOf(
  { updates, arrivals, scenario }: Replication,
  at: TrueTime,
): (update: Progress, replica: ProcessId) => TrueTime {
  const wipes = scenario.faults.filter((fault) => fault.kind === 'wipe');
  const rises = new Map<string, Progress[]>();
  for (const one of [...updates, ...arrivals].sort((a, b) => a.at - b.at)) {
    if (wipes.some((wipe) => wipe.process === one.process && one.at < wipe.at && wipe.at <= at)) continue;
    const own = rises.get(`${one.process} ${one.stream}`) ?? [];
    if (one.rank > (own.at(-1)?.rank ?? 0)) own.push(one);
    rises.set(`${one.process} ${one.stream}`, own);
  }
  return ({ stream, rank }, replica) => {
    const own = rises.get(`${replica} ${stream}`) ?? [];
    return own[countWhile(own, (one) => one.rank < rank)]?.at ?? Infinity;
  };
}
