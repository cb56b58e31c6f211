/** Each server reads its own clock, and needs no other for that. */

import { runningWork } from '../../common/upkeep.ts';
import type { EndedRun, Measure, Work, World } from '../../toolkit.ts';
import { amount, countMeasure, harmMeasure, timeMeasure } from '../../toolkit.ts';
import { stepsIn } from '../algorithm/messages.ts';
import { misses } from '../claims/claims.ts';

export function work(world: World, { scenario }: EndedRun): readonly Work[] {
  return [runningWork(world, scenario.processes, 'No server reads its clock any more.')];
}

export function measures({ processes, at }: World, { trace }: EndedRun): readonly Measure[] {
  const readings = stepsIn('read', trace);
  const clocks = processes.map(({ clock }) => clock.reading);
  const mistaken = new Set(readings.filter(({ detail, at }) => misses(detail, at)).map(({ process }) => process));
  const error = Math.max(...clocks.map((reading) => Math.abs(reading - at)));
  const skew = Math.max(...clocks) - Math.min(...clocks);
  const cost = mistaken.size > 0 ? ({ kind: 'harm' } as const) : undefined;
  return [
    harmMeasure('wrong-servers', 'The number of servers with a reading too far off', mistaken.size),
    { ...timeMeasure('clock-error', 'The largest clock error at the end', error, cost), text: amount(error) },
    { ...timeMeasure('skew', 'The largest skew at the end', skew), text: amount(skew) },
    countMeasure('readings', 'The number of readings', readings.length),
    countMeasure('received', 'The number of messages received', trace.steps('heard').length),
  ];
}
