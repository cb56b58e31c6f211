/** The periods in which a service, such as having a leader, was missing. */
import { eventsOfKind, type Job, type Json, linksCutBy, type ProcessId, type RunSoFar } from '../toolkit.ts';

/** The system at one instant, read from the trace without a replay. */
export interface Instant {
  /** The servers that are neither down nor paused. */
  readonly running: readonly ProcessId[];
  /** The running servers that are connected to it both ways, itself included. */
  reach(process: ProcessId): readonly ProcessId[];
  /** The detail of its latest step of this name; empty if there is none. */
  latest(process: ProcessId, step: string): Readonly<Record<string, Json>>;
}

/** A job for each period in which `isServing` is false. It is asked after each fault and each of the `steps`. */
export function outageJobs(
  { scenario, trace }: RunSoFar,
  steps: readonly string[],
  process: ProcessId | undefined,
  isServing: (instant: Instant) => boolean,
): readonly Job[] {
  const { lanes } = trace;
  const events = [
    ...(['crash', 'restart', 'pause', 'resume', 'fault'] as const).flatMap((kind) => eventsOfKind(trace, kind)),
    ...steps.flatMap((name) => trace.steps(name)),
  ].sort((a, b) => a - b);
  const stopped = new Set<ProcessId | undefined>();
  const details = new Map<string, Readonly<Record<string, Json>>>();
  const cuts: number[] = [];
  const isOpen = (from: ProcessId, to: ProcessId) => !cuts[lanes.indexOf(from) * lanes.length + lanes.indexOf(to)];
  const jobs: Job[] = [];
  let open: Job | undefined = { process, id: '0', from: 0, status: 'waiting' };
  for (const [place, id] of events.entries()) {
    const event = trace.seen(id);
    const { at, kind } = event;
    if (kind === 'fault') {
      const fault = scenario.faults[event.fault];
      for (const link of fault ? linksCutBy(fault, lanes) : [])
        cuts[link] = (cuts[link] ?? 0) + (event.phase === 'begin' ? 1 : -1);
    } else if (kind === 'step') details.set(event.process + event.name, event.detail);
    else stopped[kind === 'crash' || kind === 'pause' ? 'add' : 'delete'](event.process);
    const next = events[place + 1];
    if (next !== undefined && trace.at(next) === at) continue;
    const running = scenario.processes.filter((one) => !stopped.has(one));
    const serves = isServing({
      running,
      reach: (from) => running.filter((to) => to === from || (isOpen(from, to) && isOpen(to, from))),
      latest: (who, step) => details.get(who + step) ?? {},
    });
    if (serves && open) jobs.push({ ...open, status: 'done', until: at });
    open = serves ? undefined : (open ?? { process, id: String(at), from: at, status: 'waiting' });
  }
  return open ? [...jobs, open] : jobs;
}
