/** Routers should have right tables, so that packets arrive. */
import { say } from '#say';
import { isDownAtEnd } from '../../common/recent-history.ts';
import type { EndedRun, EventId, Fault, Job, Measure, Trace, TrueTime, Work, World } from '../../toolkit.ts';
import { countMeasure, eventsOfKind, harmMeasure, timeMeasure } from '../../toolkit.ts';
import { lastStep, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { wrongTable } from '../claims/tables.ts';
import { networkOf } from './network.ts';

const CHANGES_GRAPH: readonly (Fault['kind'] | undefined)[] = [
  'cut',
  'partition',
  'isolate',
  'crash',
  'restart',
  'wipe',
  'pause',
];

export function work(world: World, run: EndedRun): readonly Work[] {
  const job = convergenceOf(world, run);
  // A fault's cost is not to be compared with the time of the start-up.
  const readyAt = job.from === 0 ? (job.until ?? 0) : job.from;
  return [
    {
      id: 'tables',
      jobs: [{ ...job, readyAt }],
      wait: 'The time to repair the tables',
      tell: ({ done }) => (done > 0 ? 'The tables have converged.' : 'The tables have not converged.'),
    },
  ];
}

/** It lasts from the latest change of the graph before the last change of a route, or else from the start. */
export function convergenceOf(world: World, run: EndedRun): Job {
  const wrong = wrongTable(networkOf(world));
  const job = { id: 'tables', process: undefined };
  if (wrong !== undefined)
    return { ...job, from: lastChange(run, world.at), status: 'waiting', reason: say`${wrong}.` };
  const until = lastStep('route', run.trace)?.at ?? 0;
  return { ...job, from: lastChange(run, until), until, status: 'done' };
}

function lastChange({ trace, scenario }: EndedRun, until: TrueTime): TrueTime {
  const change = eventsOfKind(trace, 'fault').findLast((id) => {
    const fault = scenario.faults[trace.subject(id)];
    if (trace.at(id) > until || !CHANGES_GRAPH.includes(fault?.kind)) return false;
    // The links of a router that is down are already gone.
    const ends = fault?.kind === 'cut' ? [fault.from, fault.to] : fault?.kind === 'isolate' ? [fault.process] : [];
    return !ends.some((end) => isDownAtEnd(trace.prefix(id), end));
  });
  return change === undefined ? 0 : trace.at(change);
}

export function measures(world: World, run: EndedRun): readonly Measure[] {
  const { from, until = world.at, status } = convergenceOf(world, run);
  const { lost, looped, arrived } = packetsOf(world, run.trace);
  return [
    harmMeasure('packets-undelivered', 'The number of undelivered packets', lost),
    harmMeasure('packets-looped', 'The number of packets that looped', looped),
    harmMeasure(
      'loop-hops',
      'The number of times that a packet came back to a router',
      stepsIn('loop', run.trace).length,
    ),
    { ...timeMeasure('convergence', 'The time to converge', until - from), isUnfinished: status !== 'done' },
    countMeasure('packets-arrived', 'The number of packets that arrived', arrived, {
      kind: 'harm',
      isLessWorse: true,
      tolerance: 1,
    }),
  ];
}

/** Copies of a packet count once. A packet that is still on its way is not lost. */
export function packetsOf(world: World, trace: Trace) {
  // A wiped source counts from 1 again, so a packet is known by the event that created it.
  const created = stepsIn('originate', trace);
  const origins = new Map<number | undefined, readonly EventId[]>();
  for (const { id, detail } of created) origins.set(detail.packet, [...(origins.get(detail.packet) ?? []), id]);
  const originOf = (packet: number | undefined, seen: EventId) => origins.get(packet)?.findLast((id) => id < seen);
  const packetsAt = (name: 'arrive' | 'loop') =>
    new Set(stepsIn(name, trace).map(({ id, detail }) => originOf(detail.packet, id)));
  const flights = [...world.flights, ...world.undelivered, ...world.processes.flatMap(({ inbox }) => inbox)];
  const underWay = new Set(flights.map(({ send }) => originOf(payloadAt('Packet', trace, send)?.packet, send)));
  const arrived = packetsAt('arrive');
  const lost = created.filter(({ id }) => !arrived.has(id) && !underWay.has(id));
  return { created: created.length, arrived: arrived.size, lost: lost.length, looped: packetsAt('loop').size };
}
