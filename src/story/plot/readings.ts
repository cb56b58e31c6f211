/** The measures of a run that have a name: those that every protocol has, and its own. */

import * as strings from '#strings/plot.ts';
import { meanOf } from '../../core/base/mean.ts';
import type { FaultKind, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { fieldOf } from '../../core/scenario/query/event-fields.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import type { Measure, Work } from '../../core/sim/protocol/work.ts';
import { measuresOf } from '../effects/measures.ts';
import { longestSinceDue, toldOutcome, worksOf } from '../outcome/account.ts';

export interface Reading extends Pick<Measure, 'id' | 'name' | 'unit' | 'isUnfinished' | 'needsClaims'> {
  /** undefined: this run has none. */
  readonly value: number | undefined;
  /** It says nothing new about this run, so menus leave it out. */
  readonly isMinor?: boolean;
}

export interface ReadingSource {
  read(run: Simulation): readonly Reading[];
  /** A finished reading does not change as the run goes on. */
  readonly settles?: true;
}

/** A run is only read by the source that a measure needs. Of two equal ids, the first counts. */
export const SOURCES: readonly ReadingSource[] = [
  { read: leaderReadings, settles: true },
  { read: (run) => worksOf(run).flatMap((work) => workReadings(work, run.reached)) },
  { read: measuresOf },
  {
    read: ({ trace }) => [
      { id: 'messages', name: strings.messages, unit: 'count', value: eventsOfKind(trace, 'send').length },
    ],
  },
  {
    read: (run) => [
      {
        id: 'damage',
        name: strings.anyDamage,
        unit: 'count',
        value: Number(hasDamage(run)),
        needsClaims: true,
        isMinor: true,
      },
    ],
  },
];

/** The query for the share of runs with damage. */
export const DAMAGED = 'damage > 0';

/** A setting that gives up a promise also switches its claim off, so `broken` would miss that damage. */
function hasDamage(run: Simulation): boolean {
  return run.verdicts.some(({ holds }) => holds === false) || toldOutcome(run)?.result === 'allowed';
}

const DEPOSING: readonly FaultKind[] = ['crash', 'pause', 'isolate', 'partition', 'cut', 'wipe'];

function leaderReadings({ trace, scenario, protocol, reached }: Simulation): readonly Reading[] {
  if (!protocol.roles.some(({ id }) => id === 'leader')) return [];
  const waitFrom = (event: EventId, at: TrueTime) => {
    const elected = trace.steps('role', event).find((id) => fieldOf(trace, id, 'role') === 'leader');
    return { value: (elected === undefined ? reached : trace.at(elected)) - at, isUnfinished: elected === undefined };
  };
  const fault = eventsOfKind(trace, 'fault').find((id) =>
    DEPOSING.some((kind) => kind === scenario.faults[trace.subject(id)]?.kind),
  );
  const renewed = fault === undefined ? { value: undefined } : waitFrom(fault, trace.at(fault));
  return [
    { id: 'new-leader', name: strings.newLeader, unit: 'time', ...renewed },
    { id: 'first-leader', name: strings.firstLeader, unit: 'time', ...waitFrom(0, 0) },
  ];
}

/** With fewer jobs, ongoing work has no rate worth showing. */
const MANY_JOBS = 20;

function workReadings({ id, jobs, wait, isOngoing }: Work, end: TrueTime): readonly Reading[] {
  const done = jobs.filter(({ status }) => status === 'done');
  const longest = longestSinceDue(done);
  // A job that has waited no longer than a finished one is merely under way.
  const overdue = jobs.filter(
    ({ status, from }) => (status === 'waiting' || status === 'abandoned') && end - from > longest,
  );
  const waits = [...done.map(({ from, until = from }) => until - from), ...overdue.map(({ from }) => end - from)].sort(
    (a, b) => a - b,
  );
  const isMinor = jobs.length < (isOngoing ? MANY_JOBS : 2);
  const subject = isOngoing ? strings.waitFor(id) : wait;
  const ranked = (key: string, name: string, share: number, least: number): Reading => {
    const rank = Math.ceil(share * waits.length);
    return {
      id: `${id}-${key}`,
      name,
      unit: 'time',
      value: waits[rank - 1],
      isUnfinished: rank > done.length,
      isMinor: wait === '' || jobs.length < least || !waits.at(-1),
    };
  };
  const median = ranked('median', strings.medianOfRun(subject), 0.5, isOngoing ? MANY_JOBS : 2);
  const first = jobs.reduce((least, { from }) => Math.min(least, from), end);
  const last = jobs.reduce((most, { until = end }) => Math.max(most, until), 0);
  const planned = jobs.filter(({ status, from }) => !isOngoing || status !== 'waiting' || end - from > longest).length;
  return [
    ranked('longest', isOngoing || jobs.length === 1 ? wait : strings.longestOfRun(wait), 1, 1),
    median,
    {
      ...median,
      id: `${id}-mean`,
      name: strings.meanOfRun(subject),
      value: meanOf(waits),
      isUnfinished: overdue.length > 0,
    },
    ranked('p99', strings.p99OfRun(subject), 0.99, 100),
    {
      id: `${id}-done`,
      name: strings.shareDone(id),
      unit: 'share',
      value: planned ? done.length / planned : undefined,
      isMinor: isMinor && isOngoing === true,
    },
    {
      id: `${id}-rate`,
      name: strings.throughput(id),
      unit: 'rate',
      value: last > first ? (done.length * 1e6) / (last - first) : undefined,
      isMinor,
    },
  ];
}
