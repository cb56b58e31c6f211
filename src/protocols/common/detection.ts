/** What any failure detector is for: to run, to notice crashes and restarts, and to make few mistakes. */

import * as strings from '#strings/common-detectors.ts';
import type {
  EventId,
  Fault,
  Incident,
  Job,
  Measure,
  Micros,
  OutcomeTelling,
  ProcessId,
  ProtocolSpec,
  RunSoFar,
  Trace,
  Wait,
  Work,
} from '../toolkit.ts';
import { harmMeasure, isDown, scanned, timeMeasure } from '../toolkit.ts';
import { type Belief, opinionAt, type Span, scanBeliefs } from './belief-spans.ts';

interface Opinion extends Span<Belief> {
  readonly observer: ProcessId;
  readonly subject: ProcessId;
  readonly before: Belief | undefined;
  /** undefined: it lasts to the end. */
  readonly after: Belief | undefined;
}

/** Any fault shifts later messages, which changes the amount of mistakes by about this share. */
const CHANCE = 0.15;
const SILENCING: readonly Fault['kind'][] = ['drop', 'delay', 'cut', 'partition', 'isolate'];

/** The first `observerCount` processes watch the others. */
export function detectionHooks(observerCount = Infinity): Required<Pick<ProtocolSpec, 'work' | 'measures'>> {
  const observersOf = ({ scenario }: RunSoFar) => scenario.processes.slice(0, observerCount);
  return {
    work: (_world, run) => [watching(run.trace, observersOf(run)), ...noticing(opinionsOf(run, observersOf(run)))],
    measures: (_world, run) => measures(run),
  };
}

export function opinionsOf({ scenario, trace }: RunSoFar, observers = scenario.processes): readonly Opinion[] {
  return scanned(scanBeliefs(scenario), trace).flatMap(({ subject, beliefs }) =>
    beliefs
      .filter(({ observer }) => observers.includes(observer))
      .flatMap(({ observer, spans }) =>
        spans.map((span, index) => ({
          ...span,
          subject,
          observer,
          before: spans[index - 1]?.state,
          after: spans[index + 1]?.state,
        })),
      ),
  );
}

/** The `suspect` steps about a process that had not crashed. */
export function falseSuspicions(trace: Trace): readonly EventId[] {
  return trace.steps('suspect').filter((id) => !isDown(trace, opinionAt(trace, id)?.subject ?? '', trace.at(id)));
}

/** The outcome of a run that ends so soon after a crash that the account does not count the wait. */
export function unnoticedOutcome(opinions: readonly Opinion[]): OutcomeTelling | undefined {
  const open = opinions.find(({ state, after }) => state === 'late' && after === undefined);
  return open && { result: 'open', text: strings.trustsCrashed(open.observer, open.subject) };
}

/** The longest time from a crash to a suspicion; undefined unless it covers every crash of the run. */
export function longestDetection(opinions: readonly Opinion[]): Micros | undefined {
  const late = opinions.filter(({ state }) => state === 'late');
  const delay = late.reduce((most, one) => (one.after === 'down' ? Math.max(most, one.until - one.from) : most), 0);
  // Other spans begin after the crash: at the observer's restart, or at a delayed heartbeat.
  const isLongest = late.every(({ before = 'up', from, until }) => before === 'up' && until - from <= delay);
  return delay > 0 && isLongest ? delay : undefined;
}

/**
 * What comes of the silence that a fault causes, up to `slack` after its end.
 * `short`: all concerned stay up and trusted. `mistaken`: a false suspicion among them begins.
 */
export function silenceOf(run: Incident, slack: Micros): 'short' | 'mistaken' | undefined {
  const { fault, scenario } = run;
  const hit = run.hit();
  const isPause = fault.kind === 'pause';
  if (!isPause && (hit.length === 0 || !SILENCING.includes(fault.kind))) return undefined;
  const sends = hit.toSorted((a, b) => a.id - b.id);
  const start = isPause ? fault.at : (sends[0]?.at ?? 0);
  const last = isPause ? (fault.until ?? Infinity) : (sends.at(-1)?.at ?? 0);
  const end = last + (fault.kind === 'delay' ? fault.by : 0) + slack;
  const links = new Set(hit.map(({ from, to }) => `${from} ${to}`));
  const isConcerned = (a: ProcessId, b: ProcessId) => (isPause ? a === fault.process : links.has(`${a} ${b}`));
  const spans = opinionsOf(run).filter(
    ({ observer, subject, from, until }) =>
      until > start && from < end && (isConcerned(observer, subject) || isConcerned(subject, observer)),
  );
  if (spans.some(({ state, before, from }) => state === 'false' && before === 'up' && from >= start)) return 'mistaken';
  return end <= scenario.duration && spans.every(({ state }) => state === 'up') ? 'short' : undefined;
}

