/** What the server has counted, against what the client was told. */
import { type FoundStep, type RunSoFar, stateOf, type Trace, type World } from '../../toolkit.ts';
import { type Counted, type Loaded, lastStep, stepsIn } from '../algorithm/messages.ts';
import { counterProcess } from '../algorithm/process.ts';

type Found<Detail> = Pick<FoundStep<Detail>, 'id' | 'detail'>;

/** The state of the server, and that of its client. */
export function counters({ processes }: World) {
  const [server, client] = processes.map(({ snapshot }) => stateOf(counterProcess, snapshot));
  return { server, client };
}

/** How many acknowledged additions a restart does not find on the disk. */
export function lostAt(load: Found<Loaded>, trace: Trace): number {
  return (stepsIn('acknowledged', trace, { latest: 1, events: load.id })[0]?.detail.number ?? 0) - load.detail.done;
}

/** The server's true count, if the reply that the client has accepted names a higher one. */
export function truthBehind(answer: Found<Counted>, trace: Trace): number | undefined {
  const send = trace.cause(trace.cause(answer.id));
  const truth = stepsIn('add', trace, { latest: 1, events: send })[0]?.detail.count;
  return truth !== undefined && answer.detail.count > truth ? truth : undefined;
}

/** How many acknowledged additions the server's count lacks. */
export function lostAdditions(world: World, trace: Trace): number {
  const { count, done } = keptIn(world);
  const initial = stepsIn('load', trace, { events: trace.countAt(0) })[0]?.detail.count ?? 0;
  const acknowledged = lastStep('acknowledged', trace)?.detail.number ?? 0;
  const atRestarts = stepsIn('load', trace).map((load) => lostAt(load, trace));
  return Math.max(Math.max(done, acknowledged) - (count - initial), ...atRestarts);
}

/** A crashed server has only its disk. */
export function keptIn(world: World): Loaded {
  const { server } = counters(world);
  return (world.processes[0]?.status === 'crashed' ? server?.disk : server?.memory) ?? { count: 0, done: 0 };
}

/** Additions that the server took for repetitions, because a client without its disk numbers them from 1 again. */
export function uncountedIn(trace: Trace): number {
  const counted = new Set<number>();
  let uncounted = 0;
  const steps = [...stepsIn('add', trace), ...stepsIn('acknowledged', trace)].sort((a, b) => a.id - b.id);
  for (const { id, detail } of steps) {
    if (trace.word(id) === 'add') counted.add(detail.number);
    else if (!counted.delete(detail.number)) uncounted += 1;
  }
  return uncounted;
}

export function liesIn({ scenario, trace }: RunSoFar): number {
  if (!scenario.faults.some(({ kind }) => kind === 'corrupt')) return 0;
  return stepsIn('acknowledged', trace).filter((answer) => truthBehind(answer, trace) !== undefined).length;
}
