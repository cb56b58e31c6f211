/** What the system is for. The lab computes the outcome’s colour and each fault’s effect from it. */

import { say } from '#say';
import type { EndedRun, EventId, Measure, ProcessId, Trace, Wait, Work, World } from '../../toolkit.ts';
import { count, countMeasure, eventsOfKind, kebabCase, recurringJobs, stateIn, timeText } from '../../toolkit.ts';
import { pinger } from '../algorithm/pinger.ts';

export function pongsIn(trace: Trace): readonly EventId[] {
  return eventsOfKind(trace, 'receive').filter((id) => trace.word(id) === 'Pong');
}

/** Each node should get pongs again and again. Delete this if clients' operations are all the work. */
export function work(_: World, { scenario, trace }: EndedRun): readonly Work[] {
  return scenario.processes.map((id, lane) => {
    const times = pongsIn(trace)
      .filter((pong) => trace.lane(pong) === lane)
      .map((pong) => trace.at(pong));
    return {
      id: kebabCase(`pongs ${id}`),
      isOngoing: true,
      jobs: recurringJobs(times, id),
      wait: `The longest time without a pong at ${id}`,
      tell: ({ waiting, done }) =>
        waiting > 0
          ? say`${id} has had no pong since ${timeText(times.at(-1) ?? 0)}.`
          : say`${id} got ${count(done, 'pong')}.`,
    };
  });
}

/** Told as "The number of pongs is 20 instead of 36." */
export function measures(_: World, { trace }: EndedRun): readonly Measure[] {
  return [countMeasure('pongs', 'The number of pongs', pongsIn(trace).length)];
}

/** The lab adds which of `needs` are down or out of reach. */
export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(pinger, world, process);
  const waits = world.processes.some(({ id, snapshot }) => id === process && snapshot.value === 'waiting');
  return state && waits
    ? { text: say`${process} waits for pong ${state.round} from ${state.next}.`, needs: [state.next] }
    : undefined;
}
