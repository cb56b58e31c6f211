/** The results of a run with a collector: deadlines and throughput, both counted in the trace. */
import { say } from '#say';
import type { Measure, OutcomeTelling, RunSoFar, World } from '../../toolkit.ts';
import { count, countMeasure, harmMeasure, inMs, scanSince } from '../../toolkit.ts';
import { hasCollector } from '../algorithm/options.ts';
import { limitsIn, scanRoundTrips } from '../figures/round-trips.ts';

export function realTimeOutcome(world: World, run: RunSoFar): OutcomeTelling {
  const { met, missed, jobs } = resultsOf(world, run);
  const deadline = say`the deadline of ${inMs(limitsIn(world).bound, 0)}`;
  const pauses = count(run.trace.steps('collect').length, 'GC pause');
  const cost = say`With ${pauses}, ${run.scenario.processes[1]} finished ${count(jobs, 'job')}.`;
  if (missed > 0) {
    const text = say`${missed} of ${count(met + missed, 'request')} missed ${deadline}. ${cost}`;
    return { result: 'allowed', title: count(missed, 'missed deadline'), text, isKey: true };
  }
  const text = say`No request missed ${deadline}. ${cost}`;
  return { result: met > 0 ? 'fine' : 'open', title: 'No missed deadline', text, isKey: true };
}

export function realTimeMeasures(world: World, run: RunSoFar): readonly Measure[] {
  if (!hasCollector(run.scenario)) return [];
  const { missed, jobs } = resultsOf(world, run);
  return [
    harmMeasure('missed-deadlines', 'The number of missed deadlines', missed),
    countMeasure('finished-jobs', 'The number of finished jobs', jobs, { kind: 'slower', isLessWorse: true }),
  ];
}

function resultsOf(world: World, { trace }: RunSoFar) {
  const { bound } = limitsIn(world);
  const trips = scanSince(scanRoundTrips(), trace, 0);
  return {
    met: trips.filter(({ took = Infinity }) => took <= bound).length,
    missed: trips.filter(({ at, took = world.at - at }) => took > bound).length,
    jobs: trace.steps('finish-job').length,
  };
}
