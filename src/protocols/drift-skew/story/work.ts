/** Each server reads its own clock, and needs no other for that. */

import type { EndedRun, Measure, Work, World } from '../../../core/sim/define.ts';
import { amount } from '../../../draw/scene/clocks/clock-track.ts';
import { countMeasure, harmMeasure, runningWork } from '../../common/upkeep.ts';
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
  return [
    harmMeasure('The number of servers with a reading too far off', mistaken.size),
    {
      name: 'The largest clock error at the end',
      text: amount(error),
      ...(mistaken.size > 0 && { cost: { value: error, kind: 'harm' } }),
    },
    { name: 'The largest skew at the end', text: amount(Math.max(...clocks) - Math.min(...clocks)) },
    countMeasure('The number of readings', readings.length),
    countMeasure('The number of messages received', trace.steps('heard').length),
  ];
}
