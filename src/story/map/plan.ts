/** Plans a map from the run's moments and traffic. */

import * as strings from '#strings/map.ts';
import { type Pieces, walk } from '../../core/base/pieces.ts';
import type { Micros, ProcessId, TrueTime } from '../../core/model/scenario.ts';
import { wrongLink } from '../../core/scenario/validate/cast.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { chapterAt } from '../moments/moments.ts';
import type { TimeSpan } from '../view/time-span.ts';
import type { MapFault } from './map-figure.ts';
import { MAX_ROWS, type MapPlan, type Target } from './map-plan.ts';

/** The run must have ended. `at` selects the chapter. */
export function* planMap(run: Simulation, fault: MapFault, at: TrueTime = 0): Pieces<MapPlan> {
  const { from, to, moments } = yield* chapterAt(run, at);
  const all = obstacleOf(run) === undefined ? yield* targetsOf(run, fault, { from, to }) : [];
  const busiest = all.toSorted((a, b) => b.traffic - a.traffic).slice(0, MAX_ROWS);
  return {
    fault,
    from,
    to,
    length: Math.min(roundedDown((to - from) / 3), longestAllowed(run, fault)),
    // The outcome's title would be read as that of the tried runs.
    moments: moments.map(({ at, title }) => ({ at, title: at === run.reached ? strings.end : title })),
    ending: moments.find(({ at }) => at === run.reached)?.text ?? '',
    goesWrong: moments.some(({ result }) => result === 'broken' || result === 'allowed'),
    targets: all.filter((one) => busiest.includes(one)).map(({ target }) => target),
    omitted: all.length - busiest.length,
    obstacle: obstacleOf(run) ?? (all.length === 0 ? strings.noMessages : undefined),
  };
}

function obstacleOf({ protocol, scenario, status, overflow }: Simulation): string | undefined {
  if (protocol.momentTimes !== undefined) return strings.isRecorded;
  if (scenario.faults.some(({ kind }) => kind === 'hold')) return strings.isByHand;
  if (overflow) return overflow.translation ?? overflow.message;
  return status === 'finished' ? undefined : strings.isStopped;
}

interface Candidate {
  readonly target: Target;
  readonly traffic: number;
}

function* targetsOf({ scenario, trace }: Simulation, fault: MapFault, span: TimeSpan): Pieces<readonly Candidate[]> {
  const { lanes } = trace;
  const counts = new Uint32Array(lanes.length * lanes.length);
  yield* walk(trace.countAt(span.from - 1), trace.countAt(span.to), (id) => {
    if (trace.kind(id) !== 'send') return;
    const link = trace.from(id) * lanes.length + trace.to(id);
    counts[link] = (counts[link] ?? 0) + 1;
  });
  const between = (a: number, b: number) => (counts[a * lanes.length + b] ?? 0) + (counts[b * lanes.length + a] ?? 0);
  if (fault === 'cut' || fault === 'drop')
    return lanes.flatMap((one, a) =>
      lanes.flatMap((other, b): Candidate[] =>
        b > a && between(a, b) > 0 && wrongLink(one, other, scenario) === undefined
          ? [{ target: [one, other], traffic: between(a, b) }]
          : [],
      ),
    );
  // A client that is down or cut off loses its own requests, which says nothing about the system.
  const onlyAsks = (id: ProcessId) =>
    fault !== 'pause' && fault !== 'skew' && scenario.workload.some(({ client }) => client === id);
  return lanes
    .map((id, a): Candidate => ({ target: [id], traffic: lanes.reduce((sum, _, b) => sum + between(a, b), 0) }))
    .filter(({ target: [id], traffic }) => !scenario.clients.includes(id) || (traffic > 0 && !onlyAsks(id)));
}

/** A synchronous system bounds pauses and jumps by its longest delay. */
function longestAllowed({ scenario: { model, network } }: Simulation, fault: MapFault): Micros {
  return model.timing === 'synchronous' && fault !== 'restart' ? Math.max(network.delay[1], 1) : Infinity;
}

/** To its first digit, and at least 1 ms. */
function roundedDown(length: number): Micros {
  let unit = 1000;
  while (unit * 10 <= length) unit *= 10;
  return Math.max(Math.floor(length / unit), 1) * unit;
}