/** The crashed process is up again before any observer suspects it. */
export function isUnnoticedCrash(run: Incident, slack: Micros): boolean {
  const { fault } = run;
  if (fault.kind !== 'crash' || fault.until === undefined) return false;
  const end = fault.until + slack;
  const spans = opinionsOf(run).filter(
    ({ subject, from, until }) => subject === fault.process && until > fault.at && from < end,
  );
  return (
    end <= run.scenario.duration &&
    spans.some(({ state, after }) => state === 'late' && after === 'up') &&
    spans.every(({ state }) => state === 'up' || state === 'late')
  );
}

export function waitForSuspects(observer: ProcessId, suspects: readonly ProcessId[]): Wait | undefined {
  return suspects.length === 0 ? undefined : { text: strings.awaitsSignOfLife(observer, suspects), needs: suspects };
}

/** A job for each time in which no observer runs. */
function watching(trace: Trace, observers: readonly ProcessId[]): Work {
  const running = new Set(observers);
  const jobs: Job[] = [];
  let outage: Job | undefined;
  for (const id of trace.landmarks()) {
    const kind = trace.kind(id);
    const process = trace.lanes[trace.lane(id)] ?? '';
    if (kind === 'crash' || kind === 'pause') running.delete(process);
    if ((kind === 'restart' || kind === 'resume') && observers.includes(process)) running.add(process);
    if (running.size === 0) outage ??= { process: undefined, from: trace.at(id), status: 'waiting' };
    else if (outage !== undefined) {
      jobs.push({ ...outage, status: 'done', until: trace.at(id) });
      outage = undefined;
    }
  }
  return {
    id: 'watching',
    isOngoing: true,
    jobs: outage ? [...jobs, outage] : jobs,
    tell: () => (outage ? strings.unwatched : strings.watched),
    wait: strings.timeUnwatched,
  };
}

function noticing(opinions: readonly Opinion[]): readonly Work[] {
  const crashes = opinions.filter(({ state }) => state === 'late');
  const restarts = opinions.filter(({ state, before }) => state === 'false' && before === 'down');
  return [
    { id: 'crashes', wait: strings.timeTrusted, ...corrections(crashes, strings.trustsCrashed, strings.noneTrusted) },
    {
      id: 'restarts',
      wait: strings.timeSuspected,
      ...corrections(restarts, strings.suspectsRestarted, strings.noneSuspected),
    },
  ];
}

/** A job for each outdated opinion, which is done when that opinion ends. */
function corrections(
  outdated: readonly Opinion[],
  tellOpen: typeof strings.trustsCrashed,
  allDone: string,
): Omit<Work, 'id' | 'wait'> {
  const [oldest] = outdated.filter(({ after }) => after === undefined).sort((a, b) => a.from - b.from);
  return {
    isOngoing: true,
    jobs: outdated.map(({ observer, subject, from, until, after }) => ({
      id: `${observer} ${subject} ${from}`,
      process: observer,
      from,
      until: after && until,
      status: after ? 'done' : 'waiting',
    })),
    tell: () => (oldest ? tellOpen(oldest.observer, oldest.subject) : allDone),
  };
}

function measures(run: RunSoFar): readonly Measure[] {
  const mistakes = falseSuspicions(run.trace).length;
  const time = opinionsOf(run)
    .filter(({ state, before }) => state === 'false' && before !== 'down')
    .reduce((sum, { from, until }) => sum + until - from, 0);
  return [
    harmMeasure('false-suspicions', strings.mistakeCount, mistakes, { tolerance: CHANCE * mistakes }),
    timeMeasure('false-suspicion-time', strings.mistakeTime, time, { tolerance: CHANCE * time, kind: 'harm' }),
  ];
}
